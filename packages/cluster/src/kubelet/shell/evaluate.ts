import type { ShellNode } from './ast.ts'
import type { IterationStart } from './endless-loops.ts'
/** Evaluates a parsed shell script. */
import type { ShellScope } from './expand.ts'
import type { ShellMachine } from './machine-state.ts'
import type { ShellIo } from './redirect.ts'
import { extrapolateOutput, isEndless, MAX_ITERATIONS } from './endless-loops.ts'
import { expandToRegex, expandToString, expandWords } from './expand.ts'
import { ControlFlowSignal, RunsForeverSignal, SuspendSignal, TimeoutSignal } from './machine-state.ts'
import { parseScript } from './parse.ts'
import { applyRedirections } from './redirect.ts'
import { utilities } from './utilities.ts'
import { createUnmodelledUtility, parseDurationMs } from './utilities/helpers.ts'
import { defineUtility } from './utilities/options.ts'
import { getReadNames } from './utilities/read.ts'

export interface Shell {
  machine: ShellMachine
  scope: ShellScope
  functions: Record<string, ShellNode>
  /** Lets a terminal run a command itself. Returns its exit code, or undefined to leave it to the shell. */
  intercept?: (shell: Shell, argv: readonly string[], io: ShellIo) => number | undefined
}

export function callCommand(shell: Shell, argv: readonly string[], io: ShellIo): number {
  const { machine, functions, scope } = shell
  const [command = '', ...args] = argv
  const name = command.split('/').at(-1)!
  if (Object.hasOwn(functions, command)) {
    const before = scope.args
    scope.args = args
    try {
      return runNode(shell, functions[command]!, io)
    } catch (error) {
      if (error instanceof ControlFlowSignal && error.what === 'return') return error.code
      throw error
    } finally {
      scope.args = before
    }
  }
  const interceptedCode = shell.intercept?.(shell, argv, io)
  if (interceptedCode !== undefined) return interceptedCode
  if (machine.runs(argv)) {
    // A server doesn't start when it is only asked for its help or version.
    if (/^(?:-[hstvV]|--help|--version)$/.test(args[0] ?? ''))
      return createUnmodelledUtility(name)(args, { machine, scope, io })
    throw new RunsForeverSignal({ words: argv })
  }
  if (/^(?:sh|bash|ash|dash)$/.test(name)) {
    const at = args.findIndex(arg => /^-\w*c$/.test(arg))
    if (machine.stdin && !io.input && args.every(arg => /^-[il]+$/.test(arg))) throw new RunsForeverSignal()
    const source = at >= 0 ? (args[at + 1] ?? '') : readScript(machine, args[0], io)
    const script = parseScript(source)
    const variables = { ...(machine.round?.variables ?? scope.variables) }
    return runSubshell(
      { ...shell, functions: {}, scope: { ...scope, variables, args: at >= 0 ? args.slice(at + 3) : args.slice(1) } },
      machine.last ? script : resumeFromCheckpoint(machine, script),
      io,
    )
  }
  if (name === 'eval') return runNode(shell, parseScript(args.join(' ')), io)
  if (/^(?:exec|command|time|nice|nohup|env)$/.test(name) && args.some(arg => !arg.includes('='))) {
    const from = args.findIndex(arg => !arg.includes('=') && !arg.startsWith('-'))
    const assignments = args.slice(0, from).flatMap(arg => (arg.includes('=') ? [arg.split(/=(.*)/s, 2)] : []))
    const variables = { ...scope.variables, ...Object.fromEntries(assignments) }
    const code = callCommand(
      name === 'env' ? { ...shell, scope: { ...scope, variables } } : shell,
      args.slice(from),
      io,
    )
    if (name === 'exec') throw new ControlFlowSignal('exit', code)
    return code
  }
  if (name === 'timeout') return runWithTimeout(shell, args, io)
  if (name === 'xargs') return runXargs(shell, args, io)
  const program = Object.hasOwn(utilities, name) ? utilities[name] : undefined
  machine.pass(1)
  if (program) return program(args, { machine, scope, io })
  io.err(`sh: ${command}: not found\n`)
  return 127
}

/** Without a file, a shell reads its script from standard input. */
function readScript(machine: ShellMachine, file: string | undefined, io: ShellIo): string {
  if (file !== undefined) return machine.read(machine.resolvePath(file)) ?? ''
  const script = io.input
  io.input = ''
  return script
}

/** Returns what remains of the container's script. With a checkpoint, that is its final loop and its functions. */
function resumeFromCheckpoint(machine: ShellMachine, script: ShellNode): ShellNode {
  const items = script.do === 'list' ? script.items : []
  const last = items.at(-1)
  machine.last = last?.do === 'loop' ? last : script
  return machine.round ? { do: 'list', items: items.filter(item => item.do === 'function' || item === last) } : script
}

