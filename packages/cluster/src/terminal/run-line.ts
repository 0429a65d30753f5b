/** Runs a terminal's command line in the containers' shell, with asynchronous programs such as kubectl. */
import type { KubectlWorkspace } from '../kubectl/api.ts'
import type { OutputText, PendingProgram, ProgramRecord } from './replay-script.ts'
import type { TerminalState } from './state.ts'
import { ShellSyntaxError } from '../kubelet/shell/ast.ts'
import { parseInput } from './parse-input.ts'
import { replayScript } from './replay-script.ts'

export interface ProgramCall {
  argv: readonly string[]
  /** Standard input, unless it is empty. */
  input?: string
  write: (text: string, isError: boolean) => void
  workspace: KubectlWorkspace
}

export interface TerminalHost {
  /** Whether a command is a program even though the shell may have a utility of that name. */
  isProgram: (argv: readonly string[]) => boolean
  /** Runs a program, or any command that the shell doesn't know, and returns its exit code. */
  runProgram: (call: ProgramCall) => Promise<number>
  /** Receives whole lines, without the final line break. */
  print: (text: string, isError: boolean) => void
  /** Aborts on Ctrl+C. */
  signal: AbortSignal
  /** For the files and variables, in characters. */
  maxStateLength?: number
}

/** Each call replays the script, so their number is limited. */
const MAX_PROGRAM_CALLS = 300
/** Each replay also expands the words of its `for` loops again, so a long list allows fewer calls. */
const MAX_REPLAYED_WORDS = 1_000_000
/** The state is copied to other windows with every update. */
const MAX_STATE_LENGTH = 200_000
const STDIN_PATH = '/dev/stdin'

/** Prints the part of each replay's output that is new. Every replay extends both streams of the previous one. */
function createOutputPrinter(print: TerminalHost['print']) {
  const printedLengths = [0, 0]
  const partialLines = ['', '']
  return (output: readonly OutputText[], isFinal: boolean) => {
    const lengths = [0, 0]
    for (const { text, isError } of output) {
      const stream = Number(isError)
      const fresh = text.slice(Math.max(0, printedLengths[stream]! - lengths[stream]!))
      lengths[stream]! += text.length
      printedLengths[stream]! += fresh.length
      const buffered = partialLines[stream] + fresh
      const end = buffered.lastIndexOf('\n')
      partialLines[stream] = buffered.slice(end + 1)
      if (end >= 0) print(buffered.slice(0, end), isError)
    }
    if (isFinal) partialLines.forEach((text, stream) => text && print(text, stream === 1))
  }
}

/**
 * Runs a command line, and returns its exit code and the resulting state. User errors are printed, not thrown.
 * `lastCode` is the previous line's exit code.
 */
export async function runTerminalLine(
  line: string,
  state: TerminalState,
  host: TerminalHost,
  lastCode = 0,
): Promise<{ code: number; state: TerminalState }> {
  const { isProgram, print, signal, maxStateLength = MAX_STATE_LENGTH } = host
  let parsed: ReturnType<typeof parseInput>
  try {
    parsed = parseInput(line)
  } catch (error) {
    if (!(error instanceof ShellSyntaxError)) throw error
    print(error.message, true)
    return { code: 2, state }
  }
  const { script, manifest } = parsed
  const records: ProgramRecord[] = []
  const printOutput = createOutputPrinter(print)
  const replay = () => replayScript({ script, state, lastCode, records, isProgram })
  let { namespace = 'default' } = state.settings

  async function runPending({ argv, input, machine }: PendingProgram): Promise<void> {
    const record: ProgramRecord = { output: [], files: {} }
    records.push(record)
    let isReplayQueued = false
    const write = (text: string, isError: boolean) => {
      record.output.push({ text, isError })
      if (isReplayQueued) return
      isReplayQueued = true
      void Promise.resolve().then(() => {
        isReplayQueued = false
        if (record.code === undefined) printOutput(replay().output, false)
      })
    }
    const workspace: KubectlWorkspace = {
      namespace,
      setNamespace: name => (namespace = name),
      readFile: path => manifest ?? (path === STDIN_PATH ? input : machine.read(machine.resolvePath(path))),
      writeFile: (path, text) => (record.files[machine.resolvePath(path)] = text),
      listDirectory: path =>
        machine.isDirectory(machine.resolvePath(path)) ? machine.list(machine.resolvePath(path)) : undefined,
    }
    const code = await host.runProgram({ argv, input: input || manifest, write, workspace })
    // An interrupted program stays pending, so that the rest of the line doesn't run.
    if (!signal.aborted) record.code = code
  }

  let result = replay()
  const getMaxCalls = () => Math.min(MAX_PROGRAM_CALLS, Math.ceil(MAX_REPLAYED_WORDS / result.loopWords))
  while (result.pending && !signal.aborted && records.length < getMaxCalls()) {
    printOutput(result.output, false)
    await runPending(result.pending)
    result = replay()
  }
  printOutput(result.output, true)
  if (result.pending && !signal.aborted)
    print(`not modelled: more than ${getMaxCalls()} program calls in one command line`, true)
  const next = { ...result.state, settings: { ...result.state.settings, namespace } }
  if (JSON.stringify(next).length > maxStateLength) {
    print(
      `sh: files and variables are limited to ${maxStateLength / 1000} kB, so this line's changes to them were not saved`,
      true,
    )
    return { code: 1, state }
  }
  return { code: result.pending ? 130 : result.code, state: next }
}
