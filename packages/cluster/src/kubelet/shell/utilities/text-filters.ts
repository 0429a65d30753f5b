/** Text filters such as head, cut and wc. */
import type { ShellUtility } from './helpers.ts'
import { RunsForeverSignal } from '../machine-state.ts'
import { resolveTimes } from '../output-placeholders.ts'
import { refuseWrite } from '../read-only.ts'
import { decodeBytes, encodeText } from '../utf8-codec.ts'
import { runAwk } from './awk.ts'
import { runGrep } from './grep.ts'
import {
  createUnmodelledUtility,
  expandEscapes,
  getOperands,
  getPlaceholderSize,
  joinLines,
  parseByteSize,
  readInput,
  splitLines,
} from './helpers.ts'
import { createLineFilter } from './line-filter.ts'
import { defineUtility, UnmodelledArgumentsError } from './options.ts'
import { runSed } from './sed.ts'
import { runSort, runUniq } from './sort.ts'

/** Parses the line or byte count of `head` and `tail`. */
function parseCount(args: readonly string[]): { unit: 'n' | 'c'; count: string; rest: string[] } {
  const rest = [...args]
  let [unit, count]: ['n' | 'c', string] = ['n', '10']
  for (let at = 0; at < rest.length;) {
    const [, letter, own] = /^-([nc])?(\+?\d+[kKmMgG]?)?$/.exec(rest[at]!) ?? []
    if ((letter || own) && rest[at] !== '-') {
      ;[unit, count] = [(letter ?? 'n') as 'n', own ?? rest[at + 1] ?? '10']
      rest.splice(at, own ? 1 : 2)
    } else {
      at++
    }
  }
  return { unit, count, rest }
}

const runHead: ShellUtility = (args, context) => {
  const { unit, count, rest } = parseCount(args)
  if (rest.some(arg => /^-./.test(arg)) || rest.length > 1) return createUnmodelledUtility('head')(args, context)
  const { text, code } = readInput('head', getOperands(rest), context)
  const size = getPlaceholderSize(text)
  if (size !== undefined) context.io.out(`\uE005${Math.min(size, parseByteSize(count))}`)
  else if (unit === 'c') context.io.out(text.slice(0, parseByteSize(count)))
  else context.io.out(joinLines(splitLines(text).slice(0, Number(count))))
  return code
}

const runTail: ShellUtility = (args, context) => {
  const { unit, count, rest } = parseCount(args)
  const { machine, io } = context
  const follows = args.some(arg => /^-\w*f/i.test(arg))
  const files = getOperands(rest)
  if (rest.some(arg => /^-(?!f$)./i.test(arg)) || (!follows && files.length > 1))
    return createUnmodelledUtility('tail')(args, context)
  const takeLast = (text: string) => {
    const size = getPlaceholderSize(text)
    if (size !== undefined) machine.allocate(size)
    const lines = splitLines(text)
    const isFromStart = count.startsWith('+')
    if (unit === 'c') return text.slice(isFromStart ? parseByteSize(count) - 1 : -parseByteSize(count))
    const start = isFromStart ? Number(count) - 1 : lines.length - Math.abs(Number(count))
    return joinLines(lines.slice(Math.max(0, start)))
  }
  const { text, code } = readInput(
    'tail',
    follows ? files.filter(file => machine.exists(machine.resolvePath(file))) : files,
    context,
  )
  io.out(takeLast(text))
  if (!follows) return code
  // Print what other processes append.
  const contents = new Map(
    files.map(file => [machine.resolvePath(file), machine.read(machine.resolvePath(file)) ?? '']),
  )
  while (machine.advanceToNextEdit()) {
    for (const [path, before] of contents) {
      const now = machine.read(path) ?? ''
      if (now !== before) io.out(now.startsWith(before) ? now.slice(before.length) : now)
      contents.set(path, now)
    }
  }
  throw new RunsForeverSignal()
}

function parseRanges(text: string): (index: number) => boolean {
  const all = text.split(',').map(part => part.split('-'))
  return index =>
    all.some(
      ([from = '', to]) =>
        index >= Number(from || 1) && index <= (to === undefined ? Number(from) : Number(to || Infinity)),
    )
}

const CHARACTER_CLASSES: Readonly<Record<string, string>> = {
  alnum: '0-9A-Za-z',
  alpha: 'A-Za-z',
  blank: ' \t',
  digit: '0-9',
  lower: 'a-z',
  punct: '!-/:-@[-`{-~',
  space: ' \n\t\r',
  upper: 'A-Z',
}

