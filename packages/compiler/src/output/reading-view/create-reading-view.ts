import type { Code, List, Paragraph, PhrasingContent, RootContent } from 'mdast'
import type { ArticleMeta } from '../../model/article-meta.ts'
import type { Article } from '../../model/article.ts'
import type { DeckEntry, SlideConfig } from '../../model/deck-config.ts'
import type { PositionedDirective } from '../../model/directive.ts'
import type { OutlinePassage } from '../../model/outline-passage.ts'
import type { Section } from '../../model/section.ts'
import type { SlideCredit } from '../../model/slide-credits.ts'
import type { PublicFilter } from '../../transform/public-content.ts'
import type { SceneScript } from '../../transform/scene-blocks/parse-scene-block.ts'
import type { ReadingFigure } from './find-pictures.ts'
import type { HtmlRenderOptions } from './render-html.ts'
import { isChoiceList } from '../../layout/layouts/question.ts'
import { getRole } from '../../layout/layouts/registry.ts'
import { splitIntoSections } from '../../layout/sections/build-structure.ts'
import { isImageBlock, isLeadIn } from '../../model/blocks.ts'
import { decodeUrl } from '../../model/decode-url.ts'
import { createText, toPlainText } from '../../model/nodes.ts'
import { countBlocksAbove, getOutlinePassageId } from '../../model/outline-passage.ts'
import { listCredits } from '../../model/slide-credits.ts'
import { createPublicFilter } from '../../transform/public-content.ts'
import { omitHereDocument, SCENE_BLOCK } from '../../transform/scene-blocks/parse-scene-block.ts'
import { getTranslation } from '../slidev/speaker-notes.ts'
import { findFigures, findOwnCaptions, hasOwnPicture } from './find-pictures.ts'
import { insertCredits, renderCredit } from './insert-credits.ts'
import { renderHtml } from './render-html.ts'

export const PICTURE_POSITION = '<!-- picture -->'
export const QUESTION_POSITION = '<!-- question -->'

const MAX_LEVEL = 6
const RE_QUESTION_MARK = /[?？؟]/

/** One section of the reading view. Fields that end in `Html` contain markup with escaped article text. */
export interface ReadingPassage {
  /** Unique on the page. */
  id: string
  /** `chapter`: a top-level heading. `name`: a heading that only groups subsections. */
  kind: 'chapter' | 'name' | 'topic'
  /** 2 to 6, one for each level that the article uses. */
  level: number
  title: string
  titleHtml: string
  /** Its heading isn't shown, because it would repeat one above. */
  isUntitled?: true
  /** The ID of the section that it continues, below an outline's slide. */
  continues?: string
  /** It shows an outline's slide, and isn't part of the article. */
  isFromOutline?: true
  /** The first sentence, if it is bold. */
  leadHtml: string
  /** Has {@link PICTURE_POSITION} if its own picture belongs inside the text, and likewise {@link QUESTION_POSITION}. */
  bodyHtml: string
  /** The captions of its illustration. */
  captions?: string[]
  figures?: ReadingFigure[]
  /** A question to think about. */
  question?: string
  /** Answers to choose from. */
  choices: string[]
  /** Whether each choice is correct, if the article has the answer. */
  answerKey?: boolean[]
  answerHtml: string
  /** Options from the deck config and from directives. */
  config: SlideConfig
}

export interface ReadingView {
  title: string
  language: string
  meta: ArticleMeta
  passages: ReadingPassage[]
  /** Word count. */
  words: number
}

/** A normalized article, and what is needed to render it. */
type ReadingInput = Pick<ReadingContext, 'article' | 'language' | 'deckConfig' | 'outlinePassages' | 'isPublicCommand'>

