import type { Image, Paragraph, PhrasingContent, RootContent } from 'mdast'
import { isImageBlock } from '../../model/blocks.ts'
import { createText } from '../../model/nodes.ts'
import { isParent } from '../../model/tree.ts'
import { capitalizeInline, flattenInline, sliceInline } from '../../text/prose/split-sentences.ts'
import { countWords } from '../../text/prose/terms.ts'
import { getCodeTitle } from './code-title.ts'

/** Maximum length of a derived title, in characters. */
const MAX_TITLE = 70
const RE_ENDING = /[\s.:;,。：…،؛]+$/

export function getFigureTitle(figure: RootContent): PhrasingContent[] | undefined {
  if (figure.type === 'code') return getCodeTitle(figure)
  return isImageBlock(figure) && !figure.data?.hasCaption ? getImageTitle(figure.children[0]) : undefined
}

/** Alt text that an editor or a screenshot tool wrote. */
const RE_PLACEHOLDER =
  /^(?:alt text|image description|enter image|screen ?shot \d|pasted image)|\.(?:png|jpe?g|gif|svg)$/i

/** Derives a title from alt text, unless it is a file name. */
function getImageTitle(image: Image): PhrasingContent[] | undefined {
  const phrase = image.alt?.replace(/\s+/g, ' ').trim() ?? ''
  const name = phrase.replace(RE_ENDING, '')
  const isName = /\p{L}{2,}\s+\p{L}/u.test(name) && getWeightedLength(name) <= MAX_TITLE && !RE_PLACEHOLDER.test(name)
  return isName ? capitalizeInline([createText(name, image)]) : undefined
}

export function stripTrailingColon(bold: PhrasingContent | undefined): PhrasingContent[] {
  const children = bold && isParent(bold) ? bold.children : []
  return sliceInline(children, 0, flattenInline(children).replace(RE_ENDING, '').length)
}

/** Counts characters. CJK characters count twice. */
function getWeightedLength(phrase: string): number {
  return (
    phrase.length +
    (phrase.match(/[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}]/gu)?.length ?? 0)
  )
}

/** Returns the bold words that open a paragraph as its heading. One word, such as "Note:", names no topic. */
export function getRunInHeading({ children: [bold, after] }: Paragraph): PhrasingContent[] | undefined {
  if (bold?.type !== 'strong' || !after) return undefined
  const text = flattenInline(bold.children)
  const isHeading = /[.:：]\s*$/.test(text) || /^\s*[:：]/.test(flattenInline([after]))
  return isHeading && countWords(text) > 1 && getWeightedLength(text) <= MAX_TITLE
    ? stripTrailingColon(bold)
    : undefined
}
