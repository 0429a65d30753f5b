/** Empties the comments and hidden elements of a custom slide, which would otherwise be in the site's JavaScript. */

const RE_CODE = /^(?<fence>`{3,}(?!`)|~{3,}(?!~))[\s\S]+?^\k<fence>|`[^`\n]+`/m
const RE_RAW_ELEMENT = /<(?<raw>script|style)\b[\s\S]*?<\/\k<raw>>/i
const RE_COMMENT = /(?<comment><!--[\s\S]*?-->)/
const RE_OPENING_TAG = /<(?<name>[a-z][\w-]*)(?![\w-])(?<attributes>(?:"[^"]*"|'[^']*'|[^"'<>])*)>/i
const RE_TOKEN = new RegExp(
  [RE_CODE, RE_RAW_ELEMENT, RE_COMMENT, RE_OPENING_TAG].map(({ source }) => source).join('|'),
  'gim',
)

const RE_VALUE = /"[^"]*"|'[^']*'/g
const RE_HIDDEN_ATTRIBUTE = /\shidden(?=[\s=]|$)/
const RE_HIDDEN_STYLE = /\sstyle=["'][^"']*\bdisplay:\s*none/
/** A variant, such as `md:block`, can show the element. */
const RE_HIDDEN_CLASS = /\sclass=["'](?:[^"':]*\s)?hidden(?:\s[^"':]*)?["']/
/** With these, the slide's code can show an element. */
const RE_BINDING = /\s(?::(?:hidden|class|style)|v-bind\S*)=/
/** With these, it can use the element's content, such as an SVG's symbols. */
const RE_HANDLE = /<[^<>]*\s:?(?:id|ref)=/

function isHidden(attributes: string): boolean {
  if (RE_BINDING.test(attributes) || attributes.endsWith('/')) return false

  const hasAttribute = RE_HIDDEN_ATTRIBUTE.test(attributes.replace(RE_VALUE, ''))
  return hasAttribute || RE_HIDDEN_STYLE.test(attributes) || RE_HIDDEN_CLASS.test(attributes)
}

function findClosingTag(text: string, name: string, start: number): number | undefined {
  let depth = 1
  for (const { 1: slash, index } of text.slice(start).matchAll(new RegExp(`<(/?)${name}(?=[\\s>])`, 'gi'))) {
    depth += slash ? -1 : 1
    if (depth === 0) return start + index
  }
  return undefined
}

/** Takes one slide. The comment that ends it stays, because it is the speaker note. */
export function stripHiddenMarkup(slide: string): string {
  let result = ''
  let copied = 0

  for (const { 0: token, index, groups = {} } of slide.matchAll(RE_TOKEN)) {
    if (index < copied) continue

    const { comment, name, attributes = '' } = groups
    const end = index + token.length
    const closing = name && isHidden(attributes) ? findClosingTag(slide, name, end) : undefined

    if (comment && slide.slice(end).trim() !== '') {
      // An empty comment keeps the Markdown's structure.
      result += `${slide.slice(copied, index)}<!-- -->`
      copied = end
    } else if (closing !== undefined && !RE_HANDLE.test(slide.slice(index, closing))) {
      result += slide.slice(copied, end)
      copied = closing
    }
  }
  return result + slide.slice(copied)
}
