/** Programs that read lines and say others. */
import type { Program } from './program.ts'
import { bytesOfText, textOfBytes } from '../bytes.ts'
import { RunsOn } from '../machine.ts'
import { withTimes } from '../text.ts'
import {
  bytes,
  escaped,
  filter,
  flagsOf,
  linesOf,
  option,
  others,
  sizeOf,
  textOf,
  together,
  unknown,
} from './program.ts'

/** How many lines or bytes `head` and `tail` are asked for. */
function amount(args: readonly string[]): { unit: 'n' | 'c', count: string, rest: string[] } {
  const rest = [...args]
  let [unit, count]: ['n' | 'c', string] = ['n', '10']
  for (let at = 0; at < rest.length;) {
    const [, letter, own] = /^-([nc])?(\+?\d+[kKmMgG]?)?$/.exec(rest[at]!) ?? []
    if ((letter || own) && rest[at] !== '-') {
      [unit, count] = [(letter ?? 'n') as 'n', own ?? rest[at + 1] ?? '10']
      rest.splice(at, own ? 1 : 2)
    }
    else {
      at++
    }
  }
  return { unit, count, rest }
}

const head: Program = (args, around) => {
  const { unit, count, rest } = amount(args)
  const { text, code } = textOf('head', others(rest), around)
  const size = sizeOf(text)
  around.io.out(
    size !== undefined
      ? `\uE005${Math.min(size, bytes(count))}`
      : unit === 'c'
        ? text.slice(0, bytes(count))
        : together(linesOf(text).slice(0, Number(count))),
  )
  return code
}

const tail: Program = (args, around) => {
  const { unit, count, rest } = amount(args)
  const { machine, io } = around
  const follows = args.some(arg => /^-\w*f/i.test(arg))
  const files = others(rest)
  const last = (text: string) => {
    const size = sizeOf(text)
    if (size !== undefined)
      machine.allocate(size)
    const lines = linesOf(text)
    return unit === 'c'
      ? text.slice(-bytes(count))
      : together(count.startsWith('+') ? lines.slice(Number(count) - 1) : lines.slice(-Number(count)))
  }
  const { text, code } = textOf(
    'tail',
    follows ? files.filter(file => machine.exists(machine.pathOf(file))) : files,
    around,
  )
  io.out(last(text))
  if (!follows)
    return code
  // It says what others add.
  const known = new Map(files.map(file => [machine.pathOf(file), machine.read(machine.pathOf(file)) ?? '']))
  while (machine.passToEdit()) {
    for (const [path, before] of known) {
      const now = machine.read(path) ?? ''
      if (now !== before)
        io.out(now.startsWith(before) ? now.slice(before.length) : now)
      known.set(path, now)
    }
  }
  throw new RunsOn()
}

/** A regular expression as grep and sed read it. */
function expression(text: string, isExtended: boolean, flags = ''): RegExp {
  const source = isExtended
    ? text
    : text.replaceAll(/\\([(){}|+?])|([(){}|+?])/g, (_, special?: string, plain?: string) => special ?? `\\${plain}`)
  return new RegExp(source.replaceAll('[[:space:]]', '\\s').replaceAll('[[:digit:]]', '\\d'), flags)
}

const grep: Program = (args, around) => {
  const flags = flagsOf(args)
  const [pattern = '', ...files] = others(args)
  const { text, code } = textOf('grep', files, around)
  const size = sizeOf(text)
  if (size !== undefined)
    around.machine.allocate(size)
  const regex = expression(
    flags.has('F') ? pattern.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&') : pattern,
    flags.has('E') || flags.has('F'),
    flags.has('i') ? 'i' : '',
  )
  const found = linesOf(text).flatMap((line, at) =>
    regex.test(line) === flags.has('v')
      ? []
      : [flags.has('o') ? regex.exec(line)![0] : `${flags.has('n') ? `${at + 1}:` : ''}${line}`])
  if (!flags.has('q'))
    around.io.out(flags.has('c') ? `${found.length}\n` : together(found))
  return found.length ? 0 : Math.max(1, code)
}

const sed: Program = (args, around) => {
  const flags = flagsOf(args)
  const [script = '', ...files] = others(args)
  const mark = /^s[^\w\s\\]/.test(script) ? script[1]! : undefined
  const [, from = '', to = '', how = ''] = mark ? script.split(new RegExp(`(?<!\\\\)\\${mark}`)) : []
  const [, first, last, act] = /^(\d+)(?:,(\d+|\$))?([pdq])$/.exec(script) ?? []
  if (!mark && !act)
    return unknown('sed')(args, around)
  const { text, code } = textOf('sed', files, around)
  const lines = linesOf(text)
  const isIn = (at: number) => at + 1 >= Number(first) && at + 1 <= (last === '$' ? Infinity : Number(last ?? first))
  const result = mark
    ? lines.map(line =>
        line.replace(
          expression(from, flags.has('E') || flags.has('r'), how.replace('p', '')),
          escaped(to)
            .replaceAll('$', '$$$$')
            .replaceAll(/\\(\d)/g, '$$$1')
            .replaceAll(/(?<!\\)&/g, '$$&'),
        ),
      )
    : act === 'q'
      ? lines.slice(0, Number(first))
      : lines.filter((_, at) => isIn(at) === (act === 'p'))
  if (flags.has('i'))
    files.forEach(file => around.machine.write(around.machine.pathOf(file), together(result)))
  else
    around.io.out(together(result))
  return code
}

