/** Takes out of a section what must outlast its slide. */
import type { AuthorSection } from './draft.ts'
import { ArticleError } from '../../model/diagnostics.ts'
import { formatComment, joinBlocks } from './draft.ts'
import { formatPublicDraft } from './format-draft.ts'
import { SCRIPT_FLAG } from './frontmatter-fields.ts'
import { readContents } from './read-contents.ts'

export interface SectionLine {
  text: string
  publicText: string
  /** It is part of a drawing's block or a definition, which other slides may use. */
  isShared: boolean
}

/** Consecutive text that the public version lacks. */
type PrivatePart = (Omit<SectionLine, 'publicText'> & { followsText?: boolean })[]

const RE_TOKEN = /<!--(?:(?!<!--).)*?-->|%%.*?%%|<[^<>]*>|[\p{L}\p{N}]+|\S/gu
const RE_FOOTNOTE_REFERENCE = /\[\^[^[\]\s]+\]/g
const RE_FIRST_NOTE = /^<!--\s*note:((?:(?!-->).)*\n(?:(?!-->)[\s\S])*)-->/
const RE_NOTE_LABEL = /(?<=<!--\s{0,9})(?:note|answer|script):/g

function countEqual(a: string[], b: string[]): number {
  const index = a.findIndex((token, position) => token !== b[position])
  return index < 0 ? a.length : index
}

/** Returns a line from its first to its last private token, and whether public text is around that. */
function subtractPublicText({ text, publicText }: SectionLine): { text: string; isFirst: boolean; isLast: boolean } {
  const matches = [...text.matchAll(RE_TOKEN)]
  const tokens = matches.map(([token]) => token)
  const publicTokens = /[\p{L}\p{N}]/u.test(publicText) || text === publicText ? (publicText.match(RE_TOKEN) ?? []) : []
  const before = countEqual(tokens, publicTokens)
  const after = countEqual(tokens.slice(before).reverse(), publicTokens.slice(before).reverse())

  const start = before > 0 ? (matches[before]?.index ?? text.length) : 0
  return { text: text.slice(start, matches[tokens.length - after]?.index), isFirst: before > 0, isLast: after > 0 }
}

function listPrivateParts(lines: SectionLine[]): PrivatePart[] {
  const parts: PrivatePart[] = [[]]
  for (const line of lines) {
    const { text, isFirst, isLast } = subtractPublicText(line)
    if (isFirst) parts.push([])
    parts.at(-1)!.push({ text, isShared: line.isShared, followsText: isFirst && text !== '' })
    if (isLast) parts.push([])
  }
  return parts.filter(part => /[^\s-]/.test(joinLines(part)))
}

function joinLines(part: PrivatePart): string {
  return part
    .map(({ text }) => text)
    .join('\n')
    .trim()
}

/** Whether a text, below a slide, publishes nothing and leaves the next slide alone. */
function isSelfContained(text: string, allowsNotes: boolean): boolean {
  const sections = ['## A', text, '## B'].map(publicText => ({ publicText }))
  const outline = formatPublicDraft({
    source: 'article.md',
    fields: new Map([SCRIPT_FLAG]),
    drawings: new Map(),
    sections,
  })
  try {
    const contents = readContents(outline, () => 'Included text')
    if (contents.unclosedComments > 0) return false

    const hasNotes = contents.sections.some(({ notes, script }) => notes.length + script.length > 0)
    return contents.sections.map(({ published }) => published).join('') === '#A#B' && (allowsNotes || !hasNotes)
  } catch (error) {
    if (!(error instanceof ArticleError)) throw error
    return false
  }
}

/** A part stays as it is, unless its place was what made it private. Then it becomes a comment. */
function formatPart(part: PrivatePart, isDropped: boolean): string {
  const text = joinLines(part)
  // The compiler reads a note that starts in a line and outlasts its paragraph as an aside, with includes and footnotes.
  const isAside = !isDropped && part[0]!.followsText && text.includes('\n\n')
  const written = isAside ? text.replace(RE_FIRST_NOTE, '<aside class="notes">$1</aside>') : text
  const label = `From a ${isDropped ? 'removed' : 'rewritten'} slide`
  const candidates = isDropped ? [written, written.replace(RE_NOTE_LABEL, `${label}:`)] : [written]
  const verbatim = candidates.find(candidate => isSelfContained(candidate, !isDropped))
  if (verbatim) return verbatim

  const own = joinLines(part.filter(({ isShared }) => !isShared))
  const shared = joinLines(part.filter(({ text, isShared }) => isShared || text.trim() === ''))
  return joinBlocks([own && formatComment(label, own), shared])
}

export function extractPrivateParts(lines: SectionLine[]): Pick<AuthorSection, 'textIfReplaced' | 'textIfDropped'> {
  const parts = listPrivateParts(lines)
  // A footnote that nothing refers to would appear where it is defined.
  const references = lines.flatMap(({ publicText }) => publicText.match(RE_FOOTNOTE_REFERENCE) ?? [])
  if (references.length > 0) parts.unshift([{ text: references.join(' '), isShared: false }])

  return {
    textIfReplaced: joinBlocks(parts.map(part => formatPart(part, false))),
    textIfDropped: joinBlocks(parts.map(part => formatPart(part, true))),
  }
}
