/** Fits a generated caption to two lines, once its language is known. */
import type { MessageDescriptor, Sentence, Translate } from './translate.ts'
import { fillLines } from '#base/lines'
import { measureText } from '#base/text-width'

const MAX_SENTENCES = 3
const MAX_LINES = 2
const MAX_LENGTH = 150
/** Sentences of this priority only fill a caption that has room. */
const FILLER_PRIORITY = 3
/** In px. The width is 3% less than a scene's, because text widths are estimates. */
const CAPTION = { width: 842, size: 24, weight: 500 }

export function fitsCaption(text: string): boolean {
  const fitsLine = (words: readonly string[]) =>
    measureText(words.join(' '), CAPTION.size, CAPTION.weight) <= CAPTION.width

  return text.length <= MAX_LENGTH && fillLines(text.split(' '), fitsLine).length <= MAX_LINES
}

/** A message starts with a capital in the catalogue, with a name, which keeps its case, or with its actor's article. */
function formatSentence(message: MessageDescriptor, translate: Translate): string {
  const text = translate(message)
  const actor = message.params?.actor

  const startsWithArticle = typeof actor === 'object' && 'key' in actor && text.startsWith(translate(actor))
  return startsWithArticle ? text.charAt(0).toUpperCase() + text.slice(1) : text
}

export function joinSentences(sentences: readonly Sentence[], translate: Translate): string {
  return sentences.map(({ versions }) => formatSentence(versions[0]!, translate)).join(' ')
}

/** Keeps the sentences that fit, leaving out the least important. */
export function fitSentences(sentences: readonly Sentence[], translate: Translate): readonly Sentence[] {
  if (sentences.length === 0) return sentences

  const lowest = Math.max(...sentences.map(({ priority }) => priority))
  const maxCount = lowest >= FILLER_PRIORITY ? MAX_SENTENCES - 1 : MAX_SENTENCES
  if (sentences.length <= maxCount && fitsCaption(joinSentences(sentences, translate))) return sentences

  // A sentence with shorter versions quotes a cause, so it goes last, and is shortened rather than left out.
  const candidates = sentences.filter(({ priority }) => priority === lowest)
  const spare = candidates.findLast(({ versions }) => versions.length === 1) ?? candidates.at(-1)!
  const others = sentences.filter(sentence => sentence !== spare)

  const isShortened = others.length === 0 && spare.versions.length > 1
  return fitSentences(isShortened ? [{ ...spare, versions: spare.versions.slice(1) }] : others, translate)
}
