/** A divider shows its title on a band, between the neighbouring sections. The lengths are those of title-slides.css. */
import type { Slide } from '../slide.ts'
import { getRole } from '../layouts.ts'
import { toPlainText } from '../markdown/nodes.ts'
import { columns } from '../measure/geometry.ts'
import { measureBlocks } from '../measure/heights.ts'
import { countTextLines, createTitleProps, measureTitle, truncateToFit } from './measure.ts'
import { NOTE_TYPE } from './type-scale.ts'

/** Sibling sections, as frontmatter. */
// eslint-disable-next-line ts/consistent-type-definitions -- an interface isn't assignable to Json
export type SectionList = {
  items: { number: number; title: string; alias: string }[]
  /** False if the titles have numbers of their own. */
  isNumbered: boolean
}

const MAX_ITEMS = 7
const HEIGHT = 504
const BAND_PADDING = 76 + 2 * 22
const ROW_HEIGHT = 1.76
const TITLE_SIZES = [72, 56, 44, 38]
const TEXT_SIZES = [25, 22]
const MIN_TITLE_SIZE = 38

/** `2. Caching`, `Part 2: Caching` or `第2章`. */
const RE_OWN_NUMBER = /^(?:\p{L}+\s|第)?(?:\d{1,2}|[IVX]+)(?:[.):：、章\s]|$)/u

/** Lists the dividers that have the same parent headings. */
export function listSections(slides: Slide[], parents: string[]): SectionList {
  const items = slides
    .filter(slide => getRole(slide) === 'divider' && slide.section.join('\n') === parents.join('\n'))
    .map(({ title, alias }, i) => ({ number: i + 1, title: toPlainText(title), alias }))
  const numbered = items.filter(({ title }) => RE_OWN_NUMBER.test(title))
  return { items, isNumbered: items.length > 1 && numbered.length * 2 <= items.length }
}

/** Gives a divider its font sizes, and as many of the nearest sections as fit. */
export function arrangeDivider(divider: Slide, { items, isNumbered }: SectionList): Slide {
  const at = items.findIndex(({ alias }) => alias === divider.alias)
  const numberWidth = isNumbered ? (items.length < 10 ? 74 : 110) : 0
  const width = columns.full - numberWidth
  const bodyHeight = divider.body.length > 0 ? 14 + measureBlocks(divider.body, width, NOTE_TYPE, 'normal') : 0
  const arrange = (count: number, titleSize: number, sectionSize: number): Slide => {
    const start = Math.max(0, Math.min(at - Math.floor(count / 2), items.length - count))
    const nearest = items.slice(start, start + count).map(item => ({
      ...item,
      title: truncateToFit(item.title, text => countTextLines(text, sectionSize, width) === 1),
    }))
    const sections = { items: nearest, isNumbered }
    return {
      ...divider,
      props: { ...divider.props, ...createTitleProps(divider.title, titleSize), sections, sectionSize, numberWidth },
    }
  }
  for (let count = Math.min(items.length, MAX_ITEMS); count > 0; count--) {
    for (const titleSize of TITLE_SIZES) {
      const room =
        HEIGHT -
        BAND_PADDING -
        bodyHeight -
        measureTitle(divider.title, titleSize, width, titleSize === MIN_TITLE_SIZE ? 3 : 2)
      const sectionSize = TEXT_SIZES.find(size => (count - 1) * size * ROW_HEIGHT <= room)
      if (sectionSize) return arrange(count, titleSize, sectionSize)
    }
  }
  return arrange(1, MIN_TITLE_SIZE, 22)
}
