import type { RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { isNotesOnly, isProse } from '../../model/blocks.ts'
import { createText, toPlainText } from '../../model/nodes.ts'
import { getSlideBlocks } from '../../model/slide.ts'
import { appendToTitle, countTitleLines } from '../fit/fit-title.ts'

/** A `<details>` block, and its lines in the article's body. */
interface DetailsRange {
  label: string
  first: number
  last: number
}

function findDetails(block: RootContent): DetailsRange | undefined {
  const { summary, includes } = block.data ?? {}
  // All included blocks are on one line.
  if (!summary || includes || !block.position) return undefined
  // The label may have been hidden since it was read.
  if (isNotesOnly(block) || !toPlainText(block).startsWith(summary.label)) return undefined

  const first = block.position.start.line
  return { label: summary.label, first, last: first + summary.lineCount }
}

/** A closing line may come from below the block. */
function isInside(slide: Slide, { first, last }: DetailsRange): boolean {
  const lines = getSlideBlocks(slide)
    .filter((block, index) => index === 0 || !isProse(block))
    .flatMap(({ position }) => position?.start.line ?? [])
  return lines.length > 0 && lines.every(line => line >= first && line <= last)
}

function showsLabel(slide: Slide, { label, first }: DetailsRange): boolean {
  const opening = getSlideBlocks(slide).filter(({ position }) => position?.start.line === first)
  return toPlainText([...slide.title, ...opening]).includes(label.replace(/[\s.:]+$/, ''))
}

/** The label replaces a repeated heading, and follows any other title. If it is too long, it goes in the footer. */
function addLabel(slide: Slide, label: string, heading: string): Slide {
  const { part } = slide.props
  const own = part ? slide.title.slice(0, -1) : slide.title
  const isHeading = toPlainText(own) === heading
  const section = isHeading ? [...slide.section, heading] : slide.section

  const name = isHeading ? [createText(label)] : appendToTitle(own, ` – ${label}`)
  const titled = { ...slide, section, title: part ? appendToTitle(name, ` (${String(part)})`) : name }
  return countTitleLines(titled) <= countTitleLines(slide) ? titled : { ...slide, section: [...slide.section, label] }
}

/** Gives the label of a `<details>` block to each of its slides that doesn't show it. */
export function repeatSummaries(slides: Slide[], { structure }: TransformContext): Slide[] {
  const ranges = structure.sections.flatMap(({ blocks }) => blocks.flatMap(block => findDetails(block) ?? []))

  return slides.map(slide => {
    const details = ranges.findLast(range => isInside(slide, range))
    if (!details || slide.isVerbatim || slide.directives?.length || showsLabel(slide, details)) return slide

    const section = structure.sections.find(({ id }) => id === slide.id)
    return addLabel(slide, details.label, toPlainText(section?.title ?? []))
  })
}
