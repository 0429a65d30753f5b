/** Does what a script says, command by command. */
import type { Scope } from './expand.ts'
import type { Machine } from './machine.ts'
import type { Io } from './redirect.ts'
import type { Round } from './repetition.ts'
import type { Node } from './syntax.ts'
import { patternOfWord, textOf, wordsOf } from './expand.ts'
import { Leave, RunsOn, TimedOut } from './machine.ts'
import { parseScript } from './parse.ts'
import { programs } from './programs.ts'
import { durationOf, unknown } from './programs/program.ts'
import { redirect } from './redirect.ts'
import { isEndless, mostRounds, repetition } from './repetition.ts'

export interface Shell { machine: Machine, scope: Scope, functions: Record<string, Node> }

export function call(shell: Shell, words: readonly string[], io: Io): number {
  const { machine, functions, scope } = shell
  const [given = '', ...args] = words
  const name = given.split('/').at(-1)!
  if (Object.hasOwn(functions, given)) {
    const before = scope.args
    scope.args = args
    try {
      return run(shell, functions[given]!, io)
    }
    catch (error) {
      if (error instanceof Leave && error.what === 'return')
        return error.code
      throw error
    }
    finally {
      scope.args = before
    }
  }
  if (machine.runs(words)) {
    // Asked only about itself, a server doesn't start.
    if (/^(?:-[hstvV]|--help|--version)$/.test(args[0] ?? ''))
      return unknown(name)(args, { machine, scope, io })
    throw new RunsOn({ words })
  }
  if (/^(?:sh|bash|ash|dash)$/.test(name)) {
    const at = args.findIndex(arg => /^-\w*c$/.test(arg))
    if (machine.stdin && !io.input && args.every(arg => /^-[il]+$/.test(arg)))
      throw new RunsOn()
    const source = at >= 0
      ? (args[at + 1] ?? '')
      : args[0] === undefined
        ? io.input
        : (machine.read(machine.pathOf(args[0])) ?? '')
    const script = parseScript(source)
    const variables = { ...machine.round?.variables ?? scope.variables }
    return runIn(
      { ...shell, functions: {}, scope: { ...scope, variables, args: at >= 0 ? args.slice(at + 3) : args.slice(1) } },
      machine.last ? script : fromRound(machine, script),
      io,
    )
  }
  if (name === 'eval')
    return run(shell, parseScript(args.join(' ')), io)
  if (/^(?:exec|command|time|nice|nohup|env)$/.test(name) && args.some(arg => !arg.includes('='))) {
    const from = args.findIndex(arg => !arg.includes('=') && !arg.startsWith('-'))
    const code = call(shell, args.slice(from), io)
    if (name === 'exec')
      throw new Leave('exit', code)
    return code
  }
  if (name === 'timeout')
    return within(shell, args, io)
  if (name === 'xargs') {
    const from = Math.max(0, args.findIndex(arg => !/^-|^\d+$/.test(arg)))
    return call(shell, [...args.length ? args.slice(from) : ['echo'], ...io.input.split(/\s+/).filter(Boolean)], io)
  }
  const program = Object.hasOwn(programs, name) ? programs[name] : undefined
  machine.pass(1)
  if (program)
    return program(args, { machine, scope, io })
  io.err(`sh: ${given}: not found\n`)
  return 127
}

/** What is left to do of the container's own script: if it stands in its last loop, that loop and the functions. */
function fromRound(machine: Machine, script: Node): Node {
  const items = script.do === 'list' ? script.items : []
  const last = items.at(-1)
  machine.last = last?.do === 'loop' ? last : script
  return machine.round ? { do: 'list', items: items.filter(item => item.do === 'function' || item === last) } : script
}

/** `timeout 3 command`: ended by a signal when the time is over. */
function within(shell: Shell, args: readonly string[], io: Io): number {
  const { machine } = shell
  const from = args.findIndex(arg => /^\d/.test(arg))
  const before = machine.deadline
  const own = machine.time + durationOf(args[from] ?? '0')
  machine.deadline = Math.min(before, own)
  try {
    return call(shell, args.slice(from + 1), io)
  }
  catch (error) {
    if (own > before || !(error instanceof TimedOut || error instanceof RunsOn))
      throw error
    machine.deadline = before
    machine.pass(own - machine.time)
    return 143
  }
  finally {
    machine.deadline = before
  }
}

/** Lines of a log that are kept for a script that goes on from a round. */
const mostLines = 1_000

/** Runs a part whose variables and folder are its own. */
export function runIn(shell: Shell, body: Node, io: Io): number {
  const { cwd } = shell.machine
  try {
    return run(shell, body, io)
  }
  catch (error) {
    if (error instanceof Leave && error.what === 'exit' && !error.reason)
      return error.code
    throw error
  }
  finally {
    shell.machine.cwd = cwd
  }
}

