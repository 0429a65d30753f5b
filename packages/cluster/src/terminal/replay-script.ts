/**
 * The shell is synchronous, and programs such as kubectl aren't. So a script is evaluated until it reaches a program
 * without a result, and again from the start whenever that program has printed more or has exited.
 */
import type { ShellNode } from '../kubelet/shell/ast.ts'
import type { ShellMachine } from '../kubelet/shell/machine-state.ts'
import type { ShellIo } from '../kubelet/shell/redirect.ts'
import type { TerminalState } from './state.ts'
import { ShellSyntaxError } from '../kubelet/shell/ast.ts'
import { callCommand, runNode } from '../kubelet/shell/evaluate.ts'
import { createShell } from '../kubelet/shell/execute.ts'
import { ControlFlowSignal, createMachine, RunsForeverSignal, SuspendSignal } from '../kubelet/shell/machine-state.ts'
import { utilities } from '../kubelet/shell/utilities.ts'
import { findUnmodelledCommand, quoteWord, terminalBuiltins } from './builtins.ts'

export interface OutputText {
  text: string
  isError: boolean
}

/** What a program has done so far. `code` is set once it has exited. */
export interface ProgramRecord {
  output: OutputText[]
  files: Record<string, string>
  code?: number
}

/** A call of a program that hasn't exited. */
export interface PendingProgram {
  argv: readonly string[]
  input: string
  machine: ShellMachine
}

export interface ReplayOptions {
  script: ShellNode
  state: TerminalState
  /** `$?` at the start. */
  lastCode: number
  records: readonly ProgramRecord[]
  /** Whether a command is a program even though the shell may have a utility of that name. */
  isProgram: (argv: readonly string[]) => boolean
}

export interface ReplayResult {
  output: OutputText[]
  state: TerminalState
  code: number
  pending?: PendingProgram
  /** The number of words in the `for` loops that it has started. */
  loopWords: number
}

const MAX_MEMORY_BYTES = 10_000_000
const RE_SHELL_COMMAND = /^(?:sh|bash|command|eval|xargs)$/

function createTerminalMachine({ files, variables, settings }: TerminalState): ShellMachine {
  const machine = createMachine({
    files,
    cwd: settings.cwd,
    memory: MAX_MEMORY_BYTES,
    replies: [{ at: 0, outcome: 'answered' }],
  })
  // The terminal isn't in a pod.
  for (const path of machine.under('/etc').filter(each => !Object.hasOwn(files, each))) machine.write(path, undefined)
  return Object.assign(machine, { variables: { ...variables }, unmodelledExitCode: 2 })
}

function getFiles(before: TerminalState['files'], machine: ShellMachine): Record<string, string> {
  const files = { ...before }
  for (const { path, text } of machine.wrote) {
    if (text === undefined) delete files[path]
    else files[path] = text
  }
  return files
}

/** Prints why a script ended early, and returns its exit code. */
function reportAbort(error: unknown, io: ShellIo): number {
  if (error instanceof ControlFlowSignal && !error.reason) return error.code
  if (error instanceof ShellSyntaxError || error instanceof SyntaxError) io.err(`sh: ${error.message}\n`)
  else if (error instanceof RunsForeverSignal || error instanceof ControlFlowSignal || error instanceof RangeError)
    io.err('not modelled: a script that runs this long or uses this much memory\n')
  else throw error
  return 2
}

export function replayScript({ script, state, lastCode, records, isProgram }: ReplayOptions): ReplayResult {
  const output: OutputText[] = []
  const io: ShellIo = {
    input: '',
    out: text => void output.push({ text, isError: false }),
    err: text => void output.push({ text, isError: true }),
  }
  const machine = createTerminalMachine(state)
  const shell = createShell(machine, io)
  const aliases = { ...state.aliases }
  const expanding = new Set<string>()
  let pending: PendingProgram | undefined
  let callCount = 0

  function callProgram(argv: readonly string[], { input, out, err }: ShellIo): number {
    // A later stage of a pipeline waits for the program that is already running.
    if (pending) throw new SuspendSignal()
    const record = records[callCount++]
    record?.output.forEach(({ text, isError }) => (isError ? err : out)(text))
    Object.entries(record?.files ?? {}).forEach(([path, text]) => machine.write(path, text))
    if (record?.code !== undefined) return record.code
    pending = { argv, input, machine }
    throw new SuspendSignal()
  }

  shell.scope.code = lastCode
  shell.scope.unset = name =>
    new Map([
      ['PWD', machine.cwd],
      ['USER', 'root'],
    ]).get(name)
  shell.intercept = (caller, argv, streams) => {
    const [name = '', ...args] = argv
    if (Object.hasOwn(aliases, name) && !expanding.has(name)) {
      expanding.add(name)
      try {
        return callCommand(caller, ['eval', aliases[name]!, ...args.map(quoteWord)], streams)
      } finally {
        expanding.delete(name)
      }
    }
    if (isProgram(argv)) return callProgram(argv, streams)
    if (Object.hasOwn(terminalBuiltins, name)) return terminalBuiltins[name]!(args, caller, streams, aliases)
    const isNestedShell = /^(?:ba)?sh$/.test(name) && !args.length && !streams.input
    const unmodelled = isNestedShell ? 'a nested interactive shell' : findUnmodelledCommand(argv)
    if (unmodelled) {
      streams.err(`not modelled: ${unmodelled}\n`)
      return 2
    }
    const file =
      name.includes('/') || /^(?:ba)?sh$/.test(name) ? argv.find(word => !/^(?:ba)?sh$/.test(word)) : undefined
    if (file && !file.startsWith('-') && machine.read(machine.resolvePath(file)) === undefined) {
      streams.err(`sh: ${file}: No such file or directory\n`)
      return 127
    }
    if (name.includes('/')) return callCommand(caller, ['sh', ...argv], streams)
    return Object.hasOwn(utilities, name) || RE_SHELL_COMMAND.test(name) ? undefined : callProgram(argv, streams)
  }

  let code = 0
  try {
    code = runNode(shell, script, io)
  } catch (error) {
    if (!(error instanceof SuspendSignal)) code = reportAbort(error, io)
  }
  if (!pending && Object.keys(shell.functions).length)
    io.err('not modelled: keeping a function for later command lines. Use an alias or a script\n')
  const settings = { ...state.settings, cwd: machine.cwd }
  return {
    output,
    code,
    pending,
    loopWords: machine.loopWords,
    state: { files: getFiles(state.files, machine), variables: machine.variables, aliases, settings },
  }
}
