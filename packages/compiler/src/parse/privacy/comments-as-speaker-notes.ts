/** In a Slidev or Marp deck, a comment is a speaker note. Anywhere else it is hidden, so detection is strict. */
import type { DeckTool } from '../../model/article-meta.ts'
import type { Span } from '../scanner/spans.ts'
import { SENTINEL_RANGE } from '../../model/sentinel-characters.ts'
import { applyEdits } from '../../text/apply-edits.ts'
import { scanSource } from '../scanner/scan-source.ts'
import { matchesAt, readSpan } from '../scanner/spans.ts'

/** Slidev's per-slide frontmatter, as dialects/slidev.ts has rewritten it. */
const RE_SLIDE_FRONTMATTER = /^<!-- slide: break -->\n<!-- slide: \w+[ \t]*:/m
const RE_SEPARATOR = /^(?:-{3,}[ \t]*$|<!-- slide: break -->)/m
/** Only white space is left before the next separator, or the end of the file. */
const RE_SLIDE_END = /\s*(?:$|(?<=\n)(?:-{3,}[ \t]*(?:\n|$)|<!-- slide: break -->))/y

/** How the comments start that are empty, or meant for a tool. */
const TOOL_COMMENTS = [
  '-+>',
  // Podium
  '(?:slide|note|answer|@include):',
  `[${SENTINEL_RANGE}]`,
  // reveal.js
  String.raw`\.(?:slide|element):`,
  // Marp
  String.raw`fit\s*-->`,
  // Formatters and linters
  'prettier-ignore',
  'markdownlint-',
  'lint (?:disable|enable|ignore)',
]
const RE_TOOL_COMMENT = new RegExp(String.raw`^<!--\s*(?:${TOOL_COMMENTS.join('|')})`)

const MARP_DIRECTIVES = `author background(?:Color|Image|Position|Repeat|Size) class color description footer header
  headingDivider image keywords lang marp math paginate size style theme title transition url`.split(/\s+/)
const RE_MARP_DIRECTIVE = new RegExp(`^(?:<!--)?[ \\t]*_?(?:${MARP_DIRECTIVES.join('|')})[ \\t]*:`, 'm')

/**
 * Rewrites a deck's comments to `<!-- note: … -->`, preserving line numbers. In Marp that is every comment except
 * directives. In Slidev it is the one that ends a slide.
 * @param text Markdown
 * @param declared the tool that the frontmatter suggests
 */
export function markDeckComments(text: string, declared: DeckTool | undefined): string {
  if (!text.includes('<!--')) return text
  // Spares most articles the scan.
  if (!declared && !RE_SLIDE_FRONTMATTER.test(text)) return text

  const { comments, withoutCode } = scanSource(text)
  if (!isDeck(withoutCode, declared)) return text

  const notes = comments.html.filter(comment => isSpeakerNote(text, comment, declared))
  const edits = notes.map(({ start }) => ({ start, end: start + '<!--'.length, replacement: '<!-- note:' }))
  return applyEdits(text, edits)
}

function isDeck(withoutCode: string, declared: DeckTool | undefined): boolean {
  if (declared === 'marp') return true
  // An article can use Slidev's settings without being a deck.
  if (declared) return RE_SEPARATOR.test(withoutCode)
  return RE_SLIDE_FRONTMATTER.test(withoutCode)
}

function isSpeakerNote(text: string, comment: Span, declared: DeckTool | undefined): boolean {
  const source = readSpan(text, comment)
  if (RE_TOOL_COMMENT.test(source) || RE_MARP_DIRECTIVE.test(source)) return false
  return declared === 'marp' || matchesAt(RE_SLIDE_END, text, comment.end)
}
