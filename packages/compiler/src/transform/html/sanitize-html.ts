/** Filters HTML source before it is parsed, and reports what a slide can't show. */
import { OPEN_COMMENT_PATTERN } from '../../model/html-comments.ts'
import { ALLOWED_ELEMENTS, DROPPED_ELEMENTS, DROPPED_WITH_CONTENT } from '../../text/html-elements.ts'
import { getFileName } from '../images/alt-text.ts'
import { convertMediaElements, getAttribute } from './convert-media.ts'

const RE_DROPPED = new RegExp(`<(${DROPPED_WITH_CONTENT})\\b[^>]*>[\\s\\S]*?</\\1\\s*>`, 'gi')
/** Also matches comments, to skip the elements in them. */
const RE_EMBEDDED = new RegExp(
  String.raw`${OPEN_COMMENT_PATTERN}|<(iframe|object|embed)(\s[^>]*)>(?:(?:(?!<\1\b)[\s\S])*?</\1\s*>)?`,
  'gi',
)
/** Such as a tracker, whose URL no reader sees. */
const RE_INVISIBLE = /\s(?:(?:width|height)=["']?[01](?:px)?(?![\w.%])|aria-hidden=["']?true)/i
const RE_REMOTE_URL = /^https?:\/\/[^\s<>]+$/i
/** A single letter is a Windows drive. */
const RE_SCHEME = /^(?!file:)[a-z][a-z\d+.-]+:/i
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

/**
 * Slides make no third-party requests, so an embedded page becomes a link. A local file isn't published, so only its name
 * stays. Returns undefined if the element has neither.
 */
function convertEmbeddedPage(name: string, attributes: string, report: (what: string) => void): string | undefined {
  const source = getAttribute(attributes, name === 'object' ? 'data' : 'src').replace(/^\/\//, 'https://')
  const title = getAttribute(attributes, 'title')
  if (RE_REMOTE_URL.test(source)) {
    report(`<${name}>, which becomes a link`)
    return `<a href="${source}">${escapeTags(title || source)}</a>`
  }
  if (source === '' || RE_SCHEME.test(source)) return undefined

  const path = source.replace(/[?#].*/s, '')
  report(`<${name}>. To publish its file, link to it instead, and add it to the front matter: downloads: [${path}]`)
  return escapeTags(title || getFileName(source))
}

function convertEmbeddedPages(html: string, report: (what: string) => void): string {
  return html.replace(RE_EMBEDDED, (element, name: string | undefined, attributes: string) => {
    if (!name || RE_INVISIBLE.test(attributes)) return element

    const content = convertEmbeddedPage(name.toLowerCase(), attributes, report)
    if (!content) return element
    // A tag on its own may be in the middle of a sentence.
    return element === html ? content : `<p>${content}</p>`
  })
}

/** Removes disallowed HTML. Unknown tags become text, as do never-closed tags that a sentence merely mentions. */
export function sanitizeHtml(html: string, closed: Set<string>, report: (what: string) => void): string {
  const filtered = convertEmbeddedPages(convertMediaElements(html), report)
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