/** Implements `timeout 3 command`: terminates the command when the time is up. */
function runWithTimeout(shell: Shell, args: readonly string[], io: ShellIo): number {
  const { machine } = shell
  const from = args.findIndex(arg => /^\d/.test(arg))
  const before = machine.deadline
  const deadline = machine.time + parseDurationMs(args[from] ?? '0')
  machine.deadline = Math.min(before, deadline)
  try {
    return callCommand(shell, args.slice(from + 1), io)
  } catch (error) {
    if (deadline > before || !(error instanceof TimeoutSignal || error instanceof RunsForeverSignal)) throw error
    machine.deadline = before
    machine.pass(deadline - machine.time)
    return 143
  } finally {
    machine.deadline = before
  }
}

function runXargs(shell: Shell, args: readonly string[], io: ShellIo): number {
  let start = 0
  while (args[start]?.startsWith('-')) start += /^-[In]$/.test(args[start]!) ? 2 : 1
  const command = start < args.length ? args.slice(start) : ['echo']
  return defineUtility('xargs', 'rI:n:', ({ get, has }) => {
    const placeholder = get('I')
    const words = (io.input.match(placeholder ? /\S.*/g : /(?:"[^"\n]*"|'[^'\n]*'|\S)+/g) ?? []).map(word =>
      word.replaceAll(/"([^"]*)"|'([^']*)'/g, '$1$2'),
    )
    const size = placeholder ? 1 : Number(get('n')) || words.length || 1
    const count = Math.max(Math.ceil(words.length / size), placeholder || has('r') ? 0 : 1)
    const codes = Array.from({ length: count }, (_, index) => {
      const batch = words.slice(index * size, (index + 1) * size)
      const argv = placeholder ? command.map(word => word.split(placeholder).join(batch[0])) : [...command, ...batch]
      return callCommand(shell, argv, { ...io, input: '' })
    })
    return codes.some(Boolean) ? 123 : 0
  })(args.slice(0, start), { ...shell, io })
}

/** Whether a command prints each line of its result before its input ends. */
function isStreaming(node: ShellNode): boolean {
  const words =
    node.do === 'run' ? node.words.map(word => word.map(part => ('text' in part ? part.text : '')).join('')) : []
  const [name = '', ...args] = words
  const needsWholeInput = (arg: string) => (name === 'sed' ? /\$\s*[pdqs]/ : /^-\w*c|^--count/).test(arg)
  return /^(?:awk|cat|cut|e?grep|head|less|more|sed|tee|tr)$/.test(name) && !args.some(needsWholeInput)
}

/** Runs the stages in turn. The output of a suspended program still flows through the streaming stages after it. */
function runPipeline(shell: Shell, stages: readonly ShellNode[], io: ShellIo): number {
  const { scope } = shell
  let { input } = io
  let code = 0
  let suspension: SuspendSignal | undefined
  for (const stage of stages) {
    if (suspension && (!input || !isStreaming(stage))) break
    let output = ''
    const out = stage === stages.at(-1) ? io.out : (text: string) => (output += text)
    try {
      code = runSubshell({ ...shell, scope: { ...scope, variables: { ...scope.variables } } }, stage, {
        input,
        out,
        err: io.err,
      })
    } catch (error) {
      if (!(error instanceof SuspendSignal)) throw error
      suspension = error
    }
    input = suspension ? output.slice(0, output.lastIndexOf('\n') + 1) : output
  }
  if (suspension) throw suspension
  return code
}

/** Log lines kept in a loop checkpoint. */
const MAX_CHECKPOINT_LINES = 1_000

/** Runs a node as a subshell: `exit` and `cd` don't affect the caller. */
export function runSubshell(shell: Shell, body: ShellNode, io: ShellIo): number {
  const { cwd } = shell.machine
  try {
    return runNode(shell, body, io)
  } catch (error) {
    if (error instanceof ControlFlowSignal && error.what === 'exit' && !error.reason) return error.code
    throw error
  } finally {
    shell.machine.cwd = cwd
  }
}

