/** An empty fence that names a file: `go file=./a.go#L9-L11`, `{.go include="a.go" start-line=9}` and the like. */
import type { Code } from 'mdast'
import type { OptionReader } from '../../model/node-options.ts'
import type { BodyContext } from '../context.ts'
import type { RegionLine } from './parse-include.ts'
import { findMarkers } from '../privacy/find-markers.ts'
import { describeMissingPart, describeUnreadable, extractRegion, RE_MARKDOWN } from './parse-include.ts'

/** Nothing but a chunk's option lines. */
const RE_NO_CODE = /^(?:[ \t]*(?:#|\/\/|--)\|.*(?:\n|$))*\s*$/
/** In a chunk, `include` is a switch. */
const RE_SWITCH = /^(?:true|false|t|f)?$/i
const RE_LINES = /^L?([1-9]\d*)(?:(-)L?(\d*))?$/
/** If one of these isn't understood, the whole file would show more than the author chose. */
const RE_PART_OPTION = /^(?:lines|snippet|pyobject|region|(?:start|end)[-_]?(?:line|at|after|before))$/i

export type FenceFile = { address: string; lines: RegionLine[] } | { problem: string }

/** Takes the options that name a file and its lines. Returns undefined if the block has its own code, or no file. */
export function readFenceFile(code: Code, options: OptionReader, context: BodyContext): FenceFile | undefined {
  if (code.data?.private || !RE_NO_CODE.test(code.value)) return undefined

  const [target] = options.take(['file', 'include'], value => (RE_SWITCH.test(value) ? undefined : value))
  if (target === undefined) return undefined

  const [address = '', fragment] = target.replace(/^<rootDir>/, '@').split('#')
  const source = context.findText(address)
  if (source === undefined) return { problem: describeUnreadable(address) }
  if (RE_MARKDOWN.test(address) && context.hasPrivateText(source, address))
    return { problem: `${address} has comments, notes or hidden text. Copy its public lines into the block` }

  const part = fragment ? (parseLines(fragment) ?? fragment) : takeRange(options, source)
  if (typeof part !== 'string')
    return { problem: `${part.option} can't be applied to ${address}. Name its lines, as in file=a.go#L9-L11` }

  const lines = extractRegion(source, part)
  if (!lines?.length) return { problem: describeMissingPart(address, part) }
  if (isInHiddenRange(source, lines[0]!.line))
    return {
      problem: `these lines of ${address} follow a slide: hide start. To publish them, move them out of its range`,
    }

  return { address, lines }
}

/** Markers among the shown lines get their own warning, but those above them would go unnoticed. */
function isInHiddenRange(source: string, line: number): boolean {
  const above = source.split(/\r\n?|\n/, line).join('\n')
  return findMarkers(above).findLast(({ name }) => /start|end/.test(name))?.name === 'slide: hide start'
}

/** `L9-L11` and `9-11` become `9:11`. */
function parseLines(value: string): string | undefined {
  const [, first, dash, last] = RE_LINES.exec(value) ?? []
  return first && (dash ? `${first}:${last}` : first)
}

function parseLineNumber(value: string): number | undefined {
  return /^[1-9]\d*$/.test(value) ? Number(value) : undefined
}

/** Returns the lines that the options select as `first:last`, or an option that can't be followed. */
function takeRange(options: OptionReader, source: string): string | { option: string } {
  const lines = source.split(/\r\n?|\n/).map(line => `${line.trimEnd()}\n`)
  const findLine = (text: string, from: number, shift = 0) => {
    const index = lines.findIndex((line, at) => at + 1 >= from && line.includes(text))
    return index < 0 ? undefined : index + 1 + shift
  }

  const [first = 1] = [
    ...options.take(['start-line'], parseLineNumber),
    ...options.take(['start-at'], text => findLine(text, 1)),
    ...options.take(['start-after'], text => findLine(text, 1, 1)),
  ]
  const [last = lines.length] = [
    ...options.take(['end-line'], parseLineNumber),
    ...options.take(['end-at'], text => findLine(text, first)),
    ...options.take(['end-before'], text => findLine(text, first, -1)),
  ]
  const findSnippet = (name: string) => {
    const start = findLine(`start snippet ${name}\n`, 1, 1)
    const end = findLine(`end snippet ${name}\n`, 1, -1)
    return start && end ? `${start}:${end}` : undefined
  }

  const isWhole = first === 1 && last === lines.length
  const [range] = isWhole ? [...options.take(['lines'], parseLines), ...options.take(['snippet'], findSnippet)] : []
  // A part is always dedented.
  options.take(['dedent'])

  const unknown = options.listUnused()?.find(({ name, value }) => RE_PART_OPTION.test(name) && value !== 'true')
  return unknown ? { option: unknown.name } : (range ?? `${first}:${last}`)
}
