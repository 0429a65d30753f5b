import type { List, RootContent } from 'mdast'
import type { Slide } from '../slide.ts'
import { getLanguageDisplayName } from '../code/resolve-language.ts'
import { LAYOUTS } from '../layouts.ts'
import { isPanorama } from '../layouts/conditions.ts'
import { isImageBlock, isLabel, isUnfinishedSentence } from '../markdown/blocks.ts'
import { toPlainText } from '../markdown/nodes.ts'
import { body, columns } from '../measure/geometry.ts'
import { measureBlocks } from '../measure/heights.ts'
import { excludeExcerpts } from '../prose/excerpts.ts'
import { isParagraph, sortByOrder } from '../slide.ts'
import { tryFitStack } from './fit-stacked-blocks.ts'
import { getAvailableHeight } from './title.ts'

/** Maximum characters, excluding code, on a merged slide: at full width, and beside an image. */
const MAX_TEXT_LENGTH = 480
const MAX_TEXT_LENGTH_BESIDE_IMAGE = 240
const MAX_BULLETS = 6

/** Merges neighbouring slides of a section while they fit at the default size. Related slides are merged first. */
export function mergeSlides(input: Slide[]): Slide[] {
  const slides = moveLeadInsToNotes(input)
  const whole = mergeNeighbors(slides)
  if (whole.length <= 1) return whole
  // A bold label starts a new slide, as a heading does.
  const starts = slides.flatMap((slide, i) => (i === 0 || startsWithLabel(slide) ? [i] : []))
  return moveLeadInsToNotes(starts.flatMap((start, i) => mergeNeighbors(slides.slice(start, starts[i + 1]))))
}

function mergeNeighbors(slides: Slide[]): Slide[] {
  const related = mergeWith(slides, mergeRelated)
  return mergeWith(related, (a, b) => mergeBesideImage(a, b) ?? mergeIntoStack(a, b))
}

function startsWithLabel(slide: Slide): boolean {
  const [first] = getSlideBlocks(slide)
  return first !== undefined && isLabel(first)
}

/** Moves a trailing sentence that only introduces the next slide to the notes, even across headings. */
function moveLeadInsToNotes(slides: Slide[]): Slide[] {
  return slides.reduceRight<Slide[]>((out, slide) => {
    const [next, ...others] = out
    const end = slide.body.at(-1)
    // The sentence may be in a list that the compiler generated from prose.
    if (
      next &&
      end?.type === 'list' &&
      !end.position &&
      end.children.length > 1 &&
      /[:：]$/.test(toPlainText(end.children.at(-1)!)) &&
      isMergeable(slide)
    ) {
      return [
        {
          ...slide,
          body: [...slide.body.slice(0, -1), { ...end, children: end.children.slice(0, -1) }],
          notes: sortByOrder([...slide.notes, ...excludeExcerpts(end.children.at(-1)!.children)]),
        },
        ...out,
      ]
    }
    const last = end
    const leads =
      last &&
      (/[:：]$/.test(toPlainText(last)) ||
        (slide.body.length > 1 && next && getSlideBlocks(next)[0]?.type === 'math' && isUnfinishedSentence(last)))
    if (
      !last ||
      !leads ||
      slide.slots.length > 0 ||
      !isMergeable(slide) ||
      !isParagraph(last) ||
      last.data?.keys !== undefined ||
      isLabel(last)
    ) {
      return [slide, ...out]
    }
    const body = slide.body.slice(0, -1)
    const leadIn = excludeExcerpts([last])
    if (body.length > 0) return [{ ...slide, body, notes: sortByOrder([...slide.notes, ...leadIn]) }, ...out]
    return !next
      ? [slide]
      : [
          {
            ...next,
            source: { first: slide.source.first, last: next.source.last },
            notes: sortByOrder([...slide.notes, ...leadIn, ...next.notes]),
          },
          ...others,
        ]
  }, [])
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

/** Always merges a list item with its code or table. Merges a command with its output if they fit. */
function mergeRelated(a: Slide, b: Slide): Slide | undefined {
  const [before, after] = [getSlideBlocks(a).at(-1), getSlideBlocks(b)[0]]
  if (before?.data?.leads && isMergeable(a) && isMergeable(b) && (after?.type === 'code' || after?.type === 'table'))
    return joinSlides(a, b, { layout: 'stack', body: [...getSlideBlocks(a), ...getSlideBlocks(b)], slots: [] })
  const isOutput =
    before?.type === 'code' &&
    after?.type === 'code' &&
    getLanguageDisplayName(before.lang ?? '') !== undefined &&
    getLanguageDisplayName(after.lang ?? '') === undefined
  return isOutput && after.data?.order === (before.data?.order ?? 0) + 1 ? mergeIntoStack(a, b) : undefined
}

function mergeIntoStack(a: Slide, b: Slide): Slide | undefined {
  if (![a, b].every(isMergeable)) return undefined
  const blocks = rejoinLists([...getSlideBlocks(a), ...getSlideBlocks(b)])
  if (getTextLength(blocks) > MAX_TEXT_LENGTH) return undefined
  const bullets = joinProse(blocks)
  if (bullets)
    return bullets.children.length <= MAX_BULLETS ? joinSlides(a, b, { layout: 'bullets', body: [bullets] }) : undefined
  const merged = joinSlides(a, b, { layout: 'stack', body: blocks, slots: [] })
  return tryFitStack({ ...merged, isPart: true }, 'normal') ? merged : undefined
}

/** Adds a slide's content to the previous slide, where it appears on a click. Returns undefined if it doesn't fit. */
export function mergeAfterPause(a: Slide, b: Slide): Slide | undefined {
  const [first, ...rest] = getSlideBlocks(b)
  if (!first || !isMergeable(b)) return undefined
  const step = [{ ...first, data: { ...first.data, startsClick: true } } as RootContent, ...rest]
  if (isImageSlide(a)) return mergeBesideImage(a, { ...b, body: step })
  const merged = joinSlides(a, b, { layout: 'stack', body: [...getSlideBlocks(a), ...step], slots: [] })
  return isMergeable(a) && tryFitStack({ ...merged, isPart: true }, 'normal') ? merged : undefined
}

function isMergeable({ layout, plan, slots, props }: Slide): boolean {
  return (
    LAYOUTS[layout].canMerge === true &&
    !plan.layout &&
    slots.every(({ markup }) => !markup) &&
    Object.keys(props).length === 0
  )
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
    const continuesList =
      last?.type === 'list' &&
      block.type === 'list' &&
      last.position &&
      block.position &&
      !block.data?.startsClick &&
      (last.ordered && block.ordered
        ? block.start === (last.start ?? 1) + last.children.length
        : last.data?.of !== undefined && last.data.of === block.data?.of)
    return continuesList
      ? [...out.slice(0, -1), { ...last, children: [...last.children, ...block.children] }]
      : [...out, block]
  }, [])
}

