import type { Shell } from './evaluate.ts'
/** Runs a command on a fresh machine, and returns its timed output, file writes and exit code. */
import type { ShellEnvironment, ShellMachine } from './machine-state.ts'
import type { ShellResult } from './program-result.ts'
import type { ShellIo } from './redirect.ts'
import { isServiceVariable } from '../service-env-vars.ts'
import { ShellSyntaxError } from './ast.ts'
import { callCommand, runSubshell } from './evaluate.ts'
import { ControlFlowSignal, createMachine, PendingQuerySignal, RunsForeverSignal } from './machine-state.ts'
import { joinOutputLines } from './program-result.ts'

export function createShell(machine: ShellMachine, io: ShellIo): Shell {
  const shell: Shell = {
    machine,
    functions: {},
    scope: {
      variables: machine.variables,
      args: [],
      code: 0,
      unset: name => (isServiceVariable(name) ? machine.serviceVariables()[name] : undefined),
      list: path => machine.list(machine.resolvePath(path)),
      output(command, scope) {
        let output = ''
        scope.code = runSubshell({ ...shell, scope: { ...scope, variables: { ...scope.variables } } }, command, {
          input: '',
          out: text => (output += text),
          err: io.err,
        })
        if (output.startsWith('\uE005')) machine.allocate(Number(output.slice(1)))
        return output
      },
      fail(message) {
        io.err(`sh: ${message}\n`)
        throw new ControlFlowSignal('exit', 2)
      },
    },
  }
  return shell
}

/** Runs a container's command or a `kubectl exec` command. With `raw`, the output isn't split into lines. */
export function executeCommand(
  argv: readonly string[],
  environment: ShellEnvironment,
  { input = '', raw = false } = {},
): ShellResult {
  const machine = createMachine(environment)
  const io: ShellIo = {
    input,
    out: text => void machine.output.push({ at: machine.time, text }),
    err: text => void machine.output.push({ at: machine.time, text, isError: true }),
  }
  const shell = createShell(machine, io)
  const createResult = (rest: Partial<ShellResult>): ShellResult => ({
    output: raw ? machine.output : joinOutputLines(machine.output),
    time: machine.time,
    wrote: machine.wrote,
    ...(raw && { state: { cwd: machine.cwd, variables: machine.variables } }),
    ...rest,
  })
  try {
    return createResult({ code: callCommand(shell, argv, io) })
  } catch (error) {
    if (error instanceof ControlFlowSignal)
      return createResult({ code: error.code & 255, ...(error.reason && { reason: error.reason }) })
    if (error instanceof ShellSyntaxError) {
      io.err(`sh: ${error.message}\n`)
      return createResult({ code: 2 })
    }
    if (error instanceof PendingQuerySignal) {
      return createResult({
        asks: { question: error.question, at: machine.time, patience: error.patience },
        ...(machine.round && { round: machine.round }),
      })
    }
    if (!(error instanceof RunsForeverSignal)) throw error
    const { repeats, words: becomes } = error
    const question = machine.getPendingQuery()
    const awaits = question ? { question, every: repeats?.every ?? 1_000 } : undefined
    return createResult({ ...(repeats && { repeats }), ...(becomes && { becomes }), ...(awaits && { awaits }) })
  }
}