function loop(shell: Shell, node: Node & { do: 'loop' }, io: Io): number {
  const { until, condition, body } = node
  const { machine } = shell
  const starts: Round[] = []
  let code = 0
  for (;;) {
    starts.push({ at: machine.time, line: machine.says.length })
    // What it has written or where it stands isn't told: such a script is always run from its beginning.
    if (node === machine.last && !machine.wrote.length && machine.cwd === '/') {
      machine.round = {
        at: machine.time,
        says: machine.says.slice(-mostLines),
        variables: { ...shell.scope.variables },
        asked: machine.asked(),
      }
    }
    machine.waiting = true
    const holds = run(shell, condition, io) === 0
    machine.waiting = false
    if (holds === until)
      return code
    try {
      code = run(shell, body, io)
    }
    catch (error) {
      if (!(error instanceof Leave) || (error.what !== 'break' && error.what !== 'continue'))
        throw error
      if (error.code > 1)
        throw new Leave(error.what, error.code - 1)
      if (error.what === 'break')
        return 0
    }
    const from = starts.at(-1)!
    if (machine.time === from.at)
      machine.pass(1)
    if (machine.missing() ? starts.length > 1 : starts.length > mostRounds && isEndless(condition))
      throw new RunsOn({ repeats: repetition(machine, starts.slice(-2) as [Round, Round]) })
  }
}

function run(shell: Shell, node: Node, io: Io): number {
  const code = step(shell, node, io)
  shell.scope.code = code
  return code
}

function step(shell: Shell, node: Node, io: Io): number {
  const { scope } = shell
  switch (node.do) {
    case 'list': return node.items.reduce((_, item) => run(shell, item, io), 0)
    case 'and': return run(shell, node.left, io) || run(shell, node.right, io)
    case 'or': return run(shell, node.left, io) && run(shell, node.right, io)
    case 'not': return Number(run(shell, node.body, io) === 0)
    case 'loop': return loop(shell, node, io)
    case 'aside': {
      try {
        run(shell, node.body, io)
      }
      catch (error) {
        // It goes on beside the script.
        if (!(error instanceof RunsOn))
          throw error
        shell.machine.beside = error
      }
      return 0
    }
    case 'if': {
      const branch = node.branches.find(([condition]) => run(shell, condition, io) === 0)
      return branch ? run(shell, branch[1], io) : node.otherwise ? run(shell, node.otherwise, io) : 0
    }
    case 'for': {
      let code = 0
      for (const word of wordsOf(node.words, scope)) {
        scope.variables[node.name] = word
        try {
          code = run(shell, node.body, io)
        }
        catch (error) {
          if (!(error instanceof Leave) || (error.what !== 'break' && error.what !== 'continue'))
            throw error
          if (error.code > 1)
            throw new Leave(error.what, error.code - 1)
          if (error.what === 'break')
            return 0
        }
      }
      return code
    }
    case 'case': {
      const value = textOf(node.word, scope)
      const branch = node.branches.find(([patterns]) =>
        patterns.some(pattern => new RegExp(`^(?:${patternOfWord(pattern, scope)})$`).test(value)))
      return branch ? run(shell, branch[1], io) : 0
    }
    case 'function':
      shell.functions[node.name] = node.body
      return 0
    case 'subshell': return runIn({ ...shell, scope: { ...scope, variables: { ...scope.variables } } }, node.body, io)
    case 'redirected': {
      const own = redirect(shell, node.redirections, io)
      return own ? run(shell, node.body, own) : 1
    }
    case 'pipe': {
      let { input } = io
      let code = 0
      node.parts.forEach((part, index) => {
        let output = ''
        const isLast = index === node.parts.length - 1
        code = runIn({ ...shell, scope: { ...scope, variables: { ...scope.variables } } }, part, {
          input,
          out: isLast ? io.out : text => (output += text),
          err: io.err,
        })
        input = output
      })
      return code
    }
    case 'run': {
      const words = wordsOf(node.words, scope)
      const own = redirect(shell, node.redirections, io)
      if (!own)
        return 1
      const values = node.variables.map(([name, value]) => [name, textOf(value, scope)] as const)
      if (!words.length) {
        values.forEach(([name, value]) => {
          // No machine has room for more.
          shell.machine.allocate(value.length > 2 ** 28 ? Infinity : value.length)
          scope.variables[name] = value
        })
        return values.length && node.variables.some(([, value]) => value.some(part => 'command' in part))
          ? scope.code
          : 0
      }
      if (!values.length)
        return call(shell, words, own)
      return call(
        { ...shell, scope: { ...scope, variables: { ...scope.variables, ...Object.fromEntries(values) } } },
        words,
        own,
      )
    }
  }
}
