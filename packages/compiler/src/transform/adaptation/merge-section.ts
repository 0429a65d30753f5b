/**
 * Merges a section of the user's into the stock section that has its ID. The result is several parts, because each
 * part's positions are those of one file: the user's heading, what is left of the stock section, and the user's content.
 */
import type { RootContent } from 'mdast'
import type { SlideConfig } from '../../model/deck-config.ts'
import type { PositionedDirective } from '../../model/directive.ts'
import type { NamedPart, Part } from './split-into-parts.ts'
import { listCaptionIds } from '../../model/caption-ids.ts'
import { parseHeading } from '../../model/headings.ts'
import { getStartLine, toPlainText, withData } from '../../model/nodes.ts'
import { isAuthorNote, isScript } from '../../model/scripts.ts'
import { replacesWhole } from './match-sections.ts'
import { isPublicCaptions, mergeCaptions } from './merge-captions.ts'
import { splitAtBreak, splitAtHeading } from './split-into-parts.ts'

/** Each step changes the parts in place. */
export interface SectionMerge {
  /** `cover`, `end` or a heading's ID. */
  id: string
  head: Part
  stock: Part
  own: Part
  /** The stock slide's options. */
  config: SlideConfig
}

type MergeStep = (merge: SectionMerge) => void

const MERGE_STEPS: MergeStep[] = [
  reportUnusedOptions,
  mergeTitle,
  mergeText,
  mergeCaptions,
  mergeScript,
  mergeNotes,
  keepCoverTextOffSlides,
]

function isText(block: RootContent): boolean {
  const { type, data } = block
  return type !== 'thematicBreak' && !data?.private && !data?.footnote && !isPublicCaptions(block)
}

function hasPicture({ config }: SectionMerge): boolean {
  return listCaptionIds(config).length > 0
}

function hasNote({ directives }: Part, test: (block: RootContent) => unknown): boolean {
  return directives.some(({ notes }) => notes?.some(test))
}

function removeNotes(part: Part, test: (block: RootContent) => unknown): void {
  part.directives = part.directives.filter(({ notes }) => !notes?.some(test))
}

/** Returns a directive that applies before all of a part's own. */
function createDirective({ start, article }: Part, fields: Partial<PositionedDirective>): PositionedDirective {
  const lineAbove = start.line + article.bodyLine - 2
  return { config: {}, line: lineAbove, offset: start.offset - 1, ...fields }
}

function isBoundary({ id }: SectionMerge): boolean {
  return id === 'cover' || id === 'end'
}

/** Whether the stock section is only a heading above other sections. */
function isGroupHeading(merge: SectionMerge): boolean {
  return merge.stock.blocks.length === 0 && !hasPicture(merge) && !isBoundary(merge)
}

function reportUnusedOptions(merge: SectionMerge): void {
  const { id, own } = merge
  if (!isGroupHeading(merge) || own.blocks.some(isText)) return

  for (const { config, line } of own.directives.filter(({ config }) => config.short ?? config.minutes)) {
    const message = `slide: ${config.short ? 'short' : 'minutes'} has no effect, because ${id} has no slide. Put it in the sections of its slides`
    own.article.report.warn(line, message, 'directive-not-applied')
  }
}

function mergeTitle(merge: SectionMerge): void {
  const { id, head, stock, own } = merge
  const { title } = parseHeading(head.heading!)
  // As in any article, the heading of a section that has only private text is private too.
  const isPrivate = own.blocks.length > 0 && own.blocks.every(({ data }) => data?.private)
  if (isPrivate) {
    const message = `all text below this heading is private, so ${id} keeps its title. To change that, add slide: title`
    own.article.report.notify(getStartLine(head.heading!, own.article), message, 'directive-not-applied')
  }

  const hasTitle = title.length > 0 && !isPrivate
  if (hasTitle && isBoundary(merge)) own.directives.unshift(createDirective(own, { title: toPlainText(title) }))

  // The closing slide's section has a heading apart from the slide's title.
  const children = hasTitle && id !== 'end' ? head.heading!.children : stock.heading?.children
  head.heading = stock.heading && { ...stock.heading, children: children!, position: head.heading!.position }
  stock.heading = undefined
}

