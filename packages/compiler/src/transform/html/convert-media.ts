/** Videos and audio are represented as images, with their attributes as options. */
import { removeHtmlComments } from '../../model/html-comments.ts'
import { isAudioFile, isMediaUrl } from '../../model/media.ts'
import { getFileName } from '../images/alt-text.ts'

/** Without an end tag, it has no content. */
const RE_MEDIA =
  /<(?:video|audio)\b((?:"[^"]*"|'[^']*'|[^"'>])*)>(?:((?:(?!<(?:video|audio)\b)[\s\S])*?)<\/(?:video|audio)\s*>)?|<\/(?:video|audio)\s*>/gi
const RE_SOURCE = /<source\b[^<>]*>/gi

/** Returns an attribute's value, escaped for double quotes, or an empty string. */
export function getAttribute(attributes: string, name: string): string {
  const pattern = new RegExp(`\\s${name}\\s*=\\s*(?:"([^"]*)"|'([^']*)'|([^\\s"'<>]+))`, 'i')
  const [, double, single, bare] = pattern.exec(attributes) ?? []
  return (double ?? single ?? bare ?? '').replaceAll('"', '&quot;')
}

function convertElement(element: string, attributes = '', content = ''): string {
  if (element.startsWith('</')) return ''

  const inner = removeHtmlComments(content)
  const [source, ...others] = [attributes, ...(inner.match(RE_SOURCE) ?? [])]
    .map(tag => getAttribute(tag, 'src'))
    .filter(isMediaUrl)
  if (!source) return element

  // In a PDF, the label is all that is left of audio.
  const name = getFileName(source)
  const [ariaLabel, title] = ['aria-label', 'title'].map(key => getAttribute(`${attributes} ${inner}`, key))
  const label = ariaLabel || title || (isAudioFile(name) ? name : '')
  const children = `${others.length > 0 ? ` sources="${others.join('&#10;')}"` : ''}${/<track\b/i.test(inner) ? ' track' : ''}`

  // Of two attributes with one name, HTML keeps the first.
  return `<img src="${source}" alt="${label}" title=""${children} ${attributes}>`
}

/** Rewrites each `<video>` and `<audio>` as an `<img>`. One without a playable file is left in place, to be reported. */
export function convertMediaElements(html: string): string {
  return html.replace(RE_MEDIA, convertElement)
}
