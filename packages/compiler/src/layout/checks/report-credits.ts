import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { listCredits } from '../../model/slide-credits.ts'
import { columns } from '../../text/measure/geometry.ts'
import { measureContentWidths, toTextRuns } from '../../text/measure/text-metrics.ts'
import { LAYOUTS } from '../layouts/registry.ts'
import { countTextLines } from '../title-slides/measure.ts'

/** The lengths of footer.css, in px. */
const FONT_SIZE = 14
const COLUMN_WIDTH = 420
/** The logo, the page number and the gaps. */
const FOOTER_PARTS_WIDTH = 150
const PAGE_NUMBER_WIDTH = 32
const MAX_LINES = 2

function getCreditWidth({ layout, props }: Slide, footer: string): number {
  const hasColumns = (LAYOUTS[layout].hasSideTitle && props.titleSize) || layout === 'cards' || props.qrCode
  if (hasColumns || (props.coverImage && props.coverImage !== 'wide')) return COLUMN_WIDTH - PAGE_NUMBER_WIDTH
  if (props.finalClaim || ['cover', 'section', 'end'].includes(layout)) return columns.full

  const footerWidth = measureContentWidths(toTextRuns([{ type: 'text', value: footer }], FONT_SIZE)).max
  return columns.full - FOOTER_PARTS_WIDTH - Math.min(footerWidth, COLUMN_WIDTH)
}

/** Reports each credit that is too long for its slide, or is on none. */
export function reportCredits(slides: Slide[], { article, report }: TransformContext): void {
  for (const slide of slides) {
    const { credit } = slide.config
    if (credit && countTextLines(credit, FONT_SIZE, getCreditWidth(slide, article.meta.footer ?? '')) > MAX_LINES)
      report.warn(slide.source.first, "this slide's credit doesn't fit on two lines. Shorten it", 'slide-overflow')
  }

  for (const { text, line } of listCredits(article)) {
    if (!slides.some(({ config }) => config.credit?.includes(text)))
      report.notify(line, "this credit is on no slide. Move it below a slide's heading", 'directive-not-applied')
  }
}