/** A question's choices and a list of the picture's steps are part of the slide. */
function isSlideList(block: RootContent, { layout, steps }: SlideConfig): boolean {
  return block.type === 'list' && isText(block) && (layout === 'question' || block.children.length === steps?.length)
}

/** A wide picture sends all text to the notes. `slide: text` would remove its slide, but it may end private text. */
function keepTextOffPicture(own: Part): void {
  const hasSkip = own.directives.some(({ skip }) => skip)
  const directives = hasSkip ? own.directives : own.directives.map(directive => ({ ...directive, text: undefined }))
  own.directives = [createDirective(own, { config: { wide: true } }), ...directives]
}

function mergeText(merge: SectionMerge): void {
  const { stock, own, config } = merge
  if (!own.blocks.some(isText)) return

  // Text below a chapter's heading makes a new slide.
  own.isAdded = isGroupHeading(merge)

  const keepsList = !own.blocks.some(block => isSlideList(block, config))
  stock.blocks = stock.blocks.filter(block => isPublicCaptions(block) || (keepsList && isSlideList(block, config)))
  stock.directives = stock.directives.filter(directive => !(directive.break ?? directive.skip ?? directive.pause))
  stock.slideDirectives = []

  if (hasPicture(merge) && !isBoundary(merge)) keepTextOffPicture(own)
}

/** A script for another picture is left out later, so it replaces nothing. One with too few clicks stays, with a warning. */
function mergeScript({ stock, own, config }: SectionMerge): void {
  const pictureIds = [undefined, ...listCaptionIds(config)]
  const isForPicture = (block: RootContent) => isScript(block) && pictureIds.includes(block.data?.scriptFor)
  if (!hasNote(own, isForPicture)) return

  removeNotes(stock, isScript)
  own.directives = own.directives.map(directive => ({
    ...directive,
    notes: directive.notes?.map(block => (isForPicture(block) ? withData(block, { scriptFor: undefined }) : block)),
  }))
}

function mergeNotes({ stock, own }: SectionMerge): void {
  const isAnswer = ({ data }: RootContent) => data?.answer
  const hasQuestion = own.directives.some(({ question }) => question !== undefined)

  if (hasNote(own, isAuthorNote)) removeNotes(stock, isAuthorNote)
  if (hasQuestion || hasNote(own, isAnswer)) removeNotes(stock, isAnswer)
}

/** Text before the first heading would make a slide, which would take the cover's options. */
function keepCoverTextOffSlides({ id, own }: SectionMerge): void {
  if (id !== 'cover') return

  const { line } = createDirective(own, {})
  own.directives = own.directives.map(directive => (directive.notes ? directive : { ...directive, line }))
  own.blocks = own.blocks.map(block => withData(block, { skipped: true }))
}

/** Returns the parts of a section, with the user's changes if it has any. */
export function mergeSection(section: NamedPart, deckOptions: SlideConfig = {}): Part[] {
  const { changes, depth } = section
  if (!changes) return [section]
  if (replacesWhole(changes)) return [{ ...changes, depth }]

  const [head, content] = splitAtHeading({ ...changes, depth, isAdded: false })
  const [own, ...continued] = splitAtBreak(content)
  const line = getStartLine(changes.heading!, changes.article)
  const stock = { ...splitAtHeading(section)[1], heading: section.heading, changedAt: line }
  const config: SlideConfig = Object.assign({}, deckOptions, ...section.directives.map(({ config }) => config))

  const merge = { id: parseHeading(changes.heading!).id!, head, stock, own, config }
  for (const step of MERGE_STEPS) step(merge)

  return [head, stock, own, ...continued.map(part => ({ ...part, isAdded: true }))]
}
