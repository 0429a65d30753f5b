/** Filters HTML source before it is parsed, and reports what a slide can't show. */
import { OPEN_COMMENT_PATTERN } from '../../model/html-comments.ts'
import { ALLOWED_ELEMENTS, DROPPED_ELEMENTS, DROPPED_WITH_CONTENT } from '../../text/html-elements.ts'
import { convertMediaElements, getAttribute } from './convert-media.ts'

const RE_DROPPED = new RegExp(`<(${DROPPED_WITH_CONTENT})\\b[^>]*>[\\s\\S]*?</\\1\\s*>`, 'gi')
const RE_IFRAME = /<iframe\b([^>]*)>\s*<\/iframe\s*>/gi
export const RE_NON_RENDERED = new RegExp(
  String.raw`${OPEN_COMMENT_PATTERN}|<!\[CDATA\[[\s\S]*?(?:\]\]>|$)|<\?[\s\S]*?(?:\?>|$)|<![a-z][^>]*>?`,
  'gi',
)
export const RE_TAG = /<\/?([a-z][\w.:-]*)(?![\w.:-])(?:"[^"]*"|'[^']*'|[^"'>])*>?/gi
/** An element with "caption" in its class. */
const RE_CAPTION =
  /<(div|p|span|small)\s(?:[^<>]*\s)?class\s*=\s*["'][^"'<>]*caption[^"'<>]*["'][^<>]*>([^<]*(?:<(?!\/?\1\b)[^<]*)*)(?:<\/\1\s*>|$)/gi
/** A tag without attributes. */
const RE_BARE = /^<[a-z]+>$/i
/** A PascalCase tag such as `<Link to="1">` is a component, not an HTML element. */
const RE_COMPONENT = /^[A-Z][a-z]/

/** Slides make no third-party requests, so an embedded page becomes a link. */
function convertFrameToLink(tag: string, attributes: string, report: (what: string) => void): string {
  const source = getAttribute(attributes, 'src')
  if (!/^https?:\/\/[^\s<>]+$/i.test(source)) return tag
  report('<iframe>, which becomes a link')
  return `<p><a href="${source}">${escapeTags(getAttribute(attributes, 'title') || source)}</a></p>`
}

/** Removes disallowed HTML. Unknown tags become text, as do never-closed tags that a sentence merely mentions. */
export function sanitizeHtml(html: string, closed: Set<string>, report: (what: string) => void): string {
  const filtered = convertMediaElements(html)
    .replace(RE_IFRAME, (tag, attributes: string) => convertFrameToLink(tag, attributes, report))
    .replace(RE_DROPPED, (_, name: string) => {
      report(`<${name.toLowerCase()}>`)
      return ''
    })
    .replace(RE_NON_RENDERED, all => {
      if (!all.startsWith('<!--')) report(all.slice(0, 12).replace(/\s+/g, ' '))
      return ''
    })
    .replace(RE_CAPTION, '<figcaption>$2</figcaption>')
    // Dialects rewrite image tags as Markdown, which isn't parsed inside an HTML block.
    .replace(/!\[([^[\]"<>]*)\]\(<([^<>"]*)>\)/g, '<img src="$2" alt="$1">')
    // Nor are links, although MDX and MkDocs parse them there.
    .replace(/(?<!!)\[([^[\]<>]+)\]\((https?:[^()\s"<>]+)\)/g, '<a href="$2">$1</a>')
    // Markdown tables have no caption, so it moves above the table.
    .replace(/(<table\b[^<>]*>\s*)<caption\b[^<>]*>([\s\S]*?)<\/caption\s*>/gi, '<p>$2</p>$1')
  let end = 0
  let out = ''
  for (const match of filtered.matchAll(RE_TAG)) {
    out += escapeTags(filtered.slice(end, match.index))
    end = match.index + match[0].length
    const name = match[1]!.toLowerCase()
    if (ALLOWED_ELEMENTS.has(name) && match[0].endsWith('>')) out += match[0]
    else if (name === 'textarea') out += ' '
    else if (RE_BARE.test(match[0]) && !closed.has(name)) out += escapeTags(match[0])
    else if (DROPPED_ELEMENTS.has(name) && !RE_COMPONENT.test(match[1]!)) report(`<${name}>`)
    else out += escapeTags(match[0])
  }
  return out + escapeTags(filtered.slice(end))
}

function escapeTags(text: string): string {
  return text.replace(/</g, '&lt;')
}
