import type { Edit } from './gathered.ts'

const RE_TAG = /<(\/?)([a-z][\w-]*)((?:\s[^<>]*)?)>/gi
const RE_MARKDOWN = /\smarkdown(?=[\s=]|$)/

/**
 * HTML whose words are Markdown, as kramdown and MkDocs have it (`<div markdown="1">`), keeps the words:
 * its tags vanish.
 * @param text Markdown
 * @param codeAt the end of the code that a place lies in, if it does
 */
export function markdownInHtml(text: string, codeAt: (offset: number) => number | undefined): Edit[] {
  if (!RE_MARKDOWN.test(text))
    return []
  const open = new Map<string, boolean[]>()
  return [...text.matchAll(RE_TAG)].flatMap(({ 0: tag, 1: slash, 2: name = '', 3: attributes = '', index }): Edit[] => {
    if (attributes.endsWith('/') || codeAt(index) !== undefined)
      return []
    const opened = open.get(name) ?? []
    open.set(name, opened)
    const vanishes = slash ? opened.pop() : RE_MARKDOWN.test(attributes)
    if (!slash)
      opened.push(vanishes === true)
    return vanishes ? [{ start: index, end: index + tag.length, by: '' }] : []
  })
}
