/** Decides which lines of a file are published, for every include syntax and for a fence that names a file. */
import type { NodeOption } from '../../model/mdast.ts'
import type { OptionReader } from '../../model/node-options.ts'
import type { RegionLine } from './extract-region.ts'
import type { FileRequest } from './parse-include.ts'
import { RE_MARKDOWN } from '../../model/markdown-name.ts'
import { createOptionReader } from '../../model/node-options.ts'
import { findMarkers } from '../privacy/find-markers.ts'
import { isCosmeticOption } from './cosmetic-options.ts'
import { extractRegion, extractSection } from './extract-region.ts'

const RE_LINES = /^L?([1-9]\d*)(?:(-)L?(\d*))?$/
/** A partial prints its parameters: `{{ include.name }}`, `{props.name}` or `@@name`. */
const RE_PARAMETER = /(?:\{\{-? ?(?:include\.)?|\{props\.|@@)([\w-]+)(?! ?[&?\w-])/g

export interface Selection {
  lines: RegionLine[]
  isPart: boolean
  /** Those that are cosmetic. */
  options?: NodeOption[]
}

export function selectLines(source: string, request: FileRequest): Selection | { problem: string } {
  const { address, fragment, syntax } = request
  const reader = createOptionReader({ data: request })
  const parts = [
    ...(request.part ? [request.part] : []),
    ...(fragment ? [parseLines(fragment) ?? fragment] : []),
    ...takeParts(reader, source),
  ]

  const options = reader.listUnused()
  const unknown = options?.find(
    option => !isCosmeticOption(option, syntax === 'fence') && !isName(option, source, request),
  )
  if (unknown || parts.length > 1) {
    const cause = `${unknown?.name ?? 'a second selection'} can't be applied to ${address}`
    const example = syntax === 'fence' ? `file=${address}#L1-L4` : `{{#include ${address}:1:4}}`
    return {
      problem: `${cause}. Check it, or name the lines, as in ${example}. Without it, the whole file is published`,
    }
  }

  const [part = ''] = parts
  const isMarkdown = RE_MARKDOWN.test(address)
  const lines = extractRegion(source, part) ?? (isMarkdown ? extractSection(source, part) : undefined)
  if (!lines || (lines.length === 0 && (syntax === 'fence' || isRange(part))))
    return { problem: describeMissingPart(address, part) }

  // Markdown has its markers applied.
  if (!isMarkdown && isInHiddenRange(source, lines[0]?.line ?? 0)) {
    const fix = 'To publish them, move them out of its range'
    return { problem: `these lines of ${address} follow a slide: hide start. ${fix}` }
  }
  return { lines, isPart: part !== '', options }
}

/** Whether an option names the block or sets a partial's parameter. Some tools select a region by `id` or `name`. */
function isName({ name, value }: NodeOption, source: string, { address, syntax }: FileRequest): boolean {
  if (RE_MARKDOWN.test(address) && [...source.matchAll(RE_PARAMETER)].some(match => match[1] === name)) return true
  if (name === 'label' && syntax === 'fence') return true
  if (!['id', 'name', 'label'].includes(name) || RE_LINES.test(value)) return false

  return syntax === 'fence' ? !extractRegion(source, value) : !source.toLowerCase().includes(value.toLowerCase())
}

function isRange(part: string): boolean {
  return /^[\d:]+$/.test(part)
}

function describeMissingPart(address: string, part: string): string {
  if (isRange(part)) return `${address} has no such lines. Check their numbers`

  return RE_MARKDOWN.test(address)
    ? `${address} has no such region or heading. Name one of its headings after the #`
    : `${address} has no such region. Put it between comments that say "#region ${part}" and "#endregion"`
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

/** Takes the options that select, and returns each selection as `first:last` or as a region's name. */
function takeParts(options: OptionReader, source: string): string[] {
  const lines = source.split(/\r\n?|\n/).map(line => `${line.trimEnd()}\n`)
  const findLine = (text: string, from: number, shift = 0) => {
    const index = lines.findIndex((line, at) => at + 1 >= from && line.includes(text))
    return index < 0 ? undefined : index + 1 + shift
  }
  const findSnippet = (name: string) => {
    const start = findLine(`start snippet ${name}\n`, 1, 1)
    const end = findLine(`end snippet ${name}\n`, 1, -1)
    return start && end ? `${start}:${end}` : undefined
  }

  const first = Math.max(
    1,
    ...options.take(['start-line'], parseLineNumber),
    // Markdown Preview Enhanced counts from 0, and stops before `line_end`.
    ...options.take(['line_begin'], value => (/^\d+$/.test(value) ? Number(value) + 1 : undefined)),
    ...options.take(['start-at'], text => findLine(text, 1)),
    ...options.take(['start-after'], text => findLine(text, 1, 1)),
  )
  const last = Math.min(
    lines.length,
    ...options.take(['end-line', 'line_end'], parseLineNumber),
    ...options.take(['end-at'], text => findLine(text, first)),
    ...options.take(['end-before'], text => findLine(text, first, -1)),
  )
  // A part is always dedented.
  options.take(['dedent'])

  return [
    ...(first > 1 || last < lines.length ? [`${first}:${last}`] : []),
    ...options.take(['lines', 'range'], parseLines),
    ...options.take(['ln'], value => parseLines(value.replace(':', '-'))),
    ...options.take(['snippet'], findSnippet),
    ...options.take(['region'], name => name || undefined),
  ]
}
