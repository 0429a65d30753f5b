import type { RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import { isImageBlock, isLabel, isProse, resumesList } from '../../model/blocks.ts'
import { toPlainText, withData } from '../../model/nodes.ts'
import { getSlideBlocks, isIllustrated, listPassageIds } from '../../model/slide.ts'
import { getLanguageDisplayName } from '../../text/code/resolve-language.ts'
import { body, columns } from '../../text/measure/geometry.ts'
import { measureBlocks } from '../../text/measure/heights.ts'
import { arrangeSlide, getSlideSpace, shrinksImage } from '../fit/arrange-slide.ts'
import { fitsOnOneSlide } from '../fit/fit-slide.ts'
import { tryFitStack } from '../fit/fit-stacked-blocks.ts'
import { getAvailableHeight } from '../fit/fit-title.ts'
import { findCallouts } from '../layouts/code-callouts.ts'
import { parseContent, restoreListItem, toCaptionedFigure } from '../layouts/content.ts'
import { isPanorama } from '../layouts/images.ts'
import { arrangeProsAndCons, isProsAndCons } from '../layouts/pros-cons.ts'
import { LAYOUTS, placeBlocks } from '../layouts/registry.ts'
import { repeatsFormula } from '../sections/repeat-parent.ts'
import { hasKeySentences } from '../selection/excerpts.ts'
import { countBlockWords, MAX_PASSAGE_SLIDE_WORDS } from '../selection/select-text.ts'
import { getRunInHeading } from '../titles/continuation-titles.ts'

/** Maximum characters, excluding code, on a merged slide: at full width, and beside an image. */
const MAX_TEXT_LENGTH = 480
const MAX_TEXT_LENGTH_BESIDE_IMAGE = 240
const STEP_FIGURES = new Set<RootContent['type']>(['code', 'table', 'blockquote', 'math'])

/** Puts a section on one slide if it fits there without a gap in its text. Otherwise merges only related slides. */
export function mergeSlides(slides: Slide[], language: string): Slide[] {
  const related = mergeWith(slides, (a, b) => mergeStepWithImage(a, b, language) ?? mergeRelated(a, b))
  const whole = mergeWith(related, (a, b) =>
    isUnbroken(a, b) ? (mergeTextWithImage(a, b, language) ?? mergeIntoStack(a, b)) : undefined,
  )
  if (whole.length <= 1) return whole

  const split = findSplitPassages(related)
  return mergeWith(related, (a, b) => {
    // A bold label starts a new slide, as a heading does.
    if (startsWithLabel(b)) return undefined
    if (isUnbroken(a, b) && joinsFragment(a, b)) return mergeIntoStack(a, b)
    // Beside another passage, a part of one would seem to belong to it.
    const ids = new Set([a, b].flatMap(listPassageIds))
    if (ids.size > 1 && [...ids].some(id => split.has(id))) return undefined

    if ([a, b].every(hasCodeOrFormula) || [a, b].every(hasOnlyKeySentences) || continuesList(a, b))
      return mergeIntoStack(a, b)
    return isUnbroken(a, b) ? mergeTextWithImage(a, b, language) : undefined
  })
}

/** Finds the passages whose figures are on several slides, such as a query and a result that is too tall to join it. */
function findSplitPassages(slides: Slide[]): Set<number> {
  const ids = slides.filter(slide => !getSlideBlocks(slide).every(isProse)).flatMap(listPassageIds)
  return new Set(ids.filter((id, index) => id === ids[index - 1]))
}

/** Whether no text between two slides is left to the notes. */
function isUnbroken(a: Slide, b: Slide): boolean {
  const getOrders = (blocks: RootContent[]) => blocks.map(({ data }) => data?.order ?? 0)
  const [end, start] = [Math.max(...getOrders(getSlideBlocks(a))), Math.min(...getOrders(getSlideBlocks(b)))]
  return !getOrders([...a.notes, ...b.notes].filter(isProse)).some(order => order >= end && order <= start)
}

/** Whether two slides have parts of one list, which a figure in an item interrupted. */
function continuesList(a: Slide, b: Slide): boolean {
  return a.body.some(({ data }) => data?.of && b.body.some(block => block.data?.of === data.of))
}

function hasCodeOrFormula(slide: Slide): boolean {
  return getSlideBlocks(slide).some(({ type }) => type === 'code' || type === 'math')
}

/** Whether two slides are plain text, and one has only what its figure had no room for. */
function joinsFragment(a: Slide, b: Slide): boolean {
  const blocks = [a, b].flatMap(getSlideBlocks)
  if (!blocks.every(isProse) || blocks.some(({ data }) => data?.excerpt)) return false

  return blocks.some(({ data }) => data?.isFragment) && !getRunInHeading(blocks[a.body.length]!)
}

function hasOnlyKeySentences(slide: Slide): boolean {
  return getSlideBlocks(slide).every(block => isProse(block) && hasKeySentences(block))
}

function startsWithLabel(slide: Slide): boolean {
  const [first] = getSlideBlocks(slide)
  return first !== undefined && isLabel(first)
}

function mergeWith(slides: Slide[], join: (a: Slide, b: Slide) => Slide | undefined): Slide[] {
  const out: Slide[] = []
  for (const slide of slides) {
    const last = out.at(-1)
    const merged = last && join(last, slide)
    if (merged) out[out.length - 1] = merged
    else out.push(slide)
  }
  return out
}

/** Makes a list item the caption of its image, or else puts it beside the image. */
function mergeStepWithImage(a: Slide, b: Slide, language: string): Slide | undefined {
  if (!a.body.at(-1)?.data?.leads || !isMergeable(a) || !isImageSlide(b)) return undefined

  const images = b.slots.flatMap(({ nodes }) => nodes).filter(isImageBlock)
  const step = toCaptionedFigure([...a.body, images[0]!]).slice(0, -1)
  const joined = joinSlides(a, b, { layout: b.layout, body: [...step, ...b.body], slots: b.slots, props: b.props })

  const merged = b.props.gallery ? joined : placeBlocks(joined, [...joined.body, ...images])
  const canShow = !b.props.gallery || step.every(isProse)
  return canShow && fitsOnOneSlide(merged, language) ? merged : undefined
}

/** Text joins an image unless that shrinks it, or one of them is a step that the other isn't part of. */
function mergeTextWithImage(a: Slide, b: Slide, language: string): Slide | undefined {
  if (b.body.map(restoreListItem).some(resumesList)) return undefined

  const merged = mergeBesideImage(a, b, language)
  return merged && !shrinksImage(merged, language) ? merged : undefined
}

/** Always merges a list item with its figure. Merges pros with cons, and a command with its output, if they fit. */
function mergeRelated(a: Slide, b: Slide): Slide | undefined {
  const blocks = [a, b].flatMap(getSlideBlocks)
  if (isProsAndCons(blocks) && isMergeable(a) && isMergeable(b)) {
    const joined = placeBlocks(joinSlides(a, b, {}), blocks)
    const fits = arrangeProsAndCons(parseContent(blocks), getSlideSpace(joined, 'en')) ?? tryFitStack(joined)
    // Split again, the second list would have the first one's label as its title.
    return fits && joined
  }
  const [before, after] = [getSlideBlocks(a).at(-1), getSlideBlocks(b)[0]]
  if (before?.data?.leads && isMergeable(a) && isMergeable(b) && after && STEP_FIGURES.has(after.type))
    return joinSlides(a, b, { layout: 'stack', body: blocks, slots: [] })
  const isOutput =
    before?.type === 'code' &&
    after?.type === 'code' &&
    getLanguageDisplayName(before.lang ?? '') !== undefined &&
    getLanguageDisplayName(after.lang ?? '') === undefined
  return isOutput && after.data?.order === (before.data?.order ?? 0) + 1 ? mergeIntoStack(a, b) : undefined
}

function mergeIntoStack(a: Slide, b: Slide): Slide | undefined {
  if (![a, b].every(isMergeable) || b.body.some(repeatsFormula)) return undefined
  const blocks = rejoinLists([...getSlideBlocks(a), ...getSlideBlocks(b)])
  const passages = blocks.filter(block => isProse(block) && block.data?.passage !== undefined)
  if (getTextLength(blocks) > MAX_TEXT_LENGTH || countBlockWords(passages) > MAX_PASSAGE_SLIDE_WORDS) return undefined

  const merged = joinSlides(a, b, { layout: 'stack', body: blocks, slots: [] })
  if (!tryFitStack({ ...merged, isPart: true }, 'normal')) return undefined
  return merged
}

/** Adds a slide's content to the previous slide, where it appears on a click. Returns undefined if it doesn't fit. */
export function mergeAfterPause(a: Slide, b: Slide, language: string): Slide | undefined {
  const [first, ...rest] = getSlideBlocks(b)
  if (!first || !isMergeable(b)) return undefined
  const step = [withData(first, { startsClick: true }), ...rest]
  if (isImageSlide(a)) return mergeBesideImage(a, { ...b, body: step }, language)
  const merged = joinSlides(a, b, { layout: 'stack', body: [...getSlideBlocks(a), ...step], slots: [] })
  return isMergeable(a) && tryFitStack({ ...merged, isPart: true }, 'normal') ? merged : undefined
}

export function isMergeable(slide: Slide): boolean {
  const { layout, config, props, body, listKey } = slide
  // A list's named item keeps its own slides.
  if (listKey !== undefined) return false
  if (body.some(({ data }) => data?.missing) || findCallouts(parseContent(body))) return false

  return LAYOUTS[layout].canMerge === true && !config.layout && !isIllustrated(slide) && Object.keys(props).length === 0
}

/** Joins two slides, keeping the notes of both. */
export function joinSlides(a: Slide, b: Slide, part: Partial<Slide>): Slide {
  return {
    ...a,
    ...part,
    source: { first: a.source.first, last: Math.max(a.source.last, b.source.last) },
    notes: [...a.notes, ...b.notes],
  }
}

/** Rejoins lists that were interrupted by another block. */
export function rejoinLists(blocks: RootContent[]): RootContent[] {
  return blocks.reduce<RootContent[]>((out, block) => {
    const last = out.at(-1)
    const isContinued =
      last?.type === 'list' &&
      block.type === 'list' &&
      last.position &&
      block.position &&
      !block.data?.startsClick &&
      (last.ordered && block.ordered
        ? block.start === (last.start ?? 1) + last.children.length
        : last.data?.of !== undefined && last.data.of === block.data?.of)
    return isContinued
      ? [...out.slice(0, -1), { ...last, children: [...last.children, ...block.children] }]
      : [...out, block]
  }, [])
}

/** Places the text before or after an image beside it. A panorama takes text only if both have the full width. */
function mergeBesideImage(a: Slide, b: Slide, language: string): Slide | undefined {
  const [textSlide, imageSlide] = isImageSlide(a) ? [b, a] : [a, b]
  if (
    !isImageSlide(imageSlide) ||
    !isMergeable(textSlide) ||
    textSlide.slots.length > 0 ||
    !textSlide.body.every(({ type }) => ['paragraph', 'list', 'blockquote'].includes(type)) ||
    imageSlide.config.picture ||
    imageSlide.props.gallery
  ) {
    return undefined
  }
  const merged = joinSlides(a, b, {
    layout: 'picture-text',
    body: rejoinLists([...a.body, ...b.body]),
    slots: imageSlide.slots,
  })
  const [figure] = imageSlide.slots[0]?.nodes ?? []
  if (figure && isImageBlock(figure) && isPanorama(figure)) {
    // A diagram keeps its stage.
    if (figure.children[0].data?.drawing || getTextLength(merged.body) > MAX_TEXT_LENGTH) return undefined
    return arrangeSlide(merged, language)?.props.pictureAt ? merged : undefined
  }

  const fits =
    getTextLength(merged.body) <= MAX_TEXT_LENGTH_BESIDE_IMAGE &&
    measureBlocks(merged.body, columns.text, body, 'normal') <= getAvailableHeight({ ...merged, isPart: true })
  return fits ? merged : undefined
}

function isImageSlide(slide: Slide): boolean {
  return LAYOUTS[slide.layout].slot === 'picture' && !isIllustrated(slide) && !slide.config.layout
}

function getTextLength(blocks: RootContent[]): number {
  return blocks
    .filter(({ type }) => type !== 'code' && type !== 'table' && type !== 'math')
    .reduce((sum, block) => sum + toPlainText(block).length, 0)
}
