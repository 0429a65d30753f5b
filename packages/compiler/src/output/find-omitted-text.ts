/** Finds the text that is on no slide. Slides split and regroup blocks, so it compares runs of words. */
import type { Nodes, RootContent } from 'mdast'
import type { Article } from '../model/article.ts'
import type { Deck, OmittedPassage } from '../model/deck.ts'
import type { Section } from '../model/section.ts'
import type { Slide } from '../model/slide.ts'
import { locateLine } from '../model/article.ts'
import { isImageBlock, isNavigation, isNotesOnly } from '../model/blocks.ts'
import { countLineBreaks } from '../model/count-line-breaks.ts'
import { getEndLine, getStartLine, toPlainText } from '../model/nodes.ts'
import { getSlideBlocks } from '../model/slide.ts'
import { removeCalloutMarkers } from '../text/code/callout-markers.ts'
import { flattenInline, sliceInline, splitSentences } from '../text/prose/split-sentences.ts'
import { getLeafText, listLeaves, splitWords } from '../text/prose/words.ts'

/** Shorter runs also occur in unrelated sentences. */
const RUN_LENGTH = 3

/** A sentence, a table row or a line of code. */
interface TextUnit {
  text: string
  /** Its line in the article. */
  line: number
}

/**
 * Lists the blocks with text that is on no slide. Headings, alt text, footnotes and skipped blocks don't count, and the
 * share is that of the words outside code.
 * @param sections the sections, with only their public blocks
 */
export function findOmittedText(
  sections: Pick<Section, 'title' | 'blocks'>[],
  slides: Slide[],
  { article, language }: { article: Article; language: string },
): Pick<Deck, 'omitted' | 'textShare'> {
  const shownRuns = collectRuns(listShownTexts(slides))
  const omitted: OmittedPassage[] = []
  let allWords = 0
  let omittedWords = 0

  for (const { title, blocks } of sections) {
    for (const block of blocks.filter(isForSlides)) {
      const leaves = listTextLeaves(block)
      const leafWords = leaves.map(leaf => splitLowerCase(getText(leaf)))
      // Splitting sentences is slow, and most blocks are shown whole.
      const units = leaves
        .filter((_, index) => markShownWords(leafWords[index]!, shownRuns).includes(false))
        .flatMap(leaf => listOmittedUnits(leaf, shownRuns, article, language))
      const text = units.map(unit => unit.text).join(' ')
      const words = splitWords(text).length
      const blockWords = leafWords.reduce((count, { length }) => count + length, 0)

      if (block.type !== 'code') {
        allWords += blockWords
        omittedWords += words
      }
      if (!units[0]) continue

      const location = locateLine(article, units[0].line)
      omitted.push({ ...location, section: toPlainText(title), text, isPartial: words < blockWords })
    }
  }

  return { omitted, textShare: allWords > 0 ? Math.max(0, 1 - omittedWords / allWords) : 1 }
}

/** Callouts show their markers as badges. */
function getText(leaf: Nodes): string {
  return getLeafText(leaf.type === 'code' ? { ...leaf, value: removeCalloutMarkers(leaf.value) } : leaf)
}

function isForSlides(block: RootContent): boolean {
  return block.type !== 'heading' && !isNotesOnly(block) && !isNavigation(block) && !block.data?.missing
}

/** A diagram's source is shown as an image. */
function listTextLeaves(block: RootContent): Nodes[] {
  return listLeaves(block).filter(leaf =>
    leaf.type === 'code' ? !leaf.data?.drawn : !isImageBlock(leaf as RootContent) && !leaf.data?.missing,
  )
}

/** A label or an item's name can become a title, and other text a subtitle, a byline or a scene's captions. */
function listShownTexts(slides: Slide[]): string[] {
  const blocks = slides.flatMap(slide => [...getSlideBlocks(slide), ...(slide.footnotes ?? [])])
  // A part's counter is the last node of its title.
  const titles = slides.flatMap(({ title, section }) => [
    toPlainText(title),
    toPlainText(title.slice(0, -1)),
    ...section,
  ])
  const props = slides.flatMap(({ props }) => [props.subtitle, props.authors, props.captions].flat())
  const lines = blocks.flatMap(listLeaves).flatMap(listShownLines)
  return [...lines, ...titles, ...props.filter(value => typeof value === 'string')]
}

/** A slide can add a line to a paragraph, such as a link's URL, so the text above that counts by itself too. */
function listShownLines(leaf: Nodes): string[] {
  const lines = getText(leaf).split('\n')
  if (leaf.type !== 'paragraph') return lines

  const lastBreak = leaf.children.findLastIndex(({ type }) => type === 'break')
  return lastBreak < 0 ? lines : [...lines, toPlainText(leaf.children.slice(0, lastBreak))]
}

function splitLowerCase(text: string): string[] {
  return splitWords(text.toLowerCase())
}

/** A trie of runs of words. */
interface Runs {
  isComplete?: boolean
  next?: Map<string, Runs>
}

function addRun(runs: Runs, words: string[]): void {
  let node = runs
  for (const word of words) {
    node.next ??= new Map()
    if (!node.next.has(word)) node.next.set(word, {})
    node = node.next.get(word)!
  }
  node.isComplete = true
}

/** A text with fewer words than a run, such as an item's name, is one run. */
function collectRuns(texts: string[]): Runs {
  const runs: Runs = {}

  for (const words of [...new Set(texts)].map(splitLowerCase)) {
    const count = Math.max(1, words.length - RUN_LENGTH + 1)
    for (let start = 0; start < count; start++) addRun(runs, words.slice(start, start + RUN_LENGTH))
  }

  return runs
}

/** Returns, for each word, whether it is in a run that a slide shows. */
function markShownWords(words: string[], shownRuns: Runs): boolean[] {
  const isShown = words.map(() => false)

  for (const start of words.keys()) {
    let node: Runs | undefined = shownRuns
    for (let end = start; node && end < words.length; end++) {
      node = node.next?.get(words[end]!)
      if (node?.isComplete) isShown.fill(true, start, end + 1)
    }
  }

  return isShown
}

function listOmittedUnits(leaf: Nodes, shownRuns: Runs, article: Article, language: string): TextUnit[] {
  const units = splitIntoUnits(leaf, article, language)
  const words = units.map(({ text }) => splitLowerCase(text))
  const isShown = markShownWords(words.flat(), shownRuns)

  let end = 0
  return units.filter((_, index) => {
    const start = end
    end += words[index]!.length
    return isShown.slice(start, end).includes(false)
  })
}

function splitIntoUnits(leaf: Nodes, article: Article, language: string): TextUnit[] {
  const first = getStartLine(leaf, article)
  // All of an included block is on the line of its include.
  const getLine = (offset: number) => Math.min(first + offset, getEndLine(leaf, article))

  if (leaf.type === 'code')
    return removeCalloutMarkers(leaf.value)
      .split('\n')
      .map((text, index) => ({ text: text.trim(), line: getLine(index + 1) }))
  if (leaf.type !== 'paragraph') return [{ text: getText(leaf), line: first }]

  const { children } = leaf
  let previousStart = 0
  let lineBreaks = leaf.data?.lineOffset ?? 0
  return splitSentences(flattenInline(children), language).map(({ start, end }) => {
    lineBreaks += countLineBreaks(sliceInline(children, previousStart, start))
    previousStart = start
    return { text: toPlainText(sliceInline(children, start, end)), line: getLine(lineBreaks) }
  })
}
