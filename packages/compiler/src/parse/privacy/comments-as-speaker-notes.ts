/** In a Slidev or Marp deck, a comment is a speaker note. Anywhere else it is hidden, so detection is strict. */
import type { DeckTool } from '../../model/article-meta.ts'
import type { Span } from '../scanner/spans.ts'
import { SENTINEL_RANGE } from '../../model/sentinel-characters.ts'
import { scanSource } from '../scanner/scan-source.ts'

/** Slidev's per-slide frontmatter, as dialects/slidev.ts has rewritten it. */
const RE_SLIDE_FRONTMATTER = /^<!-- slide: break -->\n<!-- slide: \w+[ \t]*:/m
const RE_SEPARATOR = /^(?:-{3,}[ \t]*$|<!-- slide: break -->)/m
const RE_SLIDE_END = /\s*(?:$|(?<=\n)(?:-{3,}[ \t]*(?:\n|$)|<!-- slide: break -->))/y

/** Comments that are empty or meant for a tool: Podium, reveal.js, Marp's `fit`, formatters and linters. */
const RE_TOOL_COMMENT = new RegExp(
  String.raw`^<!--\s*(?:-+>|(?:slide|note|answer|@include|\.slide|\.element):|[${SENTINEL_RANGE}]|` +
    String.raw`fit\s*-->|prettier-ignore|markdownlint-|lint (?:disable|enable|ignore))`,
)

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
  if (!text.includes('<!--') || (!declared && !RE_SLIDE_FRONTMATTER.test(text))) return text

  const { comments, withoutCode } = scanSource(text)
  // An article can use Slidev's settings without being a deck.
  if (declared !== 'marp' && !(declared ? RE_SEPARATOR : RE_SLIDE_FRONTMATTER).test(withoutCode)) return text

  const isNote = ({ start, end }: Span): boolean => {
    const comment = text.slice(start, end)
    if (RE_TOOL_COMMENT.test(comment) || RE_MARP_DIRECTIVE.test(comment)) return false
    RE_SLIDE_END.lastIndex = end
    return declared === 'marp' || RE_SLIDE_END.test(text)
  }
  const cuts = comments.html.filter(isNote).map(({ start }) => start + '<!--'.length)
  return [0, ...cuts].map((from, index) => text.slice(from, cuts[index])).join(' note:')
}