function expandCharacterSet(set: string): string[] {
  const named = expandEscapes(set).replaceAll(/\[:(\w+):\]/g, (_, name: string) => {
    if (!Object.hasOwn(CHARACTER_CLASSES, name)) throw new UnmodelledArgumentsError()
    return CHARACTER_CLASSES[name]!
  })
  return [...named.matchAll(/([\s\S])-([\s\S])|[\s\S]/g)].flatMap(([whole, from, to]) =>
    from
      ? Array.from({ length: to!.charCodeAt(0) - from.charCodeAt(0) + 1 }, (_, at) =>
          String.fromCharCode(from.charCodeAt(0) + at),
        )
      : [whole],
  )
}

const runTr = defineUtility('tr', 'ds', ({ has, operands: [from = '', to = ''] }, { io }) => {
  const [sources, targets] = [expandCharacterSet(from), expandCharacterSet(to)]
  const translate = (char: string) => {
    const index = sources.indexOf(char)
    if (index < 0) return char
    return has('d') ? '' : (targets[Math.min(index, targets.length - 1)] ?? char)
  }
  const squeezed = has('s') ? expandCharacterSet(to || from) : []
  const chars = [...io.input].map(translate).filter(Boolean)
  const text = chars.filter((char, index) => char !== chars[index - 1] || !squeezed.includes(char)).join('')
  io.out(getPlaceholderSize(io.input) === undefined ? text : io.input)
  return 0
})

const runCut = createLineFilter('cut', 'c:d:f:', (lines, { get, has }) => {
  const ranges = get('f') ?? get('c') ?? ''
  if (!/^[\d,-]+$/.test(ranges)) throw new UnmodelledArgumentsError()
  const isSelected = parseRanges(ranges)
  const delimiter = has('f') ? (get('d') ?? '\t') : ''
  return lines.map(line =>
    line.includes(delimiter)
      ? line
          .split(delimiter)
          .filter((_, at) => isSelected(at + 1))
          .join(delimiter)
      : line,
  )
})

const runWc = defineUtility('wc', 'lwc', ({ has, operands }, context) => {
  if (operands.length > 1) throw new UnmodelledArgumentsError()
  const { text, code } = readInput('wc', operands, context)
  const counts = {
    l: text.split('\n').length - 1,
    w: text.split(/\s+/).filter(Boolean).length,
    c: encodeText(resolveTimes(text, 0)).length,
  }
  const selected = Object.entries(counts).filter(([letter]) => has(letter) || !Object.keys(counts).some(has))
  const columns = selected.map(([, count]) => String(count).padStart(selected.length > 1 ? 9 : 0))
  if (!code) context.io.out(`${[...columns, ...operands].join(' ')}\n`)
  return code
})

const runBase64 = defineUtility(
  'base64',
  'dw:',
  ({ get, has, operands }, context) => {
    const { text, code } = readInput('base64', operands, context)
    if (!has('d')) {
      const encoded = btoa(Array.from(encodeText(text), byte => String.fromCharCode(byte)).join(''))
      const width = Number(get('w') ?? 76)
      context.io.out(width > 0 ? joinLines(encoded.match(new RegExp(`.{1,${width}}`, 'g')) ?? []) : encoded)
      return code
    }
    if (!/^(?:[a-z\d+/]{4})*(?:[a-z\d+/]{2}==|[a-z\d+/]{3}=)?$/i.test(text.replaceAll('\n', ''))) {
      context.io.err('base64: invalid input\n')
      return 1
    }
    context.io.out(decodeBytes(Uint8Array.from(atob(text), char => char.charCodeAt(0))))
    return code
  },
  { decode: 'd', wrap: 'w' },
)

export const lineTools: Readonly<Record<string, ShellUtility>> = {
  awk: runAwk,
  grep: runGrep,
  head: runHead,
  sed: runSed,
  tail: runTail,
  tr: runTr,
  egrep: (args, context) => runGrep(['-E', ...args], context),
  cut: runCut,
  sort: runSort,
  uniq: runUniq,
  wc: runWc,
  base64: runBase64,
  seq: (args, { io }) => {
    const [last = 0, first = 1, by = 1] =
      args.length === 3 ? [Number(args[2]), Number(args[0]), Number(args[1])] : args.map(Number).reverse()
    io.out(
      joinLines(
        Array.from({ length: Math.min(100_000, Math.max(0, Math.floor((last - first) / by) + 1)) }, (_, at) =>
          String(first + at * by),
        ),
      ),
    )
    return 0
  },
  tee: (args, { machine, io }) => {
    let code = 0
    for (const name of getOperands(args)) {
      const path = machine.resolvePath(name)
      if (refuseWrite({ machine, io }, name, `tee: ${name}`)) code = 1
      else machine.write(path, (args.includes('-a') ? (machine.read(path) ?? '') : '') + io.input)
    }
    io.out(io.input)
    return code
  },
}