/** Converts all public content of an article to passages, in source order. */
export function createReadingView(
  input: ReadingInput,
  renderOptions: Omit<HtmlRenderOptions, 'resolveAnchor'>,
): ReadingView {
  const { article, language } = input
  const { title, sections, coverAnchors } = splitIntoSections(article)
  const ids = new Map([
    ...coverAnchors.map(anchor => [anchor, 'top'] as const),
    ...sections.flatMap(({ id, anchors }) => anchors.map(anchor => [anchor, id] as const)),
  ])
  const levels = [...new Set(sections.filter(({ level }) => level > 0).map(({ level }) => level))].sort()

  const context: ReadingContext = {
    ...input,
    filterBlocks: createPublicFilter(article),
    levels,
    renderOptions: {
      ...renderOptions,
      resolveAnchor: anchor => ids.get(decodeUrl(anchor)) ?? ids.get(decodeUrl(anchor).toLowerCase()),
    },
  }
  const passages = sections.flatMap((section, at) =>
    buildPassages(section, sections[at + 1]?.firstLine ?? Infinity, context),
  )
  return {
    title,
    language,
    meta: article.meta,
    passages: addCoverCredit(removeRepeatedScenes(passages), title, sections[0]?.firstLine ?? Infinity, context),
    words: toPlainText(sections.flatMap(({ blocks }) => blocks)).split(/\s+/).length,
  }
}

interface ReadingContext {
  filterBlocks: PublicFilter
  article: Article
  language: string
  deckConfig?: DeckEntry
  levels: number[]
  outlinePassages: readonly OutlinePassage[]
  isPublicCommand?: (command: string) => boolean
  renderOptions: HtmlRenderOptions
}

/** Returns the credits from a line up to `end`, or else the deck config's. */
function findCredits(
  { id, firstLine }: Pick<Section, 'id' | 'firstLine'>,
  end: number,
  { article, deckConfig }: ReadingContext,
): SlideCredit[] {
  const credits = listCredits(article).filter(({ line }) => line >= firstLine && line < end)
  const text = deckConfig?.slides?.[id]?.credit
  return credits.length === 0 && text ? [{ text, line: firstLine, offset: Infinity }] : credits
}

/** Puts the cover's credit in the introduction, which it adds if necessary. `end` is the first section's line. */
function addCoverCredit(
  passages: ReadingPassage[],
  title: string,
  end: number,
  context: ReadingContext,
): ReadingPassage[] {
  const credits = findCredits({ id: 'cover', firstLine: 0 }, end, context)
  if (credits.length === 0) return passages

  const heading = { id: 'cover~credit', level: 0, title: [createText(title)], hasChildren: false }
  const [first, ...rest] =
    passages[0]?.title === title ? passages : [buildPassage(heading, [], [], context), ...passages]
  const creditHtml = credits.map(({ text }) => renderCredit(text)).join('')
  const bodyHtml = first!.leadHtml ? first!.bodyHtml + creditHtml : creditHtml + first!.bodyHtml
  return [{ ...first!, bodyHtml }, ...rest]
}

/** Returns the section's passage, and a second one for content after `slide: end`. */
function buildPassages(section: Section, end: number, context: ReadingContext): ReadingPassage[] {
  const directives = context.article.directives.filter(
    ({ line }) => line >= (section.level === 0 ? 0 : section.firstLine) && line < end,
  )
  const content = context.filterBlocks(section.blocks)
  // A private section's heading is removed too.
  if (content.length === 0 && section.blocks.length > 0 && !section.hasChildren) return []

  const blocks = insertCredits(content, findCredits(section, end, context), context.article)
  const closing = directives.findIndex(directive => directive.end)
  const inserted = context.outlinePassages.filter(({ after }) => after.sectionId === section.id)
  if (closing < 0) return insertOutlinePassages(section, blocks, directives, inserted, context)
  const { offset, line, title } = directives[closing]!
  const isBefore = (block: RootContent) => (block.position?.start.offset ?? 0) < offset
  const last = blocks.filter(block => !isBefore(block))
  const words = title ?? context.article.meta.title ?? ''
  const after = { ...section, id: 'end', hasChildren: false, title: [{ type: 'text' as const, value: words }] }
  const late = inserted.filter(passage => last.length > 0 && passage.after.line > line)
  const early = inserted.filter(passage => !late.includes(passage))
  return [
    ...insertOutlinePassages(section, blocks.filter(isBefore), directives.slice(0, closing), early, context),
    ...(last.length > 0 ? insertOutlinePassages(after, last, directives.slice(closing + 1), late, context) : []),
  ]
}

