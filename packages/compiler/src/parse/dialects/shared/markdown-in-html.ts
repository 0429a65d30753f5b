import type { TextEdit } from '../../../text/apply-edits.ts'
import type { TagContext } from '../dialect.ts'

const RE_TAG = /<(\/?)([a-z][\w-]*)((?:\s[^<>]*)?)>/gi
const RE_MARKDOWN = /\smarkdown(?=[\s=]|$)/

/** Removes the tags of elements that contain Markdown, such as `<div markdown="1">` in kramdown and MkDocs. */
export function unwrapMarkdownInHtml({ text, codeAt }: TagContext): TextEdit[] {
  if (!RE_MARKDOWN.test(text)) return []
  const open = new Map<string, boolean[]>()
  return [...text.matchAll(RE_TAG)].flatMap(
    ({ 0: tag, 1: slash, 2: name = '', 3: attributes = '', index }): TextEdit[] => {
      if (attributes.endsWith('/') || codeAt(index) !== undefined) return []
      const opened = open.get(name) ?? []
      open.set(name, opened)
      const isRemoved = slash ? opened.pop() : RE_MARKDOWN.test(attributes)
      if (!slash) opened.push(isRemoved === true)
      return isRemoved ? [{ start: index, end: index + tag.length, replacement: '' }] : []
    },
  )
}
