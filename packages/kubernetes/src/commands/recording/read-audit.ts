import type { Unstructured } from '#cluster/apiserver'
import type { JsonRecord } from '#live/recording'
import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { getErrorCode, UserError } from '#base/errors'
import { ENCODING_PROBLEM } from '#compiler/utils'
import { convertAuditLog, MAX_RECORD_LENGTH, parseAuditRecord } from '#live/recording'
import { readRecords, STDIN } from './read-records.ts'

interface Location {
  file: string
  line: number
}

/** Each problem is reported once, at its first location and with a count. */
const PROBLEMS = {
  invalidJson: ['invalid or truncated JSON', 'Export the log again as JSON'],
  invalidTime: ['an audit event without a valid timestamp', 'Export the log with all its fields'],
  unknownWrite: [
    "a write whose result isn't in the log, so its object may be missing or outdated",
    'Use a log that starts earlier or has level RequestResponse',
  ],
} as const

type Problems = Map<keyof typeof PROBLEMS, { first: Location; count: number }>

interface AuditScan {
  namespace: string
  /** Writes in the namespace and to nodes, by an ID that drops the duplicates in overlapping exports. */
  events: Map<string, Unstructured>
  /** The number of writes in each other namespace. */
  otherNamespaces: Map<string, number>
  problems: Problems
}

const formatFile = (file: string) => (file === STDIN ? '<stdin>' : file)

function addProblem(problems: Problems, kind: keyof typeof PROBLEMS, location: Location): void {
  const { first = location, count = 0 } = problems.get(kind) ?? {}
  problems.set(kind, { first, count: count + 1 })
}

/** Never quotes the log, which may hold secrets. */
function formatProblems(problems: Problems, prefix = ''): string[] {
  return Array.from(problems, ([kind, { first, count }]) => {
    const { file, line } = first
    const [problem, fix] = PROBLEMS[kind]
    return `${formatFile(file)}:${line}: ${prefix}${problem}${count > 1 ? ` (and ${count - 1} more)` : ''}. ${fix}`
  })
}

/** Expands a folder, since an export to S3 or Cloud Storage is a tree of files. */
function listFiles(path: string): string[] {
  if (path === STDIN || !statSync(path, { throwIfNoEntry: false })?.isDirectory()) return [path]
  return readdirSync(path, { recursive: true, encoding: 'utf8' })
    .map(name => join(path, name))
    .filter(file => statSync(file).isFile())
    .sort()
}

function scanRecord(scan: AuditScan, file: string, { line, text }: JsonRecord): void {
  const location = { file, line }
  if (text === undefined) {
    throw new UserError(
      `${formatFile(file)}:${line}: a JSON record is larger than ${MAX_RECORD_LENGTH / 1e6} MB. ` +
        'Export the log with one event per line',
    )
  }
  for (const event of parseAuditRecord(text, () => addProblem(scan.problems, 'invalidJson', location))) {
    const {
      auditID,
      stageTimestamp,
      verb,
      objectRef: { resource, namespace = scan.namespace, name },
    } = event
    if (namespace !== scan.namespace)
      scan.otherNamespaces.set(namespace, (scan.otherNamespaces.get(namespace) ?? 0) + 1)
    else if (Number.isNaN(Date.parse(stageTimestamp))) addProblem(scan.problems, 'invalidTime', location)
    else
      scan.events.set([auditID ?? scan.events.size, stageTimestamp, verb, resource, name].join(), {
        ...event,
        location,
      })
  }
}

async function scanFile(scan: AuditScan, file: string): Promise<void> {
  try {
    for await (const records of readRecords(file)) records.forEach(record => scanRecord(scan, file, record))
  } catch (error) {
    const code = getErrorCode(error)
    if (code === 'ENOENT')
      throw new UserError(`${file}: no such file. Check the path after --from-audit`, { cause: error })
    if (code.startsWith('Z_'))
      throw new UserError(`${formatFile(file)}: truncated or corrupt gzip data. Download it again`, { cause: error })
    if (code === 'ERR_ENCODING_INVALID_ENCODED_DATA')
      throw new UserError(`${formatFile(file)}: ${ENCODING_PROBLEM}`, { cause: error })
    throw error
  }
}

function explainEmptyScan({ namespace, otherNamespaces, problems }: AuditScan, paths: readonly string[]): string {
  const source = `${formatFile(paths[0]!)}${paths.length > 1 ? ` (and ${paths.length - 1} more)` : ''}`
  const suggestions = [...otherNamespaces]
    .sort(([, a], [, b]) => b - a)
    .slice(0, 8)
    .map(([name]) => name)
  if (suggestions.length)
    return `${source}: no writes in namespace ${namespace}. Choose another with -n: ${suggestions.join(', ')}`
  return (
    formatProblems(problems)[0] ??
    `${source}: no audit events that write to a Pod, Deployment or Service. Export the Kubernetes audit log as JSON`
  )
}

/**
 * Converts audit logs to a recording. Only the writes in the namespace and to nodes are held in memory.
 * @param paths files, folders, or `-` for standard input
 * @param namespace the namespace to record
 * @param warn receives one line for each kind of record that was skipped
 * @throws UserError if a log can't be read, or if the logs show no write in the namespace
 */
export async function readAuditLog(
  paths: string | readonly string[],
  namespace = 'default',
  warn: (message: string) => void = console.error,
): Promise<string> {
  const scan: AuditScan = { namespace, events: new Map(), otherNamespaces: new Map(), problems: new Map() }
  const inputs = [paths].flat()
  for (const file of new Set(inputs.flatMap(listFiles))) await scanFile(scan, file)
  const events = [...scan.events.values()]
  if (!events.some(({ objectRef }) => objectRef.namespace)) throw new UserError(explainEmptyScan(scan, inputs))
  const text = convertAuditLog(events, namespace, ({ location }) => addProblem(scan.problems, 'unknownWrite', location))
  const hasChanges = text.indexOf('\n') < text.length - 1
  if (!hasChanges && scan.problems.size) throw new UserError(formatProblems(scan.problems).at(-1))
  formatProblems(scan.problems, 'warning: skipped ').forEach(message => warn(message))
  return text
}
