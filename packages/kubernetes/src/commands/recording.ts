import type { OutputFormat } from '#cli/commands'
import { existsSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import { basename } from 'node:path'
import { UserError } from '#base/errors'
import { decodeFile } from '#base/text'
import {
  assertCanOverwrite,
  backUpFile,
  deckArgs,
  defineSubcommand,
  resolveRealPath,
  writeAtomically,
} from '#cli/commands'
import { logSummary } from '#cli/log'
import { buildRecordingSteps, collectDisclosedNames, formatDisclosedNames, getStepsBetween } from '#live/recording'
import { parseRecording, sliceByTime } from '#live/recording-file'

/** Parses a full date, or a time of day on the recording's first day, to epoch milliseconds. */
function parseTimeOption(option: string, text: string, began: string): number {
  const time = Date.parse(/^\d\d:\d\d/.test(text) ? `${began.slice(0, 11)}${text.replace(/Z?$/, 'Z')}` : text)
  if (Number.isNaN(time))
    throw new UserError(`invalid --${option} "${text}". Use a time such as 15:18 or 2026-12-22T15:18Z`)
  return time
}

async function readText(file: string): Promise<string> {
  const bytes = await readFile(file).catch((error: NodeJS.ErrnoException) => {
    throw new UserError(
      error.code === 'ENOENT'
        ? `${file}: file not found. ` +
            `Record one with "podium watch --record ${file}", or import an audit log with --from-audit`
        : `${file}: ${error.message}`,
      { cause: error },
    )
  })
  return decodeFile(bytes, file)
}

/** Prefixes a parse error with the file name. */
function withFileContext<T>(file: string, read: () => T): T {
  try {
    return read()
  } catch (error) {
    throw new UserError(`${file}: ${(error as Error).message}`, { cause: error })
  }
}

const RECORDING_FORMAT: OutputFormat = {
  name: 'a recording',
  isGenerated: content => /^\uFEFF?\{"story":1,/.test(content.toString('utf8', 0, 20)),
}

/** Recognized by the hidden SVG that holds the parts shared between steps. */
const PAGE_FORMAT: OutputFormat = {
  name: 'a story page',
  isGenerated: content =>
    content.includes('font-src data:">') &&
    content.includes('<svg width="0" height="0" style="position: absolute"><defs>'),
}

type StoryPaths = { file: string; logs: string[] } & Partial<Record<'write' | 'page' | 'article', string>>

function assertCanWriteOutputs({ file, logs, write, page, article }: StoryPaths): void {
  const inputs = [file, ...logs, article].filter(path => path !== undefined)
  if (write !== undefined) assertCanOverwrite(write, RECORDING_FORMAT, { flag: '--write', inputs })
  if (page === undefined) return
  assertCanOverwrite(page, PAGE_FORMAT, { flag: '--page', inputs })
  if (resolveRealPath(page) === resolveRealPath(write ?? file))
    throw new UserError(`${page}: the page would overwrite the recording. Choose another path with --page`)
}

/** A recording can't be made again, so an earlier one is kept. */
async function writeRecording(path: string, text: string): Promise<void> {
  const previous = existsSync(path) ? await readFile(path, 'utf8') : ''
  if (previous !== '' && previous !== text) backUpFile(path, 'held another recording')
  await writeAtomically(path, draft => writeFile(draft, text))
}

/** Returns each `--from-audit` value, and the extra arguments that a shell pattern such as `logs/*.gz` expands to. */
function getAuditLogs(logs: string[], extra: string[]): string[] {
  if (logs.length === 0 && extra.length > 0)
    throw new UserError(`unexpected argument "${extra[0]}". Pass one recording, and audit logs after --from-audit`)
  return [...logs, ...extra]
}

export default defineSubcommand({
  name: 'recording',
  notes: [
    'To play a recording on a slide, paste the printed directive below a heading of your article. Each line is one ' +
      "click: delete the lines you don't need, and rewrite the others in your own words.",
  ],
  examples: [
    ['podium recording incident.story', 'Print the steps as a slide directive'],
    ['podium recording incident.story --from-audit audit.log -n shop', 'Create a recording from an audit log'],
    ['podium recording incident.story --from 15:18 --to 15:30 --page incident.html', 'Share a part as one HTML file'],
  ],
  maxPositionals: Infinity,
  args: {
    'file': { type: 'positional', required: true, description: 'Path of the recording (.story)' },
    'from-audit': {
      type: 'string',
      valueHint: 'log',
      description: 'Create the recording from audit logs: files, folders, or - for standard input',
    },
    'namespace': {
      type: 'string',
      alias: 'n',
      valueHint: 'name',
      description: 'Import only this namespace and the nodes from the audit log',
    },
    'without': {
      type: 'string',
      valueHint: 'names',
      description: 'Kinds and namespaces to exclude, such as EndpointSlice,kube-system/',
    },
    'from': { type: 'string', valueHint: 'time', description: 'Start time in UTC, such as 15:18 or 2026-12-22T15:18Z' },
    'to': { type: 'string', valueHint: 'time', description: 'End time in UTC' },
    'write': {
      type: 'string',
      valueHint: 'file',
      description: 'Save the selected part as a new recording, without the earlier history',
    },
    'page': { type: 'string', valueHint: 'file', description: 'Export the recording as a self-contained HTML file' },
    'captions': { type: 'string', valueHint: 'article', description: "Use this article's captions for --page" },
    'allow-leaks': deckArgs['allow-leaks'],
  },
  async run(args, getValues) {
    const { _: positionals, file, namespace, without = '', from, to, write, page, captions: article } = args
    const logs = getAuditLogs(getValues('from-audit'), positionals.slice(1))
    if (logs.length > 0 && existsSync(file))
      throw new UserError(`${file}: the file already exists. Choose another name`)
    assertCanWriteOutputs({ file, logs, write, page, article })
    const fullText =
      logs.length === 0
        ? await readText(file)
        : await import('./recording/read-audit.ts').then(({ readAuditLog }) => readAuditLog(logs, namespace))
    const excluded = without.split(/[\s,]+/).filter(Boolean)
    const { began } = withFileContext(file, () => parseRecording(fullText)).head
    const [start, end] = [
      from ? parseTimeOption('from', from, began) : 0,
      to ? parseTimeOption('to', to, began) : Infinity,
    ]
    const target = logs.length === 0 ? write : (write ?? file)
    const isCut = (from ?? to ?? write) !== undefined || (excluded.length > 0 && (target ?? page) !== undefined)
    const text = isCut ? sliceByTime(fullText, start, end, excluded) : fullText
    const names = collectDisclosedNames(parseRecording(text).changes.map(({ object }) => object))
    const warnings = names.messages.length
      ? `\nIt also contains the full text of these warning events:\n${names.messages.map(message => `  ${message}`).join('\n')}`
      : ''
    console.error(`Anyone who gets this recording can read these names: ${formatDisclosedNames(names)}${warnings}\n`)
    // It can stop the command, so it comes before any output.
    const narration =
      page === undefined || article === undefined
        ? undefined
        : await (await import('./recording/render-html.ts')).readNarration(article, basename(file), args['allow-leaks'])
    if (target !== undefined) await writeRecording(target, text)
    if (page !== undefined) {
      const { renderRecordingPage } = await import('./recording/render-html.ts')
      // An article refers to line numbers of the uncut file, and those also select the range.
      const html = await renderRecordingPage(narration ? fullText : text, {
        ...narration,
        without: [...excluded, ...(narration?.without ?? [])],
      })
      await writeAtomically(page, draft => writeFile(draft, html))
      return logSummary(`${page}: self-contained, works offline`)
    }
    // Line numbers refer to the file that the printed directive names.
    const story = buildRecordingSteps(target === undefined ? fullText : text, excluded, { summariesOnly: true })
    const formatTime = (at = 0) => new Date(Date.parse(story.head.began) + at).toISOString().slice(11, 19)
    const list = getStepsBetween(story, start, end).map(
      ({ line, at, summary: said }) => `${line} ${formatTime(at)} ${said || 'initial state'}`,
    )
    console.log(
      `<!-- slide: recording ${basename(target ?? file)}${excluded.length ? ` without ${excluded.join(' ')}` : ''}\n` +
        `${list.join('\n')}\n-->`,
    )
  },
})
