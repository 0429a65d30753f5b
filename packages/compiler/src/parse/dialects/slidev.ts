import type { ClassifiedSource } from '../privacy/classify.ts'
import type { BlockContext, Dialect } from './dialect.ts'
import { SLOT_MARKER } from '../../model/sentinel-characters.ts'
import { RE_MAGIC_MOVE, unwrapMagicMove } from '../code/unwrap-magic-move.ts'
import { parseDirective } from '../directives/parse-directive.ts'
import { createCodeLineTest } from '../scanner/find-code.ts'

const RE_SEPARATOR = /^---\s*$/
/** Keys of Slidev's per-slide front matter. */
const RE_FRONTMATTER_KEY =
  /^(?:layout|title|class|clicks|transition|background|backgroundSize|image|src|level|hideInToc|routeAlias|zoom|disabled|hide|preload|dragPos)[ \t]*:/

/**
 * Converts per-slide front matter, which Markdown would parse as a heading, to directives on the same lines.
 * `convertSlidevPages` then replaces those that Podium doesn't have.
 */
function convertSlideFrontmatter(text: string, { isCode }: BlockContext): string {
  const lines = text.split('\n')
  for (let i = 0; i < lines.length; i++) {
    if (!RE_SEPARATOR.test(lines[i]!) || isCode(i) || !RE_FRONTMATTER_KEY.test(lines[i + 1] ?? '')) continue
    const end = lines.findIndex((line, at) => at > i && !RE_FRONTMATTER_KEY.test(line))
    if (end < 0 || !RE_SEPARATOR.test(lines[end]!)) continue
    lines[i] = '<!-- slide: break -->'
    for (let at = i + 1; at < end; at++) lines[at] = `<!-- slide: ${lines[at]!.replace(/-{2,}>?/g, '-')} -->`
    lines[end] = ''
    i = end
  }
  return lines.join('\n')
}

function hasPageFrontmatter(text: string): boolean {
  if (!/^---\s*\n\w+:/m.test(text)) return false

  const isCode = createCodeLineTest(text)
  return findFrontmatters(text.split('\n'), line => !isCode(line)).length > 0
}

/** Slidev slides. */
export const slidev: Dialect = {
  name: 'slidev',
  // The comment that ends a page is its speaker note, and `slide: hide` covers a page.
  selectors: { hasPrivateText: hasPageFrontmatter, fence: RE_MAGIC_MOVE },
  blocks: [{ rewrite: convertSlideFrontmatter }, { detect: /magic-move/, rewrite: unwrapMagicMove }],
}

