/**
 * The checksums at the end of a committed deck. They are YAML comments in a hidden slide, so even without Podium's
 * preparser, Slidev neither shows them nor takes them for the last slide's note.
 *
 * Each line is `# ENTRY:CHECK`. Users store this format, so every later version must read it.
 */
import { createHash } from 'node:crypto'

/** The headmatter of a deck that ends with checksums. Without it, their loss would pass for an earlier release. */
export const NEEDS_CHECKSUMS = { checksums: true }

const HEADING = '# Podium needs these checksums of the slides and hidden lines to merge this file with the article.'
const CHECK_LENGTH = 3
/** The start of an entry, which stays the same when its slide is reworded. */
const KEY_LENGTH = 10

const RE_NEEDS_CHECKSUMS = /^checksums: true\b/m
const RE_ENTRY = /# ([\w+/]{6}:[\w+/]{6,}(?::[\w+/]{6})?):[\w+/]{3}/
const LINE_END = String.raw`[ \t]*\n`
/** Stricter than `RE_ENTRY`, which also matches a slide's own `# system:controller:job`. */
const RE_FIRST_ENTRY = /# (?:hidden|[\w+/]{6}:(?:[\w+/]{9})+):[\w+/]{6}:[\w+/]{3}/
/** A comment, a Git conflict marker, or empty lines before more checksums, as `slidev format` writes. */
const INNER_LINE = String.raw`(?:[#<=>|].*\n|(?:${LINE_END})+(?=${HEADING}|# [\w+/]{6}:))`
/** Also matches what is left of a damaged block. */
const RE_BLOCK = new RegExp(
  `^(?:---${LINE_END})?(?:hide: true${LINE_END}${INNER_LINE}*?)?` +
    `(?:${HEADING}|${RE_FIRST_ENTRY.source})${LINE_END}${INNER_LINE}*(?:---${LINE_END})?(?:\\n+(?=---))?`,
  'gm',
)
const RE_END_OR_SEPARATOR = /^(?:\s*$|(?:[ \t]*\n)*---)/
const RE_FIRST_KEY = /^[\w-]+:\s/

/** An editor or Git may add a BOM or change the line endings, which isn't an edit. */
export function normalizeDeck(deck: string): string {
  return deck.replace(/^\uFEFF/, '').replaceAll('\r\n', '\n')
}

function endWithNewline(deck: string): string {
  return deck.endsWith('\n') ? deck : `${deck}\n`
}

/** Not base64url, because three dashes would end the front matter. */
export function hashValue(value: string): string {
  return createHash('sha256').update(value).digest('base64').slice(0, 6)
}

/** A check covers its entry and the key of the next one. That reveals a lost line, yet lets Git merge line by line. */
function formatBlock(entries: string[]): string[] {
  const lines = entries.map((entry, index) => {
    const nextKey = entries[(index + 1) % entries.length]!.slice(0, KEY_LENGTH)
    return `# ${entry}:${hashValue(entry + nextKey).slice(0, CHECK_LENGTH)}`
  })
  return ['---', 'hide: true', HEADING, ...lines, '---']
}

export function addChecksumBlock(deck: string, entries: string[]): string {
  return `${deck.trimEnd()}\n\n${formatBlock(entries).join('\n')}\n`
}

interface ChecksumBlock {
  /** Undefined if the block is missing or damaged. */
  entries?: string[]
  /** The 1-based line of the damage. Undefined if the block is missing. */
  line?: number
}

/** Returns undefined for a deck that never had a block. */
export function readChecksumBlock(text: string): ChecksumBlock | undefined {
  const deck = endWithNewline(normalizeDeck(text))
  const getLine = ({ index }: RegExpExecArray) => deck.slice(0, index).split('\n').length

  const [block, second] = deck.matchAll(RE_BLOCK)
  if (!block) return RE_NEEDS_CHECKSUMS.test(deck.split('\n---', 1)[0]!) ? {} : undefined
  if (second) return { line: getLine(second) }

  const lines = block[0].trimEnd().split(/[ \t]*\n/)
  const entries = lines.flatMap(line => RE_ENTRY.exec(line)?.[1] ?? [])
  if (entries.length === 0) return { line: getLine(block) }

  const filled = [...lines.keys()].filter(index => lines[index] !== '')
  const damage = formatBlock(entries).findIndex((line, index) => line !== lines[filled[index]!])
  return damage < 0 ? { entries } : { line: getLine(block) + (filled[damage] ?? lines.length - 1) }
}

/** Text below the block is a new slide, even without a separator. Otherwise it would follow the last slide's note. */
function getSeparator(below: string): string {
  if (RE_END_OR_SEPARATOR.test(below)) return ''
  return RE_FIRST_KEY.test(below) ? '---\n' : '---\n\n'
}

/** Returns a normalized deck without the block. With `keepsLineNumbers`, empty lines take its place. */
export function removeChecksumBlock(text: string, { keepsLineNumbers = false } = {}): string {
  const deck = endWithNewline(normalizeDeck(text))

  return deck.replace(RE_BLOCK, (block, offset: number) => {
    const separator = getSeparator(deck.slice(offset + block.length))
    const padding = keepsLineNumbers ? block.split('\n').length - separator.split('\n').length : 0
    return '\n'.repeat(Math.max(padding, 0)) + separator
  })
}
