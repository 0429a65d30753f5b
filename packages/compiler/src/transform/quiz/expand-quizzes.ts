import type { Heading, List, ListItem, Paragraph, PhrasingContent, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { PositionedDirective } from '../../model/directive.ts'
import { slug } from 'github-slugger'
import { isLabel } from '../../model/blocks.ts'
import { repeatHeading } from '../../model/headings.ts'
import { createText, getStartLine, toPlainText, withData } from '../../model/nodes.ts'
import { createParagraph } from '../../model/slide.ts'
import { isParent } from '../../model/tree.ts'
import { markAsAnswer } from '../../parse/speaker-notes/note-nodes.ts'
import { flattenInline, sliceInline } from '../../text/prose/split-sentences.ts'
import { addDirectives, hasEndBetween } from '../directives/add-directives.ts'
import { RE_ANSWER, RE_ANSWER_OR_EXPLANATION, RE_LETTER, RE_LETTERS } from './patterns.ts'

/** A multiple-choice question. */
interface QuizQuestion {
  prompt: Paragraph
  options: List
  /** The correct answer, then its explanation. */
  answer: RootContent[]
}

/** In characters. The question becomes a slide title. */
const MAX_QUESTION_LENGTH = 200

/**
 * Turns each quiz question into a heading with a `layout question` directive, so that it gets its own slide with the
 * choices. The answer goes to the speaker notes, and readers can reveal it.
 */
export function expandQuizzes(article: Article): Article {
  const { children } = article.tree
  const groups = children.map(({ data }, at) => (data?.private ? undefined : findQuestionsAt(children, at)))
  if (groups.every(group => group === undefined)) return article
  const directives: PositionedDirective[] = []
  const speakerNotes = [...article.speakerNotes]
  const addDirective = (block: RootContent, config: PositionedDirective['config']) =>
    directives.push({ config, line: getStartLine(block, article), offset: block.position?.start.offset ?? 0 })
  /** A question's slide starts at its options, so a `slide: this` on the question moves to their line. */
  const optionLines = new Map<number, number>()
  /** The enclosing heading, and whether a quiz has occurred since. */
  let parentHeading: Heading | undefined
  let isAfterQuiz = false
  let depth = 1
  const blocks: RootContent[] = []
  for (let at = 0; at < children.length; at++) {
    const block = children[at]!
    const group = groups[at]
    if (block.type === 'heading') {
      ;[parentHeading, isAfterQuiz, depth] = [block, false, block.depth]
      blocks.push(block)
    } else if (group?.length === 3 && isSolutionHeading(children[at + 2]!, block)) {
      blocks.push(withData(block, { formerId: slug(toPlainText(block)) }))
    } else if (group) {
      for (const { prompt, options, answer } of group.questions) {
        addDirective(prompt, { layout: 'question' })
        optionLines.set(getStartLine(prompt, article), getStartLine(options, article))
        blocks.push({ ...toHeading(prompt, depth + 1), data: { isActivity: true } }, options)
        speakerNotes.push(...markAsAnswer(answer))
      }
      isAfterQuiz = true
      at += group.length - 1
    } else if (isLabel(block) && !block.data?.private && groups[at + 1]) {
      // A label above questions becomes a heading without a slide.
      depth = (parentHeading?.depth ?? 1) + 1
      addDirective(block, { slide: false })
      blocks.push(toHeading(block, depth))
    } else {
      isAfterQuiz &&= !hasEndBetween(children[at - 1], block, article)
      // Repeat the enclosing heading so that the following content isn't part of the last question.
      if (isAfterQuiz && parentHeading && block.type !== 'html') blocks.push(repeatHeading(parentHeading, block))
      isAfterQuiz &&= block.type === 'html'
      blocks.push(block)
    }
  }

  const slideDirectives = article.slideDirectives.map(directive => ({
    ...directive,
    line: optionLines.get(directive.line) ?? directive.line,
  }))
  const tree = { ...article.tree, children: blocks }
  return addDirectives({ ...article, slideDirectives, speakerNotes, tree }, directives)
}

function toHeading({ children, position }: Paragraph, depth: number): Heading {
  const [only, ...rest] = children
  const content =
    only?.type === 'strong' && rest.every(node => node.type === 'text' && node.value.trim() === '')
      ? only.children
      : children
  return { type: 'heading', depth: Math.min(6, depth) as Heading['depth'], children: content, position }
}

/**
 * Parses the questions that start at a block: a list of them, or a paragraph followed by its choices. `length` is the
 * number of blocks consumed.
 */
function findQuestionsAt(blocks: RootContent[], at: number): { questions: QuizQuestion[]; length: number } | undefined {
  const block = blocks[at]!
  if (block.type === 'list') {
    const questions = block.children.map(({ children }) => parseQuestion(children as RootContent[]))
    return questions.every(question => question !== undefined) ? { questions, length: 1 } : undefined
  }
  const end = blocks.findIndex((next, i) => i > at && (next.data?.private || (i > at + 1 && !isAnswerBlock(next))))
  const length = (end < 0 ? blocks.length : end) - at
  const choices = blocks[at + 1]
  // With several ticks and no answer below, it is more likely a checklist.
  const hasOneTick = choices?.type === 'list' && choices.children.filter(({ checked }) => checked).length === 1
  const question =
    block.type === 'paragraph' && length > (hasOneTick ? 1 : 2)
      ? parseQuestion(blocks.slice(at, at + length))
      : undefined
  return question && { questions: [question], length }
}

/**
 * Parses a slide whose title asks: text and figures, the choices, and what explains the answer.
 * @returns the slide's blocks, or undefined if they aren't a quiz with a known answer
 */
export function parseQuiz(
  title: PhrasingContent[],
  blocks: RootContent[],
  isRequested: boolean,
): RootContent[] | undefined {
  const ticked = blocks.findIndex(block => block.type === 'list' && block.children.some(({ checked }) => checked))
  const at = ticked < 0 ? blocks.findIndex(block => block.type === 'list') : ticked
  const after = blocks.slice(at + 1)
  const list = blocks[at]
  if (list?.type !== 'list') return undefined

  const prompt = createParagraph(isRequested ? [createText('?')] : title)
  const answers = after.filter(isAnswerBlock)
  const { options, answer = [] } = parseQuestion([prompt, list, ...answers]) ?? {}
  const count = options?.data?.answerKey?.filter(Boolean).length ?? 0
  // With several ticks and no answer below, it is more likely a checklist.
  if (!options || count === 0 || (count > 1 && answers.length === 0 && !isRequested)) return undefined
  const hasAnswerItem = options.children.length < list.children.length
  return [
    ...blocks.slice(0, at),
    options,
    ...(hasAnswerItem ? [...answer, ...after.filter(block => !answers.includes(block))] : after),
  ]
}

/** The heading of a `::: solution` has no answer itself, and the question belongs to its challenge. */
function isSolutionHeading(block: RootContent, prompt: RootContent): boolean {
  const isNested = (block.data?.divs?.length ?? 0) > (prompt.data?.divs?.length ?? 0)
  return isNested && block.type === 'paragraph' && block.children.slice(1).every(({ type }) => type === 'html')
}

/** Whether a block after the choices gives the answer or its explanation. */
function isAnswerBlock(block: RootContent): boolean {
  return (block.type === 'paragraph' || block.type === 'list') && RE_ANSWER_OR_EXPLANATION.test(getLeadingLabel(block))
}

/** Returns a block's leading bold or emphasized text, or its text up to the first colon. */
function getLeadingLabel(block: RootContent): string {
  if (block.type !== 'paragraph') {
    const inner = isParent(block) && block.children.find(({ type }) => type === 'paragraph' || type === 'listItem')
    return inner ? getLeadingLabel(inner) : ''
  }

  const [first] = block.children
  const isEmphasized = first?.type === 'strong' || first?.type === 'emphasis'
  return isEmphasized ? toPlainText(first) : toPlainText(block).replace(/:.*$/s, ':')
}

function getLetter(choice: ListItem): string | undefined {
  return RE_LETTER.exec(toPlainText(choice))?.[1]?.toLowerCase()
}

/** Parses a question paragraph, a list of lettered or checkbox choices, and an optional answer. */
function parseQuestion([prompt, ...rest]: RootContent[]): QuizQuestion | undefined {
  const list = rest[0]
  if (
    prompt?.type !== 'paragraph' ||
    list?.type !== 'list' ||
    !rest.slice(1).every(isAnswerBlock) ||
    toPlainText(prompt).length > MAX_QUESTION_LENGTH
  ) {
    return undefined
  }
  const first = list.children.findIndex(item => RE_ANSWER_OR_EXPLANATION.test(getLeadingLabel(item)))
  const options = first < 0 ? list.children : list.children.slice(0, first)
  const answerItems = first < 0 ? [] : list.children.slice(first)

  const isLettered = options.every((item, index) => getLetter(item) === 'abcdefgh'[index])
  const checkedOptions = options.filter(({ checked }) => checked)
  const isBoxed =
    checkedOptions.length > 0 &&
    checkedOptions.length < options.length &&
    options.every(({ checked }) => typeof checked === 'boolean')
  const getItemBlocks = (items: ListItem[]) => items.flatMap(({ children }) => children as RootContent[])
  const answerBlocks = [
    ...getItemBlocks(answerItems),
    ...rest.slice(1).flatMap(block => (block.type === 'list' ? getItemBlocks(block.children) : [block])),
  ]
  const endsWithQuestionMark = /[?？]["”»)]*$/.test(toPlainText(prompt))
  // Contracts have lettered lists too.
  if (
    options.length < 2 ||
    !(endsWithQuestionMark ? isLettered || isBoxed || answerBlocks.length > 0 : isLettered && answerBlocks.length > 0)
  )
    return undefined
  const answer = answerBlocks.length > 0 ? extractAnswer(answerBlocks, options) : getItemBlocks(checkedOptions)
  const children = options.map(item => ({ ...item, spread: false, checked: null }))
  const answerKey = isBoxed ? options.map(({ checked }) => checked === true) : matchChoices(answer, options)
  return { prompt, options: { ...list, spread: false, children, data: { ...list.data, answerKey } }, answer }
}

/** Finds the choices that an answer names: by their letters, as in "b) Because…" and "A and C", or by their text. */
function matchChoices([first]: RootContent[], options: ListItem[]): boolean[] {
  const text = toPlainText(first ?? []).toLowerCase()
  const [named = ''] = RE_LETTERS.exec(text) ?? []
  const letters: string[] = named.match(/\b[a-h]\b/g) ?? []
  const normalize = (choice: string) => choice.replace(RE_LETTER, '').replace(/[.!]$/, '').toLowerCase()

  return options.map(
    item => letters.includes(getLetter(item) ?? '') || normalize(toPlainText(item)) === normalize(text),
  )
}

/** Strips the "Answer:" label. A bare letter is expanded to the text of its choice. */
function extractAnswer([first, ...rest]: RootContent[], options: ListItem[]): RootContent[] {
  if (first?.type !== 'paragraph') return first ? [first, ...rest] : []
  const flat = flattenInline(first.children)
  const opening = RE_ANSWER.exec(getLeadingLabel(first))?.[0].trimEnd().length ?? 0
  const start = opening + /^[\s:]*/.exec(flat.slice(opening))![0].length
  const left: PhrasingContent[] = sliceInline(first.children, start, flat.length)
  const letter = /^\(?([a-h])\)?[.)]?$/i.exec(flat.slice(start).trim())?.[1]?.toLowerCase()
  const option = letter && options.find(item => getLetter(item) === letter)
  const children = option ? [createText(toPlainText(option))] : left
  return toPlainText(children) === '' ? rest : [{ ...first, children }, ...rest]
}
