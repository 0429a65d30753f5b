/** The HTML parser's output is converted recursively. */
export const MAX_HTML_DEPTH = 500

const RE_TAG = /<(\/?)([a-z][a-z\d]*)/gi
/** Elements without content, and those that the next of their kind closes. */
const RE_FLAT = /^(?:br|hr|img|wbr|col|source|input|a|p|li|dt|dd|tr|td|th|option)$/

/** Whether more than `MAX_HTML_DEPTH` elements are open at once. */
export function isNestedTooDeeply(html: string): boolean {
  const open: string[] = []
  for (const [, slash, tagName = ''] of html.matchAll(RE_TAG)) {
    const name = tagName.toLowerCase()
    const at = open.lastIndexOf(name)
    if (
      at >= 0 &&
      (slash || (RE_FLAT.test(name) && !open.includes('table', at) && !/^[uod]l$/.test(open.at(-1) ?? '')))
    )
      open.length = at
    if (!slash && open.push(name) > MAX_HTML_DEPTH) return true
  }
  return false
}
