/** A comment or CDATA section, or a tag. Each matches without its end too, so that the search stays linear. */
const RE_MARKUP =
  /<!--.*?(?:-->|$)|<!\[CDATA\[.*?(?:\]\]>|$)|<(\/?)([\w:.-]+)(?![\w:.-])(?:"[^"]*"|'[^']*'|[^"'<>])*>?/gs
const RE_END_TAG = /^<\/[\w:.-]+\s*>$/
const RE_DOCTYPE = /<!doctype(?=\s+svg)/i
const RE_LINE_TEXT = /.+/g

/**
 * Repairs the slips of a hand-written drawing that leave no doubt about its content: a `<` in an attribute, an end tag
 * that closes nothing, and a lowercase doctype. It keeps the line numbers.
 */
export function repairMarkup(source: string): string {
  const openCounts = new Map<string, number>()

  function repairTag(markup: string, slash?: string, name?: string): string {
    if (name === undefined) return markup

    const count = openCounts.get(name) ?? 0
    if (count === 0 && RE_END_TAG.test(markup)) return markup.replace(RE_LINE_TEXT, '')
    if (!markup.endsWith('/>')) openCounts.set(name, slash ? count - 1 : count + 1)
    return `<${markup.slice(1).replaceAll('<', '&lt;')}`
  }

  return source.replace(RE_DOCTYPE, '<!DOCTYPE').replace(RE_MARKUP, repairTag)
}
