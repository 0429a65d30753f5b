import type { Shell } from './evaluate.ts'
/** Runs a script in a machine of its own: what it says and when, what it writes, and how it ends. */
import type { Surroundings } from './machine.ts'
import type { Outcome } from './outcome.ts'
import type { Io } from './redirect.ts'
import { isServiceVariable } from '../service-variables.ts'
import { call, runIn } from './evaluate.ts'
import { Asks, Leave, newMachine, RunsOn } from './machine.ts'
import { linesOf } from './outcome.ts'
import { ShellSyntaxError } from './syntax.ts'

/** Runs words as a container does, or as `kubectl exec`. `raw`: what it says as it said it, not by the line. */
export function execute(
  words: readonly string[],
  surroundings: Surroundings,
  { input = '', raw = false } = {},
): Outcome {
  const machine = newMachine(surroundings)
  const io: Io = {
    input,
    out: text => void machine.says.push({ at: machine.time, text }),
    err: text => void machine.says.push({ at: machine.time, text, isError: true }),
  }
  const shell: Shell = {
    machine,
    functions: {},
    scope: {
      variables: machine.variables,
      args: [],
      code: 0,
      unset: name => isServiceVariable(name) ? machine.serviceVariables()[name] : undefined,
      list: path => machine.list(machine.pathOf(path)),
      output(command) {
        let output = ''
        runIn({ ...shell, scope: { ...shell.scope, variables: { ...shell.scope.variables } } }, command, {
          input: '',
          out: text => (output += text),
          err: io.err,
        })
        if (output.startsWith('\uE005'))
          machine.allocate(Number(output.slice(1)))
        return output
      },
      refuse(message) {
        io.err(`sh: ${message}\n`)
        throw new Leave('exit', 2)
      },
    },
  }
  const result = (rest: Partial<Outcome>): Outcome => ({
    says: raw ? machine.says : linesOf(machine.says),
    time: machine.time,
    wrote: machine.wrote,
    ...(raw && { state: { cwd: machine.cwd, variables: machine.variables } }),
    ...rest,
  })
  try {
    return result({ code: call(shell, words, io) })
  }
  catch (error) {
    if (error instanceof Leave)
      return result({ code: error.code & 255, ...(error.reason && { reason: error.reason }) })
    if (error instanceof ShellSyntaxError) {
      io.err(`sh: ${error.message}\n`)
      return result({ code: 2 })
    }
    if (error instanceof Asks) {
      return result({
        asks: { question: error.question, at: machine.time, patience: error.patience },
        ...(machine.round && { round: machine.round }),
      })
    }
    if (!(error instanceof RunsOn))
      throw error
    const { repeats, words: becomes } = error
    const question = machine.missing()
    const awaits = question ? { question, every: repeats?.every ?? 1_000 } : undefined
    return result({ ...(repeats && { repeats }), ...(becomes && { becomes }), ...(awaits && { awaits }) })
  }
}
