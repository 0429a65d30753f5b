/** What belongs to the shell itself: variables, conditions, and ways out. */
import type { Program } from './program.ts'
import { calculate } from '../expand.ts'
import { Leave } from '../machine.ts'
import { escaped, flagsOf, others, say, together } from './program.ts'

const compare: Record<string, (a: number, b: number) => boolean> = {
  lt: (a, b) => a < b,
  le: (a, b) => a <= b,
  gt: (a, b) => a > b,
  ge: (a, b) => a >= b,
  ne: (a, b) => a !== b,
  eq: (a, b) => a === b,
}

const test: Program = (given, { machine }) => {
  const holds = (args: readonly string[]): boolean => {
    const or = args.indexOf('-o')
    if (or > 0)
      return holds(args.slice(0, or)) || holds(args.slice(or + 1))
    const and = args.indexOf('-a')
    if (and > 0)
      return holds(args.slice(0, and)) && holds(args.slice(and + 1))
    if (args[0] === '!')
      return !holds(args.slice(1))
    const [one = '', operator, other = ''] = args
    if (args.length === 3) {
      return operator === '=' || operator === '=='
        ? one === other
        : operator === '!='
          ? one !== other
          : (compare[operator!.slice(1)]?.(Number(one), Number(other)) ?? false)
    }
    if (args.length < 2)
      return Boolean(one)
    const path = machine.pathOf(operator!)
    switch (one) {
      case '-z': return !operator
      case '-n': return Boolean(operator)
      case '-d': return machine.isFolder(path)
      case '-f': return machine.read(path) !== undefined
      case '-s': return Boolean(machine.read(path))
      default: return machine.exists(path) || /^\/(?:bin|etc|usr)\//.test(path)
    }
  }
  return Number(!holds(given.at(-1) === ']' ? given.slice(0, -1) : given))
}

function leave(what: Leave['what'], least = 0): Program {
  return ([code], { scope }) => {
    throw new Leave(
      what,
      code === undefined ? least || (what === 'exit' || what === 'return' ? scope.code : 1) : Number(code) & 255,
    )
  }
}

const printf: Program = ([format = '', ...args], { io }) => {
  const rest = [...args]
  do {
    io.out(escaped(format).replaceAll(/%(-?\d*)([sdb%])/g, (_, width: string, kind: string) => {
      if (kind === '%')
        return '%'
      const value = rest.shift() ?? (kind === 'd' ? '0' : '')
      return width.startsWith('-') ? value.padEnd(Number(width.slice(1))) : value.padStart(Number(width || 0))
    }))
  } while (rest.length && /%-?\d*[sdb]/.test(format))
  return 0
}

const env: Program = (_, { machine, scope, io }) => {
  const { HOME: _home, ...own } = machine.variables
  io.out(
    together(
      Object.entries({ ...own, ...machine.serviceVariables(), ...scope.variables }).map(
        ([name, value]) => `${name}=${value}`,
      ),
    ),
  )
  return 0
}

export const builtins: Readonly<Record<string, Program>> = {
  env,
  printf,
  test,
  '[': test,
  'false': () => 1,
  'exit': leave('exit'),
  'return': leave('return'),
  'break': leave('break', 1),
  'continue': leave('continue', 1),
  'cd': ([to = '/root'], { machine, io }) => {
    const path = machine.pathOf(to)
    if (!machine.isFolder(path)) {
      io.err(`sh: cd: can't cd to ${to}: No such file or directory\n`)
      return 2
    }
    machine.cwd = path
    return 0
  },
  'echo': (args, { io }) => {
    const from = args.findIndex(arg => !/^-[neE]+$/.test(arg))
    const flags = flagsOf(from < 0 ? args : args.slice(0, from))
    const text = (from < 0 ? [] : args.slice(from)).join(' ')
    io.out(`${flags.has('e') ? escaped(text) : text}${flags.has('n') ? '' : '\n'}`)
    return 0
  },
  'export': (args, { scope }) => {
    args.forEach((arg) => {
      const [, name, value] = /^(\w+)=([\s\S]*)$/.exec(arg) ?? []
      if (name)
        scope.variables[name] = value!
    })
    return 0
  },
  'expr': say(({ scope }, args) => String(calculate(args.join(' '), scope.variables))),
  'printenv': ([name], { machine, scope, io }) => {
    if (name === undefined)
      return env([], { machine, scope, io })
    const value = scope.variables[name] ?? scope.unset?.(name)
    io.out(value === undefined ? '' : `${value}\n`)
    return Number(value === undefined)
  },
  'pwd': say(({ machine }) => machine.cwd),
  'read': (args, { scope, io }) => {
    const [line = '', ...rest] = io.input.split('\n')
    const names = others(args)
    const parts = line.trim().split(/\s+/)
    names.forEach(
      (name, at) => (scope.variables[name] = at === names.length - 1 ? parts.slice(at).join(' ') : (parts[at] ?? '')),
    )
    io.input = rest.join('\n')
    return line || rest.length ? 0 : 1
  },
  'shift': (_, { scope }) => {
    scope.args = scope.args.slice(1)
    return 0
  },
  'unset': (names, { scope }) => {
    names.forEach(name => delete scope.variables[name])
    return 0
  },
  'wait': (_, { machine }) => machine.awaitOthers(),
}