const RE_ENTRY = /^([a-z][\w-]*)[ \t]*:(?:[ \t](.*))?$/i
const RE_CONTINUATION = /^(?:[ \t]+\S|- |#)/
const RE_QUOTED = /^(["'])(.*?)\1/
const RE_SLOT = /^::[ \t]*([\w.-]+)[ \t]*::[ \t]*$/
const RE_HEADING = /^\s*#{1,6}[ \t]/
export const RE_PRIVATE_DIRECTIVE: RegExp = /<!--\s*slide:[^<>]*\b(?:hide|skip)\b/i
/** The layouts that follow from a page's image and slots. */
const RE_IMPLIED_LAYOUT = /^(?:default|image(?:-left|-right)?|two-cols(?:-header)?)$/

const HIDE_HINT = 'The page is published. To hide it, write exactly hide: true as its first key'
/** Keys that decide what is shown, with the fix for when they have no effect. */
const CONTENT_KEYS = new Map([
  ['disabled', HIDE_HINT],
  ['hide', HIDE_HINT],
  ['image', 'To show it, write ![](path) in the page’s public text'],
  ['src', 'Include the file with <!-- @include: path -->'],
  ['url', 'Write a link on the page'],
])

/** The lines of its two separators, from 0. */
interface Frontmatter {
  start: number
  end: number
}

type Warnings = ClassifiedSource['warnings']

function findFrontmatters(lines: string[], isMarkdown: (line: number) => boolean): Frontmatter[] {
  const found: Frontmatter[] = []

  for (let start = 0; start < lines.length; start++) {
    if (!RE_SEPARATOR.test(lines[start]!) || !RE_ENTRY.test(lines[start + 1] ?? '') || !isMarkdown(start)) continue

    let end = start + 1
    while ([RE_ENTRY, RE_CONTINUATION].some(pattern => pattern.test(lines[end] ?? '')) && isMarkdown(end)) end++
    const hasKnownKey = lines.slice(start, end).some(line => RE_FRONTMATTER_KEY.test(line))
    if (!hasKnownKey || !RE_SEPARATOR.test(lines[end] ?? '')) continue

    found.push({ start, end })
    start = end
  }
  return found
}

function parseEntry(line: string): { key?: string; value: string } {
  const [, key, raw = ''] = RE_ENTRY.exec(line) ?? []
  return { key, value: RE_QUOTED.exec(raw.trim())?.[2] ?? raw.split(' #')[0]!.trim() }
}

function describeIgnoredKey(key: string, line: number): Warnings[number] {
  const fix = CONTENT_KEYS.get(key)
  const message = `front matter: ${key} has no effect. ${fix ?? 'Podium lays out the page itself'}`
  return { line, message, code: fix === HIDE_HINT ? 'not-hidden' : 'frontmatter-value', isNotice: fix === undefined }
}

/** Rewrites front matter in `lines` as a rule, followed by the page's directives and image. */
function rewriteFrontmatter(
  { start, end }: Frontmatter,
  lines: string[],
  written: string[],
  pageEnd: number,
): Warnings {
  const page = lines.slice(end + 1, pageEnd).join('\n')
  const hasPrivateText = RE_PRIVATE_DIRECTIVE.test(page + written.slice(end, pageEnd).join('\n'))
  const isConverted = lines[start] !== written[start]
  // Markdown reads other front matter as a heading, which decides what `slide: hide` covers.
  if (hasPrivateText && !isConverted) return []
  if (RE_PRIVATE_DIRECTIVE.test(lines.slice(start, end).join('\n'))) return []

  const blocks = [`<!-- slide: break -->${SLOT_MARKER}default-->`, '---']
  const warnings: Warnings = []

  for (let line = start + 1; line < end; line++) {
    const { key, value } = parseEntry(written[line]!)
    if (!key || value === 'false' || (key === 'layout' && RE_IMPLIED_LAYOUT.test(value))) continue

    const [problem] = parseDirective(written[line]!).problems
    if (key === 'image' && value !== '' && !hasPrivateText) blocks.push(`![](<${value}>)`)
    else if (!isConverted || CONTENT_KEYS.has(key)) warnings.push(describeIgnoredKey(key, line))
    else if (problem) warnings.push({ line, message: `slide: ${problem}`, code: 'invalid-directive' })
    else if (!RE_HEADING.test(page)) blocks.push(lines[line]!)
  }

  for (let line = start; line <= end; line++) lines[line] = blocks[line - start] ?? ''
  return warnings
}

/**
 * Reads the front matter and the slots of a Slidev deck's pages, once private text is gone. Preserves line numbers, and
 * leaves any other article unchanged.
 * @param source the classified article
 * @param isDeclared its own front matter has a Slidev setting
 */
export function convertSlidevPages(source: ClassifiedSource, isDeclared: boolean): ClassifiedSource {
  const lines = source.text.split('\n')
  const written = source.conversion.before.split('\n')
  const converted = source.conversion.after.split('\n')
  const isCode = createCodeLineTest(source.text)
  const isMarkdown = (line: number) =>
    lines[line] === converted[line] && !source.commentLines.has(line) && !isCode(line)

  const frontmatters = findFrontmatters(written, isMarkdown)
  const namesLayout = ({ start, end }: Frontmatter) =>
    written.slice(start, end).some(line => line.startsWith('layout:'))
  const isConverted = ({ start }: Frontmatter) => lines[start] !== written[start]
  if (!isDeclared && !frontmatters.some(namesLayout) && !frontmatters.some(isConverted)) return source

  const separators = written.flatMap((text, line) => (RE_SEPARATOR.test(text) && isMarkdown(line) ? [line] : []))
  const warnings = frontmatters.flatMap(frontmatter => {
    const pageEnd = separators.find(line => line > frontmatter.end) ?? lines.length
    return rewriteFrontmatter(frontmatter, lines, written, pageEnd)
  })

  // Slots belong to a layout, which the page or the deck names.
  const ends = new Set(frontmatters.map(({ end }) => end))
  const canHaveSlots = (line: number) => isDeclared || ends.has(separators.findLast(above => above < line) ?? -1)
  const marked = lines.map((text, line) => {
    const slot = RE_SLOT.exec(text)?.[1]
    return slot && isMarkdown(line) && canHaveSlots(line) ? `${SLOT_MARKER}${slot}-->` : text
  })
  return { ...source, text: marked.join('\n'), warnings: [...source.warnings, ...warnings] }
}