function runLoop(shell: Shell, node: ShellNode & { do: 'loop' }, io: ShellIo): number {
  const { until, condition, body } = node
  const { machine } = shell
  const starts: IterationStart[] = []
  let code = 0
  for (;;) {
    starts.push({ at: machine.time, line: machine.output.length })
    // A checkpoint holds no files or working directory, so a script that changes them is always replayed from the
    // start.
    if (node === machine.last && !machine.wrote.length && machine.cwd === '/') {
      machine.round = {
        at: machine.time,
        says: machine.output.slice(-MAX_CHECKPOINT_LINES),
        variables: { ...shell.scope.variables },
        asked: machine.asked(),
      }
    }
    machine.waiting = true
    const isTrue = runNode(shell, condition, io) === 0
    machine.waiting = false
    if (isTrue === until) return code
    try {
      code = runNode(shell, body, io)
    } catch (error) {
      if (!(error instanceof ControlFlowSignal) || (error.what !== 'break' && error.what !== 'continue')) throw error
      if (error.code > 1) throw new ControlFlowSignal(error.what, error.code - 1)
      if (error.what === 'break') return 0
    }
    const from = starts.at(-1)!
    if (machine.time === from.at) machine.pass(1)
    if (machine.getPendingQuery() ? starts.length > 1 : starts.length > MAX_ITERATIONS && isEndless(condition))
      throw new RunsForeverSignal({
        repeats: extrapolateOutput(machine, starts.slice(-2) as [IterationStart, IterationStart]),
      })
  }
}

export function runNode(shell: Shell, node: ShellNode, io: ShellIo): number {
  const code = evaluateNode(shell, node, io)
  shell.scope.code = code
  return code
}

function evaluateNode(shell: Shell, node: ShellNode, io: ShellIo): number {
  const { scope } = shell
  switch (node.do) {
    case 'list':
      return node.items.reduce((_, item) => runNode(shell, item, io), 0)
    case 'and':
      return runNode(shell, node.left, io) || runNode(shell, node.right, io)
    case 'or':
      return runNode(shell, node.left, io) && runNode(shell, node.right, io)
    case 'not':
      return Number(runNode(shell, node.body, io) === 0)
    case 'loop':
      return runLoop(shell, node, io)
    case 'background': {
      try {
        runNode(shell, node.body, io)
      } catch (error) {
        // The command keeps running in the background.
        if (!(error instanceof RunsForeverSignal)) throw error
        shell.machine.backgroundJob = error
      }
      return 0
    }
    case 'if': {
      const branch = node.branches.find(([condition]) => runNode(shell, condition, io) === 0)
      const body = branch?.[1] ?? node.otherwise
      return body ? runNode(shell, body, io) : 0
    }
    case 'for': {
      let code = 0
      const words = expandWords(node.words, scope)
      shell.machine.loopWords += words.length
      for (const word of words) {
        scope.variables[node.name] = word
        try {
          code = runNode(shell, node.body, io)
        } catch (error) {
          if (!(error instanceof ControlFlowSignal) || (error.what !== 'break' && error.what !== 'continue'))
            throw error
          if (error.code > 1) throw new ControlFlowSignal(error.what, error.code - 1)
          if (error.what === 'break') return 0
        }
      }
      return code
    }
    case 'case': {
      const value = expandToString(node.word, scope)
      const branch = node.branches.find(([patterns]) =>
        patterns.some(pattern => new RegExp(`^(?:${expandToRegex(pattern, scope)})$`).test(value)),
      )
      return branch ? runNode(shell, branch[1], io) : 0
    }
    case 'function':
      shell.functions[node.name] = node.body
      return 0
    case 'subshell':
      return runSubshell({ ...shell, scope: { ...scope, variables: { ...scope.variables } } }, node.body, io)
    case 'redirected': {
      const redirectedIo = applyRedirections(shell, node.redirections, io)
      return redirectedIo ? runNode(shell, node.body, redirectedIo) : 1
    }
    case 'pipe':
      return runPipeline(shell, node.parts, io)
    case 'run': {
      const argv = expandWords(node.words, scope)
      const redirectedIo = applyRedirections(shell, node.redirections, io)
      if (!redirectedIo) return 1
      const values = node.variables.map(([name, value]) => [name, expandToString(value, scope)] as const)
      if (!argv.length) {
        values.forEach(([name, value]) => {
          // Treat anything larger as out of memory on any node.
          shell.machine.allocate(value.length > 2 ** 28 ? Infinity : value.length)
          scope.variables[name] = value
        })
        return values.length && node.variables.some(([, value]) => value.some(part => 'command' in part))
          ? scope.code
          : 0
      }
      if (!values.length) return callCommand(shell, argv, redirectedIo)
      const variables = { ...scope.variables, ...Object.fromEntries(values) }
      const code = callCommand({ ...shell, scope: { ...scope, variables } }, argv, redirectedIo)
      // `IFS=: read a b` assigns in this shell, although IFS applies only to the command.
      if (argv[0] === 'read')
        for (const name of getReadNames(argv.slice(1))) scope.variables[name] = variables[name] ?? ''
      return code
    }
  }
}