/** Returns a section's passage, split where an outline's passages go. */
function insertOutlinePassages(
  section: Section,
  blocks: RootContent[],
  directives: PositionedDirective[],
  inserted: OutlinePassage[],
  context: ReadingContext,
): ReadingPassage[] {
  const whole = buildPassage(section, blocks, directives, context)
  if (inserted.length === 0) return [whole]

  // The article's own picture, question or exercise is laid out with all of its text.
  const { config, question, answerHtml, choices } = whole
  const staysWhole = hasOwnPicture(config) || Boolean(config.task || question || answerHtml) || choices.length > 0
  const places = inserted
    .map(passage => ({
      passage,
      index: staysWhole ? blocks.length : countBlocksAbove(blocks, passage, context.article.bodyLine),
    }))
    .sort((a, b) => a.index - b.index)
  const level = section.level === 0 ? whole.level : Math.min(MAX_LEVEL, whole.level + 1)

  const passages = [buildPassage(section, blocks.slice(0, places[0]!.index), directives, context)]
  for (const [position, { passage, index }] of places.entries()) {
    const rest = blocks.slice(index, places[position + 1]?.index)
    passages.push(buildOutlinePassage(passage, level, context))
    if (rest.length > 0) passages.push(buildContinuation(whole, index, rest, context))
  }
  return passages
}

function buildOutlinePassage(
  { alias, title, blocks, answer, config }: OutlinePassage,
  level: number,
  context: ReadingContext,
): ReadingPassage {
  const heading = { id: getOutlinePassageId(alias), level: 0, title, hasChildren: false }
  const passage = buildPassage(heading, blocks, [{ config, line: 0, offset: Infinity }], context)
  const bodyHtml = passage.bodyHtml + renderCredit(config.credit)
  return { ...passage, level, bodyHtml, answerHtml: renderHtml(answer, context.renderOptions), isFromOutline: true }
}

/** The text of a section below an outline's passage. It has the deepest level, which no table of contents lists. */
function buildContinuation(
  { id: sectionId, title, titleHtml }: ReadingPassage,
  firstBlock: number,
  blocks: RootContent[],
  { renderOptions }: ReadingContext,
): ReadingPassage {
  const id = `${sectionId}~part-${firstBlock}`
  const { blocks: text, figures } = findFigures(blocks, id, {}, renderOptions.hasSteps)
  return {
    id,
    kind: 'topic',
    level: MAX_LEVEL,
    title,
    titleHtml,
    isUntitled: true,
    continues: sectionId,
    leadHtml: '',
    bodyHtml: renderHtml(text, renderOptions),
    figures,
    choices: [],
    answerHtml: '',
    config: {},
  }
}

/** Drops an outline's scene if the article or an earlier slide has it. Unlike an image, it is in no block. */
function removeRepeatedScenes(passages: ReadingPassage[]): ReadingPassage[] {
  const getKey = ({ config }: ReadingPassage) =>
    JSON.stringify([config.scene, config.input, config.layout === 'question', config.credit])
  const isShownElsewhere = (passage: ReadingPassage, index: number) =>
    passages.some((other, position) => (position < index || !other.isFromOutline) && getKey(other) === getKey(passage))

  return passages.filter(
    (passage, index) => !(passage.isFromOutline && passage.config.scene && isShownElsewhere(passage, index)),
  )
}

/** A quiz's own list comes first, because another may precede it. Captions aren't choices, and may have cues. */
function findChoices(blocks: RootContent[]): List | undefined {
  const lists = blocks.filter((block): block is List => block.type === 'list' && !block.data?.isCaptions)
  return lists.find(({ data }) => data?.answerKey) ?? lists.find(list => isChoiceList(list))
}

