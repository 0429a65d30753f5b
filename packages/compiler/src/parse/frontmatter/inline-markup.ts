/** Front matter is plain text, except for the little Markdown that is read here. */
import type { PhrasingContent } from 'mdast'
import { createText } from '../../model/nodes.ts'

/** Doesn't match `**kwargs` or `2**3**4`. */
const RE_BOLD = /(?<![\w*])\*\*([^\s*](?:[^*]*[^\s*])?)\*\*(?![\w*])/g
const RE_IMAGE = /!\[[^[\]]*\]\([^()]*\)/g
const RE_LINK = /\[([^[\]]*)\]\([^()]*\)/g

export function parseTitle(text: string | undefined): { title?: string; markedTitle?: string } {
  const title = text?.replace(RE_BOLD, '$1')
  return title === text ? { title } : { title, markedTitle: text }
}

/** Returns a title with the bold parts of `marked`, unless that is another title. */
export function emphasizeTitle(title: string, marked: string | undefined): PhrasingContent[] | undefined {
  if (marked === undefined || parseTitle(marked).title !== title) return undefined
  return marked.split(RE_BOLD).flatMap((part, i): PhrasingContent[] => {
    if (part === '') return []
    return [i % 2 === 0 ? createText(part) : { type: 'strong', children: [createText(part)] }]
  })
}

/** Marp's footers are Markdown. */
export function parseFooter(text: string | undefined): string | undefined {
  return text?.replace(RE_IMAGE, '').replace(RE_LINK, '$1').replace(RE_BOLD, '$1').trim()
}
