/** Shell builtins: variables, conditions and control flow. */
import type { ShellUtility } from './helpers.ts'
import { evaluateArithmetic } from '../expand.ts'
import { ControlFlowSignal } from '../machine-state.ts'
import { createPrintUtility, createUnmodelledUtility, expandEscapes, getShortFlags, joinLines } from './helpers.ts'
import { runRead } from './read.ts'

const comparisons: Record<string, (a: number, b: number) => boolean> = {
  lt: (a, b) => a < b,
  le: (a, b) => a <= b,
  gt: (a, b) => a > b,
  ge: (a, b) => a >= b,
  ne: (a, b) => a !== b,
  eq: (a, b) => a === b,
}

const runTest: ShellUtility = (argv, { machine, io }) => {
  let badNumber: string | undefined
  const evaluate = (args: readonly string[]): boolean => {
    const or = args.indexOf('-o')
    if (or > 0) return evaluate(args.slice(0, or)) || evaluate(args.slice(or + 1))
    const and = args.indexOf('-a')
    if (and > 0) return evaluate(args.slice(0, and)) && evaluate(args.slice(and + 1))
    if (args[0] === '!') return !evaluate(args.slice(1))
    const [left = '', operator, right = ''] = args
    if (args.length === 3) {
      if (operator === '=' || operator === '==') return left === right
      if (operator === '!=') return left !== right
      const compare = comparisons[operator!.slice(1)]
      // The placeholder for a time stands for a number.
      if (compare) badNumber ??= [left, right].find(text => !/^\s*[-+]?\d+\s*$|[\uE000-\uE00F]/.test(text))
      return compare?.(Number(left), Number(right)) ?? false
    }
    if (args.length < 2) return Boolean(left)
    const path = machine.resolvePath(operator!)
    switch (left) {
      case '-z':
        return !operator
      case '-n':
        return Boolean(operator)
      case '-d':
        return machine.isDirectory(path)
      case '-f':
        return machine.read(path) !== undefined
      case '-s':
        return Boolean(machine.read(path))
      default:
        return machine.exists(path) || /^\/(?:bin|etc|usr)\//.test(path)
    }
  }
  const isTrue = evaluate(argv.at(-1) === ']' ? argv.slice(0, -1) : argv)
  if (badNumber === undefined) return Number(!isTrue)
  io.err(`sh: ${badNumber}: bad number\n`)
  return 2
}

function createControlFlowBuiltin(what: ControlFlowSignal['what'], defaultCode = 0): ShellUtility {
  return ([code], { scope }) => {
    const fallback = defaultCode || (what === 'exit' || what === 'return' ? scope.code : 1)
    throw new ControlFlowSignal(what, code === undefined ? fallback : Number(code) & 255)
  }
}

const runPrintf: ShellUtility = ([format = '', ...args], context) => {
  const { io } = context
  if (format.replaceAll(/%(?:-?[1-9]\d*)?[sdb%]/g, '').includes('%'))
    return createUnmodelledUtility('printf')([format, ...args], context)
  const rest = [...args]
  do {
    io.out(
      expandEscapes(format).replaceAll(/%(-?\d*)([sdb%])/g, (_, width: string, kind: string) => {
        if (kind === '%') return '%'
        const value = rest.shift() ?? (kind === 'd' ? '0' : '')
        return width.startsWith('-') ? value.padEnd(Number(width.slice(1))) : value.padStart(Number(width || 0))
      }),
    )
  } while (rest.length && /%-?\d*[sdb]/.test(format))
  return 0
}

const runEnv: ShellUtility = (_, { machine, scope, io }) => {
  const { HOME: _home, ...variables } = machine.variables
  io.out(
    joinLines(
      Object.entries({ ...variables, ...machine.serviceVariables(), ...scope.variables }).map(
        ([name, value]) => `${name}=${value}`,
      ),
    ),
  )
  return 0
}

export const builtins: Readonly<Record<string, ShellUtility>> = {
  'env': runEnv,
  'printf': runPrintf,
  'test': runTest,
  '[': runTest,
  'false': () => 1,
  'exit': createControlFlowBuiltin('exit'),
  'return': createControlFlowBuiltin('return'),
  'break': createControlFlowBuiltin('break', 1),
  'continue': createControlFlowBuiltin('continue', 1),
  'cd': ([to = '/root'], { machine, io }) => {
    const path = machine.resolvePath(to)
    if (!machine.isDirectory(path)) {
      io.err(`sh: cd: can't cd to ${to}: No such file or directory\n`)
      return 2
    }
    machine.cwd = path
    return 0
  },
  'echo': (args, { io }) => {
    const from = args.findIndex(arg => !/^-[neE]+$/.test(arg))
    const flags = getShortFlags(from < 0 ? args : args.slice(0, from))
    const text = (from < 0 ? [] : args.slice(from)).join(' ')
    io.out(`${flags.has('e') ? expandEscapes(text) : text}${flags.has('n') ? '' : '\n'}`)
    return 0
  },
  'export': (args, { scope }) => {
    args.forEach(arg => {
      const [, name, value] = /^(\w+)=([\s\S]*)$/.exec(arg) ?? []
      if (name) scope.variables[name] = value!
    })
    return 0
  },
  'expr': createPrintUtility(({ scope }, args) => String(evaluateArithmetic(args.join(' '), scope.variables))),
  'printenv': (names, { machine, scope, io }) => {
    if (names.length === 0) return runEnv([], { machine, scope, io })
    const values = names.map(name => scope.variables[name] ?? scope.unset?.(name))
    io.out(values.map(value => (value === undefined ? '' : `${value}\n`)).join(''))
    return Number(values.includes(undefined))
  },
  'pwd': createPrintUtility(({ machine }) => machine.cwd),
  'read': runRead,
  'shift': (_, { scope }) => {
    scope.args = scope.args.slice(1)
    return 0
  },
  'unset': (names, { scope }) => {
    names.forEach(name => delete scope.variables[name])
    return 0
  },
  'wait': (_, { machine }) => machine.waitForJobs(),
}
