/** Front matter is plain text, except for the little Markdown that is read here. */
import type { PhrasingContent } from 'mdast'
import { createText } from '../../model/nodes.ts'

/** Doesn't match `**kwargs` or `2**3**4`. */
const RE_BOLD = /(?<![\w*])\*\*([^\s*](?:[^*]*[^\s*])?)\*\*(?![\w*])/g
/** Doesn't match a backtick that stands for an apostrophe or a quotation mark. */
const RE_CODE = /(?<![\p{L}\p{N}`])`([^\s`](?:[^`]*[^\s`])?)`(?!`)/gu
const RE_IMAGE = /!\[[^[\]]*\]\([^()]*\)/g
const RE_LINK = /\[([^[\]]*)\]\([^()]*\)/g

/** Removes the markers of bold text and code. */
export function removeMarkup(text: string | undefined): string | undefined {
  return text?.replace(RE_BOLD, '$1').replace(RE_CODE, '$1')
}

function parseCode(text: string): PhrasingContent[] {
  return text.split(RE_CODE).flatMap((part, i): PhrasingContent[] => {
    if (part === '') return []
    return [i % 2 === 0 ? createText(part) : { type: 'inlineCode', value: part }]
  })
}

/** Returns a title with the bold text and code of `marked`, unless that is another title. */
export function formatTitle(title: string, marked: string | undefined): PhrasingContent[] | undefined {
  if (marked === undefined || removeMarkup(marked) !== title) return undefined
  return marked
    .split(RE_BOLD)
    .flatMap((part, i) => (i % 2 === 0 ? parseCode(part) : [{ type: 'strong', children: parseCode(part) }]))
}

/** Marp's footers are Markdown. */
export function parseFooter(text: string | undefined): string | undefined {
  return text?.replace(RE_IMAGE, '').replace(RE_LINK, '$1').replace(RE_BOLD, '$1').trim()
}