/** `{print $1, $3}`, and no other script. */
const awk: Program = (args, around) => {
  const at = args.findIndex(arg => arg.startsWith('-F'))
  const separator = at < 0 ? /\s+/ : args[at]!.slice(2) || args[at + 1]!
  const rest = at < 0 ? args : args.filter((_, index) => index !== at && !(args[at] === '-F' && index === at + 1))
  const [, fields] = /^\s*\{\s*print\s*((?:\$(?:\d+|NF)[\s,]*)*)\}\s*$/.exec(rest[0] ?? '') ?? []
  if (fields === undefined)
    return unknown('awk')(args, around)
  const { text, code } = textOf('awk', rest.slice(1), around)
  const wanted = fields.match(/\d+|NF/g) ?? ['0']
  around.io.out(together(linesOf(text).map((line) => {
    const parts = (at < 0 ? line.trim() : line).split(separator)
    return wanted
      .map(each => (each === '0' ? line : each === 'NF' ? parts.at(-1) : (parts[Number(each) - 1] ?? '')))
      .join(' ')
  })))
  return code
}

function ranges(text: string): (index: number) => boolean {
  const all = text.split(',').map(part => part.split('-'))
  return index =>
    all.some(
      ([from = '', to]) =>
        index >= Number(from || 1) && index <= (to === undefined ? Number(from) : Number(to || Infinity)),
    )
}

function characters(set: string): string[] {
  const named = escaped(set)
    .replace('[:upper:]', 'A-Z')
    .replace('[:lower:]', 'a-z')
    .replace('[:digit:]', '0-9')
    .replace('[:space:]', ' \n\t')
  return [...named.matchAll(/([\s\S])-([\s\S])|[\s\S]/g)].flatMap(([whole, from, to]) =>
    from
      ? Array.from({ length: to!.charCodeAt(0) - from.charCodeAt(0) + 1 }, (_, at) =>
          String.fromCharCode(from.charCodeAt(0) + at))
      : [whole])
}

const tr: Program = (args, { io }) => {
  const flags = flagsOf(args)
  const [from = '', to = ''] = others(args)
  const [one, other] = [characters(from), characters(to)]
  io.out(
    sizeOf(io.input) !== undefined
      ? io.input
      : [...io.input]
          .map(each =>
            !one.includes(each)
              ? each
              : flags.has('d')
                ? ''
                : (other[Math.min(one.indexOf(each), other.length - 1)] ?? each))
          .join(''),
  )
  return 0
}
export const lineTools: Readonly<Record<string, Program>> = {
  awk,
  grep,
  head,
  sed,
  tail,
  tr,
  egrep: (args, around) => grep(['-E', ...args], around),
  cut: filter('cut', (lines, args) => {
    const [fields, letters, mark = '\t'] = [option(args, 'f'), option(args, 'c'), option(args, 'd')]
    const isIn = ranges(fields ?? letters ?? '')
    return lines.map(line =>
      fields
        ? line.includes(mark)
          ? line
              .split(mark)
              .filter((_, at) => isIn(at + 1))
              .join(mark)
          : line
        : [...line].filter((_, at) => isIn(at + 1)).join(''))
  }, args => others(args).filter((arg, _, all) => args[args.indexOf(arg) - 1]?.length !== 2 || !all.length)),
  sort: filter('sort', (lines, _, flags) => {
    const sorted = [...lines].sort((a, b) =>
      flags.has('n') ? Number.parseFloat(a) - Number.parseFloat(b) : a < b ? -1 : a > b ? 1 : 0)
    const all = flags.has('u') ? [...new Set(sorted)] : sorted
    return flags.has('r') ? all.reverse() : all
  }),
  uniq: filter('uniq', (lines, _, flags) =>
    lines
      .filter((line, at) => line !== lines[at - 1])
      .map(line =>
        flags.has('c') ? `${String(lines.filter(each => each === line).length).padStart(7)} ${line}` : line)),
  wc: (args, around) => {
    const { text, code } = textOf('wc', others(args), around)
    const flags = flagsOf(args)
    const { length } = bytesOfText(withTimes(text, 0))
    const counts = { l: text.split('\n').length - 1, w: text.split(/\s+/).filter(Boolean).length, c: length }
    around.io.out(
      `${(['l', 'w', 'c'] as const)
        .filter(each => !flags.size || flags.has(each))
        .map(each => (flags.size === 1 ? String(counts[each]) : String(counts[each]).padStart(9)))
        .join(' ')}${others(args).length ? ` ${others(args).join(' ')}` : ''}\n`,
    )
    return code
  },
  base64: (args, around) => {
    const { text, code } = textOf('base64', others(args), around)
    const letters = (given: Uint8Array) => Array.from(given, byte => String.fromCharCode(byte)).join('')
    const decoded = () => textOfBytes(Uint8Array.from(atob(text.trim()), letter => letter.charCodeAt(0)))
    around.io.out(flagsOf(args).has('d') ? decoded() : `${btoa(letters(bytesOfText(text)))}\n`)
    return code
  },
  seq: (args, { io }) => {
    const [last = 0, first = 1, by = 1]
      = args.length === 3 ? [Number(args[2]), Number(args[0]), Number(args[1])] : args.map(Number).reverse()
    io.out(
      together(
        Array.from({ length: Math.min(100_000, Math.max(0, Math.floor((last - first) / by) + 1)) }, (_, at) =>
          String(first + at * by)),
      ),
    )
    return 0
  },
  tee: (args, { machine, io }) => {
    for (const name of others(args)) {
      const path = machine.pathOf(name)
      machine.write(path, (args.includes('-a') ? machine.read(path) ?? '' : '') + io.input)
    }
    io.out(io.input)
    return 0
  },
}
