import type { List, ListItem, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { ImageBlock } from '../../model/blocks.ts'
import type { Illustration } from '../../model/illustration-types.ts'
import type { Slide } from '../../model/slide.ts'
import type { SlideContext } from './create-slide.ts'
import { isCaptionList, isImageBlock } from '../../model/blocks.ts'
import { getStartLine, toPlainText, withData } from '../../model/nodes.ts'
import { getSlideBlocks } from '../../model/slide.ts'
import { fitsStepCaption, LONG_CAPTION_WARNING } from '../../text/measure/fits-step-caption.ts'

/** Returns the caption list right below a block, if the block is a drawing. */
export function findDrawingCaptions(block: RootContent, next: RootContent | undefined): List | undefined {
  const isDrawing = isImageBlock(block) && block.children[0].data?.svgDrawing && !block.data?.skipped
  return isDrawing && next && isCaptionList(next) && !next.data?.follows ? next : undefined
}

/** Returns a caption list without the presenter's cues. */
export function removeCues(list: List): List {
  const children = list.children.map(item => ({
    ...item,
    children: item.children.filter(({ type }) => type !== 'list'),
  }))
  return { ...list, children }
}

/** Splits a caption list into its public part and the presenter's cues. Any other block has no cues. */
export function splitCues(block: RootContent): { shown: RootContent; cues: List[] } {
  // A list that is left off the slides is still published as text.
  if (block.type !== 'list' || !block.data?.isCaptions || block.data.private) return { shown: block, cues: [] }

  const cues = block.children.flatMap(item => item.children.filter(child => child.type === 'list'))
  return { shown: removeCues(block), cues }
}

function joinText({ children }: ListItem, isNested: boolean): string {
  const parts = children.filter(({ type }) => (type === 'list') === isNested)
  return parts
    .flatMap((part): RootContent[] => (part.type === 'list' ? part.children : [part]))
    .map(part =>
      toPlainText(part)
        .replace(/[\n ]+/g, ' ')
        .trim(),
    )
    .join(' ')
}

export function readCaptions(list: List): string[] {
  return list.children.map(item => joinText(item, false))
}

/** A nested item is the presenter's cue. */
export function readNestedCues(list: List): string[] {
  return list.children.map(item => joinText(item, true))
}

/** A click without a nested cue has its caption as its cue. */
export function readCaptionCues(list: List): string[] {
  const captions = readCaptions(list)
  return readNestedCues(list).map((cue, step) => cue || (step > 0 ? captions[step]! : ''))
}

/** Returns the list that captions a slide's illustration. Warns about one that can't, or that has the wrong length. */
export function findCaptionList(
  blocks: RootContent[],
  illustration: Illustration | undefined,
  article: Pick<Article, 'bodyLine' | 'report'>,
): List | undefined {
  const lists = blocks.filter(isCaptionList)
  const counts = illustration?.captionCounts
  const used = counts && lists.shift()
  for (const list of lists) {
    const reason = used
      ? 'this slide already has captions. Merge the lists'
      : 'only a scene, a drawing right above, or a component or a diagram with "%% captions" in deck.config.ts, shows them. Move the list there, or remove the directive and any nested notes'
    article.report.warn(
      getStartLine(list, article),
      `slide: captions has no effect: ${reason}`,
      'directive-not-applied',
    )
  }
  if (used && !used.data?.hasOtherPicture) checkCaptionCount(used, counts, article)
  if (used && illustration.limitsCaptions) checkCaptionLengths(used, article)
  return used
}

/** Gives a list for another picture one item for each step of this one. The last step takes any that are left over. */
export function fitCaptionList(list: List, { captionCounts: [count] = [] }: Illustration): List {
  if (!list.data?.hasOtherPicture || !count) return list

  const children = Array.from({ length: count }, (_, step): ListItem => {
    const items = list.children.slice(step, step === count - 1 ? undefined : step + 1)
    return { type: 'listItem', children: items.flatMap(item => item.children) }
  })
  return { ...list, children }
}

function checkCaptionLengths(list: List, article: Pick<Article, 'bodyLine' | 'report'>): void {
  for (const item of list.children.filter(item => !fitsStepCaption(joinText(item, false))))
    article.report.warn(getStartLine(item, article), LONG_CAPTION_WARNING, 'scene-text-cut')
}

/** Warns unless the list has one of the valid lengths, if there are any. */
function checkCaptionCount(list: List, counts: number[], article: Pick<Article, 'bodyLine' | 'report'>): void {
  const { length } = list.children
  if (counts.length === 0 || counts.includes(length)) return

  const fix = length < counts[0]! ? 'Add' : 'Remove'
  const message = `this slide needs ${counts[0]} caption${counts[0] === 1 ? '' : 's'}, but the list has ${length}. ${fix} an item`
  article.report.warn(getStartLine(list, article), message, 'caption-count')
}

function addCaptionList(block: ImageBlock, list: List, { article }: SlideContext): RootContent {
  const [image] = block.children
  checkCaptionCount(list, [image.data!.svgDrawing!.clicks + 1], article)

  // The block spans the list's lines, so that the editor hides the captions with their slide.
  const position = block.position && { ...block.position, end: (list.position ?? block.position).end }
  return { ...block, position, children: [withData(image, { captionList: list })] }
}

/** Moves each caption list into the drawing above it. */
export function attachDrawingCaptions(blocks: RootContent[], context: SlideContext): RootContent[] {
  const attached = new Set<RootContent>()

  return blocks.flatMap((block, index) => {
    if (attached.has(block)) return []
    const list = findDrawingCaptions(block, blocks[index + 1])
    if (!list || !isImageBlock(block)) return [block]

    attached.add(list)
    return [addCaptionList(block, list, context)]
  })
}

/** Puts a drawing's captions below it again, without their cues. */
export function detachDrawingCaptions(block: RootContent): RootContent[] {
  if (!isImageBlock(block)) return [block]

  const [image] = block.children
  const list = image.data?.captionList
  return list ? [{ ...block, children: [withData(image, { captionList: undefined })] }, removeCues(list)] : [block]
}

function listDrawingCaptions(slide: Slide): List[] {
  return getSlideBlocks(slide)
    .filter(isImageBlock)
    .flatMap(({ children }) => children[0].data?.captionList ?? [])
}

export function addDrawingCues(slides: Slide[]): Slide[] {
  return slides.map(slide => {
    const lists = listDrawingCaptions(slide)
    if (lists.length === 0) return slide

    // A second drawing's opening caption has no click.
    const joinCues = (read: (list: List) => string[]) => lists.flatMap((list, at) => read(list).slice(at > 0 ? 1 : 0))
    return { ...slide, cues: joinCues(readCaptionCues), cuesWithScript: joinCues(readNestedCues) }
  })
}
