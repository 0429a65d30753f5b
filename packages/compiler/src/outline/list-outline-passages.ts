import type { Image, List, ListItem, RootContent } from 'mdast'
import type { OutlinePassage } from '../model/outline-passage.ts'
import type { Slide } from '../model/slide.ts'
import type { CheckedSlide } from './check-outline.ts'
import type { CitableBlock, CitedArticle } from './cited-article.ts'
import { getPlacedBlocks, getRole } from '../layout/layouts/registry.ts'
import { detachDrawingCaptions } from '../layout/slides/captions.ts'
import { isCaptionList } from '../model/blocks.ts'
import { toPlainText } from '../model/nodes.ts'
import { sortByOrder } from '../model/slide.ts'
import { findNodes } from '../model/tree.ts'
import { resolveBlockLanguage } from '../text/code/resolve-language.ts'
import { sliceInline } from '../text/prose/split-sentences.ts'
import { foldText, getFigureUrl } from '../text/prose/words.ts'
import { parseQuiz } from '../transform/quiz/expand-quizzes.ts'
import { isClosingSlide } from './build-outline-slides.ts'
import { isDiagram } from './slide-lines.ts'
import { STANDALONE_POSITION } from './standalone-reading.ts'

type SlideContent = Pick<OutlinePassage, 'title' | 'blocks' | 'answer' | 'config'>

const RE_DIAGRAM_COMMENT = /%%.*/g
const RE_CHECKBOX = /^[☐☑] /

/** An article and its outline render the same source differently, so the source identifies a diagram. */
function getDiagramKey(source: string): string {
  return source.replace(RE_DIAGRAM_COMMENT, '').replace(/\s/g, '')
}

function getPictureKey(image: Image, { notes }: Slide): string {
  const source = notes
    .filter(note => note.type === 'code')
    .find(({ data, position }) => data?.drawn && position?.start.offset === image.position?.start.offset)
  return source ? getDiagramKey(source.value) : getFigureUrl(image)
}

function getQuizKey(question: string, choices: RootContent | undefined): string {
  return foldText(question + (choices?.type === 'list' ? toPlainText(choices) : ''))
}

/** Identifies the pictures and quizzes that the article shows itself. */
function listArticleKeys(blocks: readonly CitableBlock[]): string[] {
  return blocks.flatMap(({ node, text, depth, index }) => [
    ...findNodes(node, 'image').map(getFigureUrl),
    ...findNodes(node, 'code')
      .filter(isDiagram)
      .map(({ value }) => getDiagramKey(value)),
    ...(depth !== undefined && isQuizList(blocks[index + 1]?.node) ? [getQuizKey(text, blocks[index + 1]!.node)] : []),
  ])
}

function isQuizList(block: RootContent | undefined): block is List {
  return block?.type === 'list' && block.data?.answerKey !== undefined
}

/** A slide highlights the correct choices, which the handout has to name. */
function prependCorrectChoices(answer: RootContent[], { children, data }: List): RootContent[] {
  const text = toPlainText(answer)
  const unnamed = children.filter((item, index) => data?.answerKey?.[index] && !text.includes(toPlainText(item)))
  return [...unnamed.flatMap(item => item.children), ...answer]
}

function restoreCheckbox(item: ListItem): ListItem {
  const [head, ...rest] = item.children
  const checkbox = RE_CHECKBOX.exec(toPlainText(item))?.[0]
  if (!checkbox || head?.type !== 'paragraph') return item

  const children = sliceInline(head.children, checkbox.length, Infinity)
  return { ...item, checked: checkbox.startsWith('☑'), children: [{ ...head, children }, ...rest] }
}

/** Beside a scene or in a requested layout, a slide has a quiz's choices as a plain list, with its ticks. */
function restoreChoices(blocks: RootContent[], { title }: Slide): RootContent[] {
  return blocks.map(block => {
    if (block.type !== 'list' || block.data?.answerKey || block.data?.isCaptions) return block

    const list = { ...block, children: block.children.map(restoreCheckbox) }
    return parseQuiz(title, [list], false)?.[0] ?? block
  })
}

/** Splits a question's slide at its choices: the text below them is the answer. One in the notes is the presenter's. */
function readQuiz(slide: Slide): SlideContent | undefined {
  const isQuestion = getRole(slide) === 'question'
  const prompt = slide.body.find(block => block.type === 'paragraph' && block.data?.isPrompt)
  const placed = isQuestion ? slide.body : sortByOrder(getPlacedBlocks(slide))
  const body = restoreChoices(placed.flatMap(detachDrawingCaptions), slide).filter(block => block !== prompt)
  const choices = body.find(isQuizList)
  if (!isQuestion && !choices) return undefined

  const end = choices ? body.indexOf(choices) + 1 : body.length
  // An answer has no player, so it shows no captions.
  const answer = body.slice(end).filter(block => !isCaptionList(block))

  return {
    title: prompt?.type === 'paragraph' ? prompt.children : slide.title,
    blocks: body.slice(0, end),
    answer: choices ? prependCorrectChoices(answer, choices) : answer,
    config: { layout: 'question' },
  }
}

