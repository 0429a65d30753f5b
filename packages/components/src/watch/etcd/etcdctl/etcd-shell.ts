/** Runs commands in the simulator's shell, which handles quotes, variables, pipes and here-documents. */
import type { ProgramCall } from '#cluster/terminal'
import type { EtcdAction } from '../recording-types.ts'
import type { EtcdctlArguments } from './parse-arguments.ts'
import type { EtcdSession } from './run-etcdctl.ts'
import { EtcdError, getRemainingSeconds, listLeasesByExpiry, serveLeaseRevoke } from '#cluster/etcd'
import { applyTerminalChanges, createTerminalState, parseDurationMs, runTerminalLine } from '#cluster/terminal'
import { removeIndent } from '#scenes/input'
import { MIXED_INPUT } from '../etcd-input.ts'
import { listCaptures, readsCapture, usesOwnOutput } from './captured-output.ts'
import { assignLeaseVariables } from './lease-names.ts'
import { parseArguments, rejectCommand } from './parse-arguments.ts'
import { runEtcdctl } from './run-etcdctl.ts'

/** Calls `onAction` after each thing that etcd does, with the command to show. @throws SceneInputError */
type EtcdShell = (text: string, onAction: (action: EtcdAction, command: string) => void) => Promise<void>

interface CommandContext {
  session: EtcdSession
  mustFail: boolean
  report: (action: EtcdAction) => void
  /** The flag of each call that has written `UNMODELLED_OUTPUT`. */
  unmodelledFormats: string[]
}

