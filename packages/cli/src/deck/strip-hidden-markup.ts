/** Empties the comments and hidden elements of a custom slide, which would otherwise be in the site's JavaScript. */
import { findHiddenElements } from '#compiler'

const RE_FENCE = /^(?:[ \t>]|[-*+] |\d+[.)] )*(?<fence>`{3,}(?!`)|~{3,}(?!~))[\s\S]+?^[ \t>]*\k<fence>/m
const RE_INLINE_CODE = /`[^`\n]+`/
const RE_RAW_ELEMENT = /<(?<raw>script|style)\b[\s\S]*?<\/\k<raw>>/i
const RE_COMMENT = /<!--[\s\S]*?-->/
const RE_NOT_MARKUP = new RegExp(
  [RE_FENCE, RE_INLINE_CODE, RE_RAW_ELEMENT, RE_COMMENT].map(({ source }) => source).join('|'),
  'gim',
)

const RE_OPENING_TAG = /^<([\w.-]+)(?![\w.-])((?:"[^"]*"|'[^']*'|[^"'<>])*)>/
const RE_ATTRIBUTE = /\s+([^\s=/]+)(?:\s*=\s*(?:"[^"]*"|'[^']*'|\S*[^\s/]))?/g
/** A hidden element can still take up space, count as a click, or open a file dialog. */
const RE_KEPT_ATTRIBUTE = /^(?:[:@#]|v-|(?:class|style|hidden|(?:data-)?visibility|width|height|type|accept)$)/i
const RE_STYLE_URL = /\burl\([^)]*\)/g
const RE_COMPONENT_NAME = /^[A-Z][a-z]|-/

/** With these, the slide's code can show an element. */
const RE_BINDING = /\s(?::(?:hidden|class|style|visibility)|v-bind\S*)=/
/** So can a UnoCSS variant, such as `group-hover:block`. */
const RE_VARIANT = /[\s"'][\w:-]+:!?(?:block|inline|flex|grid|table|contents|visible)\b/
/** With these, code can use the element's content, such as an SVG's symbols, or an SVG animation can show it. */
const RE_HANDLE = /<[^<>]*\s:?(?:id|ref)=|\sattributeName=["'](?:visibility|display)/
const RE_STYLE = /\sstyle=(?:"[^"]*"|'[^']*')/

/** The comment that ends a slide stays, because it is the speaker note. An empty one keeps the Markdown's structure. */
function emptyComments(slide: string): string {
  const end = slide.trimEnd().length
  return slide.replace(RE_NOT_MARKUP, (token, _fence, _raw, offset: number) =>
    token.startsWith('<!--') && offset + token.length < end ? '<!-- -->' : token,
  )
}

function stripAttributes(attributes: string): string {
  return attributes.replace(RE_ATTRIBUTE, (attribute, name: string) =>
    RE_KEPT_ATTRIBUTE.test(name) ? attribute.replace(RE_STYLE_URL, 'none') : '',
  )
}

/** Returns undefined if something can show the element. */
function emptyElement(element: string): string | undefined {
  const [, name = '', attributes = ''] = RE_OPENING_TAG.exec(element) ?? []
  const hasVariant = RE_VARIANT.test(attributes.replace(RE_STYLE, ''))
  if (!name || hasVariant || RE_BINDING.test(attributes) || RE_HANDLE.test(element)) return undefined

  // A component may need its props.
  const kept = RE_COMPONENT_NAME.test(name) ? attributes : stripAttributes(attributes)
  const closingTag = new RegExp(`</${RegExp.escape(name)}\\s*>$`, 'i').exec(element)?.[0] ?? ''
  return `<${name}${kept}>${closingTag}`
}

/** Takes one slide. */
export function stripHiddenMarkup(source: string): string {
  const slide = emptyComments(source)
  const markup = slide.replace(RE_NOT_MARKUP, token => token.replace(/[^\n]/g, '_'))
  let result = ''
  let copied = 0

  for (const { start, end } of findHiddenElements(markup).toSorted((a, b) => a.start - b.start)) {
    const emptied = start < copied ? undefined : emptyElement(slide.slice(start, end))
    if (emptied === undefined) continue

    result += slide.slice(copied, start) + emptied
    copied = end
  }
  return result + slide.slice(copied)
}