function buildPassage(
  { id, level, title, hasChildren }: Pick<Section, 'id' | 'level' | 'title' | 'hasChildren'>,
  blocks: RootContent[],
  directives: PositionedDirective[],
  { language, deckConfig: deck, levels, isPublicCommand, renderOptions }: ReadingContext,
): ReadingPassage {
  const config: SlideConfig = {
    ...(deck?.slides && Object.hasOwn(deck.slides, id) ? deck.slides[id]! : {}),
    ...(Object.assign({}, ...directives.map(directive => directive.config)) as SlideConfig),
  }
  const choices = getRole(config) === 'question' ? findChoices(blocks) : undefined
  const { blocks: captioned, captions } = findOwnCaptions(
    blocks.filter(block => block !== choices),
    config,
  )
  const { blocks: figured, figures } = findFigures(captioned, id, config, renderOptions.hasSteps)

  const question =
    directives.findLast(directive => directive.question !== undefined)?.question ?? getTranslation(config.ask, language)
  const firstImage = question === undefined ? -1 : figured.findIndex(isImageBlock)
  const text = markQuestion(figured, choices ? blocks.indexOf(choices) : firstImage)

  const scene = directives.findLast(directive => directive.config.scene === SCENE_BLOCK)
  const split = scene ? countBlocksBefore(text, scene.offset) : countOpeningBlocks(text, toPlainText(title), config)
  const { lead, rest } = splitLead(text.slice(0, split))
  const above = renderHtml(scene ? [...rest, listCommands(scene.config, isPublicCommand)] : rest, renderOptions)

  const answer = directives.flatMap(({ notes = [] }) => notes).filter(({ data }) => data?.answer)
  return {
    id,
    kind: level === (levels[0] ?? 0) && level > 0 ? 'chapter' : blocks.length === 0 && hasChildren ? 'name' : 'topic',
    level: Math.min(MAX_LEVEL, 2 + Math.max(0, levels.indexOf(level))),
    title: toPlainText(title),
    titleHtml: renderInlineHtml(title, renderOptions),
    leadHtml: lead ? renderHtml([lead], renderOptions) : '',
    bodyHtml: split === undefined ? above : above + PICTURE_POSITION + renderHtml(text.slice(split), renderOptions),
    question,
    captions,
    figures,
    choices: choices?.children.map(item => toPlainText(item)) ?? [],
    answerKey: choices?.data?.answerKey,
    answerHtml: renderHtml(answer, renderOptions),
    config,
  }
}

/** Puts the question before the block at an index, if there is one. */
function markQuestion(blocks: RootContent[], index: number): RootContent[] {
  if (!blocks[index]) return blocks

  const { position } = blocks[index]
  const marker: Paragraph = { type: 'paragraph', children: [], position, data: { marker: QUESTION_POSITION } }
  return [...blocks.slice(0, index), marker, ...blocks.slice(index)]
}

function countBlocksBefore(blocks: RootContent[], offset: number): number {
  const index = blocks.findIndex(({ position, data }) => !data?.footnote && (position?.start.offset ?? 0) > offset)
  return index < 0 ? blocks.length : index
}

/** A picture follows the opening paragraph, unless that answers the title or introduces the next block. */
function countOpeningBlocks([first]: RootContent[], title: string, config: SlideConfig): number | undefined {
  const isAsking = getRole(config) === 'question' || RE_QUESTION_MARK.test(title)
  const isOpening = first?.type === 'paragraph' && !first.data?.marker && !isLeadIn(first)
  return hasOwnPicture(config) && !isAsking && isOpening ? 1 : undefined
}

/** A scene's commands as a terminal session, starting with those that prepare its cluster if they are all public. */
function listCommands({ input }: SlideConfig, isPublicCommand: ReadingContext['isPublicCommand']): Code {
  const { begin, commands } = input as unknown as SceneScript
  const setup = begin.every(({ text }) => isPublicCommand?.(text)) ? begin : []
  const groups = [setup, commands].map(group => group.map(({ text }) => `$ ${omitHereDocument(text)}`).join('\n'))
  return { type: 'code', lang: 'console', value: groups.filter(Boolean).join('\n\n') }
}

/** Splits off the bold sentence that opens a passage. */
function splitLead(blocks: RootContent[]): { lead?: Paragraph; rest: RootContent[] } {
  const [first, ...others] = blocks
  if (first?.type !== 'paragraph' || first.children[0]?.type !== 'strong') return { rest: blocks }
  const [strong, ...words] = first.children
  const [next, ...more] = words
  const left: PhrasingContent[] = next?.type === 'text' ? [{ ...next, value: next.value.trimStart() }, ...more] : words
  const isAllBold = left.every(node => node.type === 'break' || (node.type === 'text' && node.value.trim() === ''))
  return {
    lead: { ...first, children: strong.children },
    rest: isAllBold ? others : [{ ...first, children: left }, ...others],
  }
}

function renderInlineHtml(children: PhrasingContent[], renderOptions: HtmlRenderOptions): string {
  return renderHtml([{ type: 'paragraph', children }], renderOptions).replace(/^<p>|<\/p>$/g, '')
}
