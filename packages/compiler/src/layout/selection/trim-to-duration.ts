import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import type { Drop } from './order-drops.ts'
import { toPlainText, withData } from '../../model/nodes.ts'
import { isScript } from '../../model/scripts.ts'
import { findPartitionPoint } from '../../text/partition-point.ts'
import { getRole } from '../layouts/registry.ts'
import { assignRouteAliases } from '../links/route-aliases.ts'
import { addDividers, toTextSlide } from '../slides/add-dividers.ts'
import { moveToNotes } from '../slides/slide-to-notes.ts'
import { roundToHalf } from '../slides/timing.ts'
import { describeExcess, measureSeconds } from './measure-selection.ts'
import { isPinned, orderDrops } from './order-drops.ts'
import { hasPriorities, selectByPriority } from './select-by-priority.ts'

/** A deck's slides, with undefined in place of each dropped one. */
type Remaining = (Slide | undefined)[]

type FitTest = (slides: Slide[]) => boolean

/** The share of `--minutes` by which an article without priorities may be too long. */
const TOLERANCE = 0.1

function listKept(remaining: Remaining): Slide[] {
  return remaining.filter(slide => slide !== undefined)
}

function stripDivider(slide: Slide, language: string): Slide {
  const hasIntroduction = getRole(slide) === 'divider' && slide.body.length > 0 && !isPinned(slide)
  return { ...(hasIntroduction ? toTextSlide(slide, language) : slide), chapterIds: undefined }
}

function applyDrops(slides: Slide[], drops: Drop[], language: string): Remaining {
  const dropped = new Set(drops.flatMap(({ indexes }) => indexes))
  const hasDividers = drops.every(({ kind }) => kind !== 'divider')

  return slides.map((slide, index) => {
    if (dropped.has(index)) return undefined
    return hasDividers ? slide : stripDivider(slide, language)
  })
}

function appendDropped(dropped: Slide, previous: Slide): Slide {
  // Its script and its answer would become the previous slide's, and lengthen it.
  const notes = dropped.notes.filter(block => !isScript(block) && !block.data?.answer)
  const moved = moveToNotes({ ...dropped, notes }, { ...previous, notes: [] }).notes

  return { ...previous, notes: [...previous.notes, ...moved.map(block => withData(block, { isDropped: true }))] }
}

/** A dropped slide's URL leads to the previous slide of its section, or else to the next slide. */
function closeGaps(slides: Slide[], remaining: Remaining): Slide[] {
  const kept: Slide[] = []
  let waiting: string[] = []

  for (const [index, slide] of slides.entries()) {
    const own = remaining[index]
    const previous = kept.at(-1)
    if (own || !previous) {
      kept.push({ ...(own ?? slide), droppedAliases: waiting })
      waiting = []
      continue
    }

    const aliases = previous.id === slide.id ? previous.droppedAliases : waiting
    aliases?.push(slide.alias)
    kept[kept.length - 1] = appendDropped(slide, previous)
  }

  kept.at(-1)?.droppedAliases?.push(...waiting)
  return kept
}

function reportDrops(slides: Slide[], drops: Drop[], context: TransformContext): void {
  const { report, options } = context
  const notify = (line: number, what: string) =>
    report.notify(line, `to fit ${options.minutes} min, ${what} removed`, 'slide-dropped')

  const dividers = drops.find(({ kind }) => kind === 'divider')
  const hadDividers = addDividers(slides, context).some(slide => getRole(slide) === 'divider' && !isPinned(slide))
  if (dividers && hadDividers) notify(1, 'the dividers were')

  const dropped = new Set(drops.flatMap(drop => (drop === dividers ? [] : drop.indexes)))
  for (const { source, title } of slides.filter((_, index) => dropped.has(index)))
    notify(source.first, `a slide of "${toPlainText(title)}" was`)
}

function dropByContent(slides: Slide[], context: TransformContext, fits: FitTest): Remaining {
  const order = orderDrops(slides)
  const dropFirst = (count: number) => applyDrops(slides, order.slice(0, count), context.language)
  const count = findPartitionPoint([...order.keys()], index => !fits(listKept(dropFirst(index))))

  reportDrops(slides, order.slice(0, count), context)
  return dropFirst(count)
}

function dropByPriority(slides: Slide[], { options, report }: TransformContext, fits: FitTest): Remaining {
  const kept = selectByPriority(slides, options, fits)
  const droppedIds = new Set(slides.filter(slide => !kept.includes(slide)).map(({ id }) => id))

  // It is one notice, because a base article's lines aren't the author's.
  if (droppedIds.size > 0 && fits(kept)) {
    const message =
      `to fit ${options.minutes} min, these slides were removed: ${[...droppedIds].join(', ')}. ` +
      'To keep one, write <!-- slide: short --> in its section'
    report.notify(1, message, 'slide-dropped')
  }

  return slides.map(slide => (kept.includes(slide) ? slide : undefined))
}

/** Drops slides until the talk fits `--minutes`, and reports them. Their content moves to the previous slide's notes. */
export function trimToDuration(fitted: Slide[], context: TransformContext): Slide[] {
  const { options, report } = context
  const { minutes } = options
  if (minutes === undefined) return fitted

  // An article's time is mostly an estimate, which is shown to half a minute.
  const isRanked = hasPriorities(options)
  const measure = (slides: Slide[]) => measureSeconds(slides, context) / 60
  const fits: FitTest = slides => (isRanked ? measure(slides) : roundToHalf(measure(slides))) <= minutes

  // Every slide keeps the URL that it has in the full deck.
  const slides = assignRouteAliases(fitted)
  const drop = isRanked ? dropByPriority : dropByContent
  // All slides of the short version must stay.
  const remaining = options.short ? slides : drop(slides, context, fits)

  const kept = listKept(remaining)
  if (!fits(kept)) {
    const isTolerated = !isRanked && measure(kept) <= minutes * (1 + TOLERANCE)
    const log = isTolerated ? report.notify : report.warn
    log(1, describeExcess(kept, context), 'over-minutes')
  }

  return closeGaps(slides, remaining)
}