const RE_START = /^(?:#.*\n\s*)*(?:\$\s+)?(!\s+)?(?:\$\s+)?/
const RE_TXN_WITHOUT_INPUT = /^[^<|]*etcdctl\s(?:[^<|]*\s)?txn(?:\s+-[^<|]*|\s*)$/
const RE_HEREDOC = /(?<!<)<<(?!<)/
const RE_INPUT_BELOW = /\s*<<[^|\n]*\n.*/s
const RE_PROGRAM = /(?:^|\/)(?:etcdctl|sleep)$/
const RE_DURATION = /^\d{1,9}(?:\.\d+)?[smhd]?$/
const RE_OLD_API = /\bETCDCTL_API=["']?2/
/** Stands for output in another format. If it isn't printed, the script has consumed it. */
const UNMODELLED_OUTPUT = '(output in a format that is not modelled)'

/** Escapes what a here-document would expand, except for the variables that are set, such as a lease's. */
function escapeInput(text: string, variables: Record<string, string>): string {
  return text.replace(/[\\`]|\$\{?(\w*)/g, (match, name = '') =>
    Object.hasOwn(variables, name) ? match : `\\${match}`,
  )
}

/** Makes the lines below `txn` its standard input, and removes a template literal's indentation from that input. */
function toScript(text: string, variables: Record<string, string>): string {
  const [first = ''] = text.split(/(?<!\\)\n/)
  const below = removeIndent(text.slice(first.length + 1))

  if (RE_TXN_WITHOUT_INPUT.test(first.replaceAll('\\\n', '')))
    return `${first} <<EOF\n${escapeInput(below, variables)}\nEOF`
  return RE_HEREDOC.test(first) ? `${first}\n${below}` : text
}

function toOneLine(script: string): string {
  const joined = script.replace(/\\\n\s*/g, '').replace(RE_INPUT_BELOW, '')
  const lines = joined.split('\n').map(line => line.trim())
  return RE_HEREDOC.test(joined) ? lines[0]! : lines.filter(line => line && !line.startsWith('#')).join('; ')
}

function runSleep(duration: string, { session, report }: CommandContext): void {
  if (!RE_DURATION.test(duration)) rejectCommand('sleep needs a number of seconds, as in "sleep 10"')

  const ms = Math.round(parseDurationMs(duration))
  const end = session.now + ms
  const leases = listLeasesByExpiry(session.server.store)
  const expired = leases.filter(({ expiry }) => expiry <= end)
  for (const { id, expiry } of expired) {
    session.now = expiry
    serveLeaseRevoke(session.server, { id })
    report({ type: 'expire', lease: id })
  }

  session.now = end
  if (expired.length > 0) return

  const [next] = leases
  const nextExpiry = next && { lease: next.id, seconds: getRemainingSeconds(next, end) }
  report({ type: 'sleep', seconds: ms / 1000, nextExpiry })
}

function findUnmodelledFormat({ command, flags }: EtcdctlArguments): string | undefined {
  const format = flags.get('write-out') ?? 'simple'
  if (format !== 'simple') return `-w ${format}`

  const printsKeys = command === 'get' || flags.has('prev-kv')
  return printsKeys && flags.has('hex') ? '--hex' : undefined
}

function rejectFormat(format: string): void {
  rejectCommand(`not modelled: the output of ${format}. Use --print-value-only, or write the value itself`)
}

/** Returns the exit code. */
function runProgram({ argv: [path = '', ...argv], input, write }: ProgramCall, context: CommandContext): number {
  const { session, mustFail, report } = context
  const program = path.split('/').at(-1)
  if (program === 'sleep') {
    runSleep(argv.join(' '), context)
    return 0
  }

  if (program === 'kubectl') rejectCommand(MIXED_INPUT)
  if (program !== 'etcdctl') rejectCommand(`"${path}" is not supported. Use etcdctl or sleep, without their output`)

  const args = parseArguments(argv)
  try {
    const { action, output } = runEtcdctl(session, args, { input, mustFail })
    report(action)

    const format = findUnmodelledFormat(args)
    if (format) context.unmodelledFormats.push(format)
    write(format ? `${UNMODELLED_OUTPUT}\n` : output, false)
    return 0
  } catch (error) {
    if (!(error instanceof EtcdError)) throw error
    if (!mustFail) rejectCommand(`${error.message}. If the command is meant to fail, start it with "! "`)

    report({ type: 'failure', verb: args.command, message: error.message })
    return 1
  }
}

export function createEtcdShell(session: EtcdSession): EtcdShell {
  // etcd's tutorials assume this variable.
  let state = applyTerminalChanges(createTerminalState(), { variables: { ENDPOINTS: 'etcd:2379' } })
  /** Set for each file or variable that has unmodelled output. */
  const formatByCapture = new Map<string, string | undefined>()

  return async (text, onAction) => {
    if (RE_OLD_API.test(text)) rejectCommand('not modelled: the v2 API. Use ETCDCTL_API=3')

    const trimmed = text.replaceAll('\r\n', '\n').trim()
    const [start, mark] = RE_START.exec(trimmed)!
    const script = toScript(trimmed.slice(start.length), state.variables)
    const mustFail = mark !== undefined
    const report = (action: EtcdAction) => onAction(action, toOneLine(script))

    for (const [capture, format] of formatByCapture) if (format && readsCapture(script, capture)) rejectFormat(format)

    const context: CommandContext = { session, mustFail, report, unmodelledFormats: [] }
    const printed: string[] = []
    const errors: string[] = []
    const result = await runTerminalLine(script, state, {
      isProgram: ([path = '']) => RE_PROGRAM.test(path),
      runProgram: async call => (errors.length > 0 ? 1 : runProgram(call, context)),
      print: (line, isError) => void (isError ? errors : printed).push(...line.split('\n')),
      signal: new AbortController().signal,
    }).finally(() => {
      // This replaces any error that the missing value has caused.
      const format = context.unmodelledFormats[printed.filter(line => line === UNMODELLED_OUTPUT).length]
      if (format && usesOwnOutput(script)) rejectFormat(format)
      for (const capture of listCaptures(script)) formatByCapture.set(capture, format)
    })

    if (errors.length > 0) rejectCommand(errors[0]!)
    if (mustFail && result.code === 0) rejectCommand('the command succeeds. Remove the "! " before it')

    state = result.state
    assignLeaseVariables(session.leases, state.variables)
  }
}
