/** Converts a slide to a section, or to the cover. */
import type { PhrasingContent, RootContent } from 'mdast'
import type { SlideBlock, SlideItem, Step } from './arrange-items.ts'
import type { Line, TextContext } from './convert-text.ts'
import type { Animations } from './read-animations.ts'
import type { DoubtfulParagraph } from './remove-invisible.ts'
import type { ShapeKind, SlideServices, SourceShape, SourceSlide } from './types.ts'
import { createText } from '#compiler/source'
import { groupAdjacent, removeMarks, toPhrasing } from '../office/spans-to-markdown.ts'
import { findChild } from '../office/xml.ts'
import { arrangeItems, createRaw } from './arrange-items.ts'
import { convertPicture, readAltText } from './convert-picture.ts'
import { convertTable } from './convert-table.ts'
import { convertLines, isEmptyLine, joinLines, readLines } from './convert-text.ts'
import { groupFigures } from './figures/group-figures.ts'
import { findTitle, isFooter, isLogo } from './find-title.ts'
import { readAnimations } from './read-animations.ts'
import { readNotes } from './read-notes.ts'
import { readShapeParagraphs } from './read-paragraphs.ts'
import { listLeaves } from './read-shapes.ts'
import { refreshText, removeInvisible, removeRuns } from './remove-invisible.ts'

export interface ConvertedSlide {
  number: number
  title: PhrasingContent[]
  /** Its layout's type, such as `title` or `secHead`. */
  layout: string
  isHidden: boolean
  body: SlideBlock[]
  /** Its notes and its hidden range. */
  privateBlocks: RootContent[]
}

type SlideContext = TextContext & SlideServices & { animations: Animations }

/** A figure shows how these look, and nothing else of them. */
const OMISSIONS: Partial<Record<ShapeKind, string>> = {
  media: 'video or sound',
  object: 'content of an embedded object',
}

function convertTitle(shape: SourceShape | undefined, context: SlideContext): PhrasingContent[] {
  const lines = shape ? readLines(readShapeParagraphs(shape, context.slide), context) : []
  const spans = joinLines(
    lines.map(line => ({ ...line, marker: line.marker?.isBullet ? undefined : line.marker })),
    createText(' '),
  )
  return toPhrasing(removeMarks(spans, ['strong', 'u', 'mark']).map(span => ({ ...span, isCode: false })))
}

/** A nested item appears with its parent, because a pause would end the list. */
function splitAtClicks(lines: Line[], { id }: SourceShape, { animations, report }: SlideContext): Step[] {
  let click: number | undefined
  function getClick(line: Line): number {
    const own = animations.getClick(id, line.index)
    const isNested = line.indent > 0 && click !== undefined
    if (isEmptyLine(line)) return click ?? own
    if (isNested && own !== click) report('click on a nested list item, which appears with its parent')
    return isNested ? click! : (click = own)
  }

  const start = lines.findIndex(line => !isEmptyLine(line))
  return groupAdjacent(lines.slice(start), getClick).map(({ key, items }) => ({
    click: key,
    blocks: convertLines(items),
  }))
}

async function convertShape(shape: SourceShape, context: SlideContext): Promise<SlideItem[]> {
  const { element, kind, box, textBox = box } = shape
  const { slide, animations } = context
  const click = animations.getClick(shape.id)

  if (kind === 'picture' || kind === 'media') {
    const image = await convertPicture(findChild(element, 'blipFill', 'a:blip'), box, slide, context)
    if (!image) return []

    const picture: SlideBlock = { type: 'picture', image: { ...image, alt: readAltText(element) }, box }
    return [{ box, isImage: true, steps: [{ click, blocks: [picture] }] }]
  }
  if (!shape.text) return []
  if (kind === 'table') return [{ box, isImage: false, steps: [{ click, blocks: [convertTable(shape, context)] }] }]

  const lines = readLines(readShapeParagraphs(shape, slide), context)
  return [{ box: textBox, isImage: false, steps: splitAtClicks(lines, shape, context) }]
}

/** Some programs store a whole slide as its background. */
async function convertBackground(hasContent: boolean, context: SlideContext): Promise<SlideBlock[]> {
  const { slide, report } = context
  const fill = findChild(slide.root, 'cSld', 'bg', 'bgPr', 'a:blipFill')
  if (!fill) return []

  const mayBeCovered = slide.shapes.some(({ kind }) => kind !== 'text')
  if (hasContent || mayBeCovered) {
    report('background picture')
    return []
  }

  const image = await convertPicture(findChild(fill, 'a:blip'), slide.presentation.box, slide, context)
  return image ? [{ type: 'paragraph', children: [image] }] : []
}

/** Moves paragraphs out of the slide's tree. */
function extractParagraphs(doubtful: DoubtfulParagraph[], context: SlideContext): RootContent[] {
  const paragraphs = doubtful.map(({ paragraph }) => paragraph)
  const blocks = convertLines(readLines(paragraphs, context))
  removeRuns(paragraphs.flatMap(({ runs }) => runs))
  context.slide.shapes.forEach(refreshText)
  return blocks
}

function createHiddenRange(blocks: RootContent[], { report }: SlideContext): RootContent[] {
  if (blocks.length === 0) return []

  report("text that may be covered, cut off or in the background's colour (it is in a hidden range)")
  return [createRaw('<!-- slide: hide start -->'), ...blocks, createRaw('<!-- slide: hide end -->')]
}

function reportOmissions({ slide, animations, report }: SlideContext): void {
  if (animations.hasOtherEffects) report('animation other than an entrance')
  if (slide.relationships.some(({ type }) => type === 'comments')) report('comments')
  if (slide.shapes.some(shape => isLogo(shape, slide))) report('logo that many slides repeat')
  listLeaves(slide.shapes)
    .flatMap(({ kind }) => OMISSIONS[kind] ?? [])
    .forEach(description => report(description))
}

export async function convertSlide(slide: SourceSlide, services: SlideServices): Promise<ConvertedSlide> {
  const animations = readAnimations(slide)
  const context: SlideContext = { ...services, slide, animations }
  const doubtful = removeInvisible(slide, animations, services).filter(({ shape }) => !isFooter(shape))
  const unsure = extractParagraphs(
    doubtful.filter(({ isOnlyCovered }) => !isOnlyCovered),
    context,
  )
  reportOmissions(context)

  const content = slide.shapes.filter(shape => !isFooter(shape) && !isLogo(shape, slide))
  const title = findTitle(content, slide)
  const { figures, rest } = groupFigures(
    content.filter(shape => shape !== title),
    context,
  )

  // A figure draws its text with what covers it. Any other text would lose its cover.
  const leaves = listLeaves(rest)
  const undrawn = new Set([title, ...leaves])
  const covered = extractParagraphs(
    doubtful.filter(({ shape, isOnlyCovered }) => isOnlyCovered && undrawn.has(shape)),
    context,
  )

  const items = figures.map(({ figure, click }): SlideItem => ({
    box: figure.box,
    isImage: true,
    steps: [{ click, blocks: [{ type: 'figure', figure }] }],
  }))
  for (const shape of leaves) items.push(...(await convertShape(shape, context)))

  return {
    number: slide.number,
    title: convertTitle(title, context),
    layout: title?.placeholder === 'ctrTitle' ? 'title' : (slide.layout?.root.getAttribute('type') ?? ''),
    isHidden: slide.isHidden,
    body: [...arrangeItems(items), ...(await convertBackground(items.length > 0, context))],
    privateBlocks: [...readNotes(slide), ...createHiddenRange([...unsure, ...covered], context)],
  }
}
