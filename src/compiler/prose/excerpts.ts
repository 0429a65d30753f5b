import type { Paragraph, RootContent } from 'mdast'
import type { Picture } from '../blocks.ts'
import type { SlidePlan } from '../plan.ts'
import type { SlideContext } from '../slides/make-slide.ts'
import { isAside } from '../blocks.ts'
import { inOrder, isParagraph, paragraph } from '../slide.ts'
import { plainText } from '../tree.ts'
import { isShort, KEY_SENTENCE_CAP, keySentence, leadsOn, pointsAway } from './key-sentence.ts'
import { jointOf, speaksOfAnother } from './leaning.ts'
import { capitalised, flatten, sentencesOf, slice } from './sentences.ts'

declare module 'mdast' {
  interface ParagraphData {
    /** Its key sentence leads to what stands below it: no author has marked it. */
    introduces?: boolean
  }
}

/** Characters of a sentence that its author has chosen: it stands whole as long as there is room. */
const CHOSEN_CAP = 2 * KEY_SENTENCE_CAP

/** Blocks for the slide, and blocks for its notes. */
export interface Shared { shown: RootContent[], notes: RootContent[] }

/** The sentence with a colon at its end that leads to what stands below a paragraph; nothing where none does. */
function introductionIn(block: RootContent | undefined, { language }: SlideContext): Paragraph | undefined {
  if (!block || !isParagraph(block) || isMarked(block) || !/[:：]\s*$/.test(flatten(block.children)))
    return undefined
  const key = isShort(block.children) ? undefined : sentencesOf(flatten(block.children), language).at(-1)?.start
  return key === undefined ? block : { ...block, data: { ...block.data, keys: [key], introduces: true } }
}

/**
 * The words that stand beside a figure, mostly the first; the other paragraphs are for the notes.
 * @param words the paragraphs around the figure
 * @param context what slides are made with
 * @param plan the slide's
 * @param before the block right before the figure: where it introduces that, it is what stands there
 */
export function leadOf(
  words: RootContent[],
  context: SlideContext,
  plan: SlidePlan = {},
  before?: RootContent,
): Shared {
  if (plan.lead === false)
    return { shown: [], notes: words }
  const prose = words.filter(block => isParagraph(block) && !isAside(block)) as Paragraph[]
  const introduction = prose.some(isMarked) ? undefined : introductionIn(before, context)
  const first = introduction
    ? before
    : (prose.find(isMarked) ?? prose.find(block => !pointsAway(block.children)) ?? prose[0])
  // What comes after a pause was written for the slide, as marked sentences were chosen for it.
  const others = prose.filter(block => !introduction && block !== first && (isMarked(block) || block.data?.paused))
  const leading = [introduction ?? first, ...others].filter(block => block !== undefined) as Paragraph[]
  const { shown, notes } = excerpt(leading, context)
  const left = words.filter(block => block !== first && !others.includes(block as Paragraph))
  return { shown, notes: inOrder([...notes, ...left]) }
}

/** Whether the author has marked a sentence of a paragraph as the one that matters. */
function isMarked({ data }: Paragraph): boolean {
  return data?.keys !== undefined
}

/**
 * Short paragraphs stand on the slide; of longer ones the key sentence does, and the paragraph goes to the notes.
 * Where the author has marked sentences, they stand there alone.
 */
export function excerpt(paragraphs: Paragraph[], { language }: SlideContext): Shared {
  const shown: RootContent[] = []
  const notes: RootContent[] = []
  const marks = paragraphs.some(isMarked)
  for (const block of paragraphs) {
    if (marks && !isMarked(block)) {
      notes.push(block)
    }
    else if (!isMarked(block) && isShort(block.children)) {
      const pointed = withoutPointers(block, language)
      const own = pointed && shown.length === 0 ? standingAlone(pointed, language) : pointed
      if (own === undefined && paragraphs.length === 1)
        shown.push(block)
      else if (own)
        shown.push(own)
      if (own !== block && !(own === undefined && paragraphs.length === 1))
        notes.push(block)
    }
    else {
      const isChosen = isMarked(block) && !block.data?.introduces
      const words = keySentence(block.children, language, isChosen ? CHOSEN_CAP : undefined, block.data?.keys)
      const key = paragraph(words, block, true)
      if (isChosen)
        shown.push({ ...key, data: { ...key.data, keys: [0] } })
      else
        shown.push(shown.length > 0 ? key : standingAlone(key, language))
      notes.push(block)
    }
  }
  return { shown, notes }
}

/** A short paragraph without the sentences that send the reader elsewhere; nothing where it has no other. */
function withoutPointers(block: Paragraph, language: string): Paragraph | undefined {
  const flat = flatten(block.children)
  const sentences = sentencesOf(flat, language)
  const kept = sentences.filter(({ start, end }) => !pointsAway(slice(block.children, start, end)))
  const [first, last] = [kept[0], kept.at(-1)]
  if (kept.length === sentences.length)
    return block
  return first && last && paragraph(slice(block.children, first.start, last.end), block, true)
}

/**
 * What a paragraph says where the one before it can't be seen: without "Second," or "Instead,"; and where it begins
 * with "They", what follows that, if it can stand alone. Right below its heading it may speak of that.
 */
function standingAlone(block: Paragraph, language: string): Paragraph {
  const flat = flatten(block.children)
  const joint = jointOf(flat)
  const leans = block.data?.order !== 0 && speaksOfAnother(flat)
  if (joint === 0 && !leans)
    return block
  const later = leans && sentencesOf(flat, language).slice(1).find(({ start, end }) => {
    const sentence = flat.slice(start, end)
    return jointOf(sentence) === 0 && !speaksOfAnother(sentence) && !leadsOn(sentence)
  })
  const children = slice(block.children, later ? later.start : joint, flat.length)
  return !later && joint === 0 ? block : paragraph(capitalised(children), block, true)
}

/** Blocks that stand whole, not by an excerpt. */
export function whole(blocks: RootContent[]): RootContent[] {
  return blocks.filter(block => !block.data?.excerpt)
}

/** Letters of a word that tells one thing from another. */
const RE_TELLING = /[\p{L}\p{N}]{4,}/gu
/** So many of them say that a paragraph speaks of a picture. */
const ENOUGH = 2

/**
 * The paragraphs around a picture, first those that speak of it:
 * what stands right above it may end what was said of another one.
 */
export function aboutFirst(words: RootContent[], { children: [{ alt }], data }: Picture): RootContent[] {
  const own = new Set((alt ?? '').toLowerCase().match(RE_TELLING))
  const shared = words.map(
    block => new Set((plainText(block).toLowerCase().match(RE_TELLING) ?? []).filter(word => own.has(word))).size,
  )
  const best = Math.max(0, ...shared)
  // A paragraph that begins with a name in bold begins something new, as a heading does.
  const isAbove = (block: RootContent) => (block.data?.order ?? 0) < (data?.order ?? 0)
  const at = best < ENOUGH ? words.findLastIndex(block => isAbove(block) && isNamed(block)) : shared.indexOf(best)
  return at <= 0 ? words : [words[at]!, ...words.filter((_, i) => i !== at)]
}

function isNamed(block: RootContent): boolean {
  const [name, after] = isParagraph(block) ? block.children : []
  return name?.type === 'strong' && after !== undefined && /[.:]\s*$/.test(plainText(name))
}