/** Returns a slide's content without the pictures in `shown`, or undefined if nothing is new. Adds its own. */
function takeNewPictures(slide: Slide, shown: Set<string>, hasNewCredit: boolean): RootContent[] | undefined {
  const blocks = [...sortByOrder(getPlacedBlocks(slide)), ...(slide.footnotes ?? [])].flatMap(detachDrawingCaptions)
  const listKeys = (block: RootContent) => findNodes(block, 'image').map(image => getPictureKey(image, slide))
  const isRepeated = (block?: RootContent) => {
    const keys = block ? listKeys(block) : []
    return keys.length > 0 && keys.every(key => shown.has(key))
  }

  const kept = blocks.filter((block, index) => !isRepeated(isCaptionList(block) ? blocks[index - 1] : block))
  const keys = kept.flatMap(listKeys)
  for (const key of keys) shown.add(key)
  return keys.length > 0 || hasNewCredit ? kept : undefined
}

/** Returns what a slide adds to the pictures and quizzes in `shown`, and records it there. */
function takeNewContent(slide: Slide, shown: Set<string>, hasNewCredit: boolean): SlideContent | undefined {
  const { title, config, slots } = slide
  const quiz = readQuiz(slide)

  if (config.scene !== undefined && slots.some(({ markup }) => markup)) {
    const { scene, input, layout, props } = config
    return { title, blocks: slide.body, answer: [], ...quiz, config: { scene, input, layout, props } }
  }
  if (quiz) {
    const key = getQuizKey(toPlainText(quiz.title), quiz.blocks.at(-1))
    if (shown.has(key) && !hasNewCredit) return undefined
    shown.add(key)
    return quiz
  }

  const blocks = takeNewPictures(slide, shown, hasNewCredit)
  return blocks && { title, blocks, answer: [], config: {} }
}

function isCreditShown(credit: string, passages: OutlinePassage[], { blocks }: CitedArticle): boolean {
  const texts = [
    ...blocks.flatMap(({ text, credits = [] }) => [text, ...credits]),
    ...passages.flatMap(({ config }) => config.credit ?? []),
  ]
  return texts.some(text => foldText(text).includes(foldText(credit)))
}

/** Returns the last block of the first run of consecutive ones. A footnote's lines are elsewhere. */
function findFirstPassageEnd(passage: readonly CitableBlock[]): CitableBlock | undefined {
  const run = passage.filter(({ index }, position) => index === passage[0]!.index + position)
  return run.findLast(({ node }) => node.data?.footnote === undefined) ?? run.at(-1)
}

/**
 * Lists the slides whose pictures, quizzes or credits the article lacks. Each follows its first cited passage, or else
 * the previous slide's. It reads only what the final slides show, so it has no hidden slide and no note.
 */
export function listOutlinePassages(
  slides: readonly Slide[],
  checked: readonly CheckedSlide[],
  cited: CitedArticle,
): OutlinePassage[] {
  const shown = new Set(listArticleKeys(cited.blocks))
  const passages: OutlinePassage[] = []
  let anchor = cited.blocks[0]

  for (const [index, slide] of slides.entries()) {
    const { passage, repeatsPrivateText } = checked[index]!
    anchor = findFirstPassageEnd(passage) ?? anchor
    if (!anchor || repeatsPrivateText) continue

    const { credit } = slide.config
    const hasNewCredit = credit !== undefined && !isCreditShown(credit, passages, cited)
    const isCover = getRole(slide) === 'cover'
    if (isCover && !hasNewCredit) continue

    // The article's copy of the cover's picture may be far from this credit.
    const content = takeNewContent(slide, isCover ? new Set() : shown, hasNewCredit)
    const after = { sectionId: anchor.sectionId, line: anchor.last }
    const alias = slide.formerAlias ?? slide.alias
    if (content) passages.push({ ...content, config: { ...content.config, credit }, alias, after })
  }
  return passages
}

/** Lists all that the slides show, for a reading view without the article. The page has its own title and ending. */
export function listStandalonePassages(slides: readonly Slide[], checked: readonly CheckedSlide[]): OutlinePassage[] {
  return slides.flatMap((slide, index) => {
    const { credit, task } = slide.config
    const content = takeNewContent(slide, new Set(), true)!
    const blocks = content.blocks.concat(slide.footerLink ?? [])
    const isBare = (getRole(slide) === 'cover' || isClosingSlide(slide)) && blocks.length === 0 && !credit
    if (isBare || checked[index]!.repeatsPrivateText) return []

    const config = { ...content.config, credit, task }
    return { ...content, blocks, config, alias: slide.formerAlias ?? slide.alias, after: STANDALONE_POSITION }
  })
}

export function listOutlineCodeLanguages(passages: readonly OutlinePassage[] = []): string[] {
  const blocks = passages.flatMap(({ blocks, answer }) => [...blocks, ...answer])
  return findNodes(blocks, 'code').map(resolveBlockLanguage)
}

export function listOutlineImages(passages: readonly OutlinePassage[]): Image[] {
  return passages.flatMap(({ blocks, answer }) => [...blocks, ...answer]).flatMap(block => findNodes(block, 'image'))
}
