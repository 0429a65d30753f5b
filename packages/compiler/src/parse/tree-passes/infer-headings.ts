import type { Heading, Paragraph, RootContent, Text } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { ReadContext } from '../context.ts'
import { slug } from 'github-slugger'
import { createText, mergeTextNodes, toPlainText, withData } from '../../model/nodes.ts'
import { countWords } from '../../text/prose/terms.ts'

const MAX_HEADING_LENGTH = 60
const RE_SENTENCE = /[.!:;,…。！：][\])"'”»]?$/u
/** A heading would lose the end of `White is {#fff}`. */
const RE_ENDS_LIKE_ID = /\{ ?#[^{}]*\}$/

/** Such a directive applies from heading to heading, so the headings decide what is private. */
const RE_HIDES_SECTION = /<!--\s*slides?\s*:(?!\s*(?:this|hide[ -](?:start|end))\b)[^>]*\b(?:hide|skip|text)\b/i
/** A longer line above a lowercase word is the start of that sentence. */
const MAX_WORDS_ABOVE_LOWERCASE = 3

type BlockTest = (block: RootContent) => boolean

function isHeadingText(line: string): boolean {
  const isShort = line.length <= MAX_HEADING_LENGTH && !line.includes('\n')
  return isShort && !RE_SENTENCE.test(line) && !RE_ENDS_LIKE_ID.test(line) && !isPlainTextFormula(line)
}

/** A single line, plain or fully bold, that is not a sentence. */
function isHeadingCandidate(block: RootContent | undefined): block is Paragraph {
  return (
    block?.type === 'paragraph' &&
    block.children.length === 1 &&
    ['text', 'strong'].includes(block.children[0]!.type) &&
    isHeadingText(toPlainText(block))
  )
}

/** `1. Where it comes from` above a paragraph parses as a list, but is meant as a heading. */
function unwrapNumberedHeading(block: RootContent, next: RootContent | undefined): RootContent {
  if (block.type !== 'list' || !block.ordered || block.children.length > 1 || next?.type !== 'paragraph') return block
  const [line, ...others] = block.children[0]!.children
  if (others.length > 0 || !isHeadingCandidate(line)) return block

  // As in a list, the number isn't part of the ID.
  return withData(line, { listNumber: block.start ?? 1, slugText: toPlainText(line) })
}

/** Puts the number of an unwrapped list item back into its text, whether or not that became a heading. */
function restoreListNumber(block: RootContent): RootContent {
  const number = block.data?.listNumber
  if (number === undefined || (block.type !== 'heading' && block.type !== 'paragraph')) return block

  return { ...block, children: mergeTextNodes([createText(`${number}. `), ...block.children]) }
}

/** Splits off a paragraph's first line if it ends early, which shows that the break is deliberate. */
function splitFirstLine(block: RootContent): RootContent[] {
  const [first, ...rest] = block.type === 'paragraph' ? block.children : []
  if (first?.type !== 'text' || !block.position) return [block]
  const [line, next = '', ...others] = first.value.split('\n') as [string, ...string[]]
  const [word] = next.split(' ')
  const fullest = Math.max(...[next, ...others].map(({ length }) => length))
  if (!isHeadingText(line) || !word || line.length + 1 + word.length > fullest) return [block]
  const { start, end } = block.position
  const [ends, begins] = [line.length, line.length + 1].map(length => start.offset! + length)
  const above = { start, end: { line: start.line, column: start.column + line.length, offset: ends } }
  const below = { start: { line: start.line + 1, column: 1, offset: begins }, end }
  const placeText = (value: string, position: Text['position']): Text => ({ type: 'text', value, position })
  return [
    { type: 'paragraph', children: [placeText(line, above)], position: above },
    {
      type: 'paragraph',
      children: [placeText([next, ...others].join('\n'), { ...below, end: first.position?.end ?? end }), ...rest],
      position: below,
    },
  ]
}

/** Maps each content block to the next, skipping directives and speaker notes. */
function mapNextBlocks(blocks: RootContent[]): Map<RootContent, RootContent | undefined> {
  const contentBlocks = blocks.filter(({ type }) => type !== 'html')
  return new Map(contentBlocks.map((block, at) => [block, contentBlocks[at + 1]]))
}

function canFollowHeading(block: RootContent | undefined): boolean {
  return block !== undefined && block.type !== 'thematicBreak' && !isHeadingCandidate(block)
}

const isBold = (block: RootContent) => isHeadingCandidate(block) && block.children[0]!.type === 'strong'

/** Drops the bold, since headings are already bold. */
function toHeading(line: Paragraph, depth: Heading['depth']): Heading {
  const { children, ...rest } = line
  const [only] = children
  return { ...rest, type: 'heading', depth, children: only?.type === 'strong' ? only.children : children }
}

/** If the title is the only heading, as in many Word files, two or more bold lines become section headings. */
function inferBoldHeadings(blocks: RootContent[], isText: BlockTest): RootContent[] {
  const next = mapNextBlocks(blocks)
  const isHeading = (block: RootContent): block is Paragraph =>
    isBold(block) && !isText(block) && canFollowHeading(next.get(block))
  const count = blocks.filter(isHeading).length
  return count < 2 ? blocks : blocks.map(block => (isHeading(block) ? toHeading(block, 2) : block))
}

/**
 * Infers headings for text without Markdown headings, from short plain or bold lines above other content. Such a line
 * at the very start is the title.
 */
export function inferHeadings(blocks: RootContent[], article: Article, context: ReadContext): RootContent[] {
  const converted = convertLines(blocks, article, () => false)
  if (converted === blocks || RE_HIDES_SECTION.test(article.text)) return converted

  const headings = converted.filter(({ type }) => type === 'heading')
  const ids = new Map(
    headings.map(heading => [heading.position?.start.offset, slug(heading.data?.slugText ?? toPlainText(heading))]),
  )
  const findId = (block: RootContent) => ids.get(block.position?.start.offset)
  const next = mapNextBlocks(blocks)

  function isText(block: RootContent): boolean {
    if (context.configuredIds.has(findId(block) ?? '')) return false

    const isLoneLeadIn = headings.length === 1 && /[?？]$/.test(toPlainText(block)) && next.get(block)?.type === 'list'
    return block.data?.divs !== undefined || isLoneLeadIn || isWrappedSentence(block)
  }

  return convertLines(blocks, article, isText).map(block =>
    block.type === 'paragraph' && findId(block) ? withData(block, { formerId: findId(block) }) : block,
  )
}

/** Whether a paragraph's first sentence goes on in its second line. */
function isWrappedSentence(block: RootContent): boolean {
  const [first] = block.type === 'paragraph' ? block.children : []
  const [line = '', next = ''] = first?.type === 'text' ? first.value.split('\n') : []
  return /^\p{Ll}/u.test(next) && countWords(line) > MAX_WORDS_ABOVE_LOWERCASE
}

/** Converts the lines that look like headings, except in the blocks that are known to be text. */
function convertLines(input: RootContent[], { meta }: Article, isText: BlockTest): RootContent[] {
  const headings = input.filter(({ type }) => type === 'heading') as Heading[]
  if (headings.length === 1 && headings[0]!.depth === 1) return inferBoldHeadings(input, isText)
  if (headings.length > 0) return input

  const below = mapNextBlocks(input)
  const blocks = input.flatMap(block =>
    isText(block) ? [block] : splitFirstLine(unwrapNumberedHeading(block, below.get(block))),
  )
  const next = mapNextBlocks(blocks)
  const contentBlocks = [...next.keys()]
  const isAboveText = (block: RootContent | undefined) => isHeadingCandidate(block) && canFollowHeading(next.get(block))

  const title =
    meta.title === undefined && isHeadingCandidate(contentBlocks[0]) && contentBlocks.length > 1
      ? contentBlocks[0]
      : undefined
  // Two consecutive lines are a section and its first subsection. More are a list or a poem.
  const isFree = (block: RootContent | undefined) => block === title || !isHeadingCandidate(block)
  const parts = new Set(
    contentBlocks.filter(
      (block, at) => !isFree(block) && isAboveText(next.get(block)) && isFree(contentBlocks[at - 1]),
    ),
  )

  const depths = new Map(
    contentBlocks.flatMap((block, at): [RootContent, Heading['depth']][] => {
      if (block === title) return [[block, 1]]
      if (parts.has(block)) return [[block, 2]]
      return isAboveText(block) ? [[block, parts.has(contentBlocks[at - 1]!) ? 3 : 2]] : []
    }),
  )
  return blocks
    .map(block => (depths.has(block) && !isText(block) ? toHeading(block as Paragraph, depths.get(block)!) : block))
    .map(restoreListNumber)
}

/** Whether a line is a formula typed without TeX: `CO₂ + H₂O → H₂CO₃`, `a = 4 + 2n`. */
function isPlainTextFormula(line: string): boolean {
  return /[=→⇌⇒]/.test(line) && !/\p{Ll}{4,}/u.test(line)
}
