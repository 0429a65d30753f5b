import { defaultSchema } from 'hast-util-sanitize'

/** Elements that have a Markdown equivalent, or whose text is shown. */
export const ALLOWED_ELEMENTS = new Set([
  ...(defaultSchema.tagNames ?? []),
  'abbr',
  'address',
  'article',
  'aside',
  'bdi',
  'bdo',
  'button',
  'caption',
  'center',
  'cite',
  'col',
  'colgroup',
  'dfn',
  'figcaption',
  'figure',
  'font',
  'footer',
  'form',
  'header',
  'hgroup',
  'label',
  'legend',
  'main',
  'mark',
  'nav',
  'option',
  'rb',
  'small',
  'time',
  'u',
  'wbr',
])

export const DROPPED_WITH_CONTENT =
  'script|style|template|svg|math|iframe|object|noscript|title|head|select|video|audio|canvas|xmp|plaintext'

export const DROPPED_ELEMENTS = new Set([
  ...DROPPED_WITH_CONTENT.split('|'),
  'embed',
  'base',
  'link',
  'meta',
  'html',
  'body',
  'input',
  'source',
  'track',
  'param',
  'noembed',
  'noframes',
  'frame',
  'frameset',
  'applet',
])

/** Whether a lowercase tag name is read as HTML. Any other tag becomes text. */
export function isElementName(name: string): boolean {
  return ALLOWED_ELEMENTS.has(name) || DROPPED_ELEMENTS.has(name) || name === 'textarea'
}
