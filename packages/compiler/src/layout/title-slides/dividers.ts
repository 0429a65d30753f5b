/** A divider shows its title on a band, between the neighbouring sections. The lengths are those of title-slides.css. */
import type { Slide } from '../../model/slide.ts'
import type { SectionList } from './list-sections.ts'
import { columns } from '../../text/measure/geometry.ts'
import { measureBlocks } from '../../text/measure/heights.ts'
import { countTextLines, createTitleProps, measureTitle, NOTE_TYPE, truncateToFit } from './measure.ts'

const MAX_ITEMS = 7
const HEIGHT = 504
const BAND_PADDING = 76 + 2 * 22
const ROW_HEIGHT = 1.76
const TITLE_SIZES = [72, 56, 44, 38]
const TEXT_SIZES = [25, 22]
const MIN_TITLE_SIZE = 38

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