/** Returns the blocks of the body and all slots. */
export function getSlideBlocks({ body, slots }: Slide): RootContent[] {
  return [...body, ...slots.flatMap(({ nodes }) => nodes)]
}

/** Joins prose sentences and lists generated from prose into one list. */
function joinProse(blocks: RootContent[]): List | undefined {
  if (blocks.some(isLabel)) return undefined
  const items = blocks.flatMap((block): List['children'] | undefined[] =>
    isParagraph(block)
      ? [{ type: 'listItem', spread: false, children: [block], position: block.position, data: block.data }]
      : block.type === 'list' && !block.position
        ? block.children
        : [undefined],
  )
  return items.every(item => item !== undefined)
    ? { type: 'list', ordered: false, spread: false, children: items, data: { order: blocks[0]?.data?.order } }
    : undefined
}

/** Places the text before or after an image beside it. */
function mergeBesideImage(a: Slide, b: Slide): Slide | undefined {
  const [textSlide, imageSlide] = isImageSlide(a) ? [b, a] : [a, b]
  if (
    !isImageSlide(imageSlide) ||
    !isMergeable(textSlide) ||
    textSlide.slots.length > 0 ||
    textSlide.layout === 'code' ||
    textSlide.layout === 'table' ||
    textSlide.layout === 'stack' ||
    imageSlide.plan.picture ||
    imageSlide.props.gallery
  ) {
    return undefined
  }
  const [figure] = imageSlide.slots[0]?.nodes ?? []
  if (figure && isImageBlock(figure) && isPanorama(figure)) return undefined
  const merged = joinSlides(a, b, {
    layout: 'picture-text',
    body: rejoinLists([...a.body, ...b.body]),
    slots: imageSlide.slots,
  })
  const fits =
    getTextLength(merged.body) <= MAX_TEXT_LENGTH_BESIDE_IMAGE &&
    measureBlocks(merged.body, columns.text, body, 'normal') <= getAvailableHeight({ ...merged, isPart: true })
  return fits ? merged : undefined
}

function isImageSlide({ layout, slots, plan }: Slide): boolean {
  return (layout === 'picture' || layout === 'picture-text') && slots.every(({ markup }) => !markup) && !plan.layout
}

function getTextLength(blocks: RootContent[]): number {
  return blocks
    .filter(({ type }) => type !== 'code' && type !== 'table' && type !== 'math')
    .reduce((sum, block) => sum + toPlainText(block).length, 0)
}
