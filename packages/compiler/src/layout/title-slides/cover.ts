/** Chooses the cover's variant and font sizes. The lengths, in px, are those of title-slides.css. */
import type { Article } from '../../model/article.ts'
import type { ImageLookup } from '../../model/image-lookup.ts'
import type { Slide } from '../../model/slide.ts'
import type { SectionList } from './list-sections.ts'
import { isMediaFile } from '../../model/media.ts'
import { createText } from '../../model/nodes.ts'
import { createParagraph } from '../../model/slide.ts'
import { columns } from '../../text/measure/geometry.ts'
import { countLines, measureContentWidths, toTextRuns } from '../../text/measure/text-metrics.ts'
import { countTextLines, createTitleProps, measureTitle, truncateToFit } from './measure.ts'

/** The area for the byline, the title and the subtitle. */
interface CoverBox {
  width: number
  height: number
  titleSizes: number[]
  subtitleSizes: number[]
  maxSubtitleLines: number
}

const PLAIN: CoverBox = {
  width: columns.full,
  height: 450,
  titleSizes: [112, 88, 72, 56, 44, 38, 32],
  subtitleSizes: [32, 25, 22, 20],
  maxSubtitleLines: 4,
}
const BESIDE_IMAGE: CoverBox = {
  width: 444,
  height: 450,
  titleSizes: [88, 72, 56, 44, 38],
  subtitleSizes: [25, 22, 20],
  maxSubtitleLines: 5,
}
const ABOVE_AGENDA: CoverBox = { ...PLAIN, titleSizes: [88, 72, 56, 44, 38], subtitleSizes: [25, 22, 20] }

const AGENDA = { sizes: [25, 22, 20], lineHeight: 1.22, maxLines: 3, gap: 20, padding: 104, minItems: 3, maxItems: 5 }
const BYLINE = { size: 20, lineHeight: 27, gap: 20, marginBottom: 32, maxLines: 4, logo: 140, text: 250, date: 190 }
const SUBTITLE = { lineHeight: 1.25, marginTop: 20 }

const RE_PHOTO = /\.jpe?g$/i

/** Counts the lines of the authors and the date, beside the logo and the footer's text. */
function countBylineLines({ authors, date, updated }: Slide['props'], { meta }: Article, width: number): number {
  const text = width === columns.full ? meta.footer : undefined
  const room = width - (meta.look?.logo ? BYLINE.logo : 0) - (text ? BYLINE.text : 0) - BYLINE.gap
  const names = toTextRuns([createText(Array.isArray(authors) ? authors.join(', ') : '')], BYLINE.size, 600)
  // The component formats the dates.
  const dates = (date ? BYLINE.date : 0) + (date && updated ? 1.6 * BYLINE.date : 0)
  const lines =
    measureContentWidths(names).max + BYLINE.gap + dates <= room ? 1 : countLines(names, room) + Math.ceil(dates / room)
  return Math.max(lines, Math.min(3, countTextLines(text ?? '', BYLINE.size, BYLINE.text, 600)))
}

/** Returns the largest sizes at which the cover's text fits in a box. */
function fitCover({ title, props }: Slide, article: Article, box: CoverBox): Slide['props'] | undefined {
  const bylineHeight = countBylineLines(props, article, box.width) * BYLINE.lineHeight + BYLINE.marginBottom
  const subtitle = typeof props.subtitle === 'string' ? props.subtitle : ''
  const countSubtitleLines = (size: number) => (subtitle ? countTextLines(subtitle, size, box.width) : 0)
  for (const titleSize of box.titleSizes) {
    const sizes = box.subtitleSizes.filter(size => size <= titleSize * 0.66)
    const textSize = sizes.find(size => countSubtitleLines(size) <= 2) ?? Math.min(...sizes)
    const lines = countSubtitleLines(textSize)
    const subtitleHeight = lines && lines * textSize * SUBTITLE.lineHeight + SUBTITLE.marginTop
    const height = bylineHeight + measureTitle(title, titleSize, box.width, 5) + subtitleHeight
    if (lines <= box.maxSubtitleLines && height <= box.height)
      return { ...createTitleProps(title, titleSize), subtitleSize: textSize }
  }
  return undefined
}

function withProps(slide: Slide, props: Slide['props']): Slide {
  return { ...slide, props: { ...slide.props, ...props } }
}

/** An image that is missing or not downloaded is ignored without a warning, because site generators have this key too. */
function addImage(cover: Slide, article: Article, findImage?: ImageLookup): Slide | undefined {
  const { image } = article.meta
  const sizes = image && !isMediaFile(image) && fitCover(cover, article, BESIDE_IMAGE)
  const found = sizes ? (article.meta.coverImage ?? findImage?.(image)) : undefined
  if (!sizes || !found || 'problem' in found) return undefined
  const data = { hasLightInk: found.hasLightInk, drawing: found.drawing?.name, svgDrawing: found.drawing }
  return {
    ...withProps(cover, { ...sizes, coverImage: RE_PHOTO.test(found.url) ? 'cropped' : 'whole' }),
    slots: [{ name: 'picture', nodes: [createParagraph([{ type: 'image', url: found.url, alt: '', data }])] }],
  }
}

function addAgenda(cover: Slide, article: Article, sections?: SectionList): Slide | undefined {
  const count = sections?.items.length ?? 0
  if (!sections || count < AGENDA.minItems || count > AGENDA.maxItems) return undefined
  const width = (columns.full + AGENDA.gap) / count - AGENDA.gap
  for (const size of AGENDA.sizes) {
    const titles = sections.items.map(({ title }) => title)
    const lines = Math.max(...titles.map(title => countTextLines(title, size, width, 500)))
    const breaksWord = titles.some(
      title => measureContentWidths(toTextRuns([createText(title)], size, 500)).min > width,
    )
    if (breaksWord || lines > (size === AGENDA.sizes.at(-1) ? AGENDA.maxLines : 2)) continue
    // The band replaces the bottom margin, except for a gap of 32 px.
    const height = PLAIN.height + 24 - AGENDA.padding - lines * size * AGENDA.lineHeight
    const sizes = fitCover(cover, article, { ...ABOVE_AGENDA, height })
    if (sizes) return withProps(cover, { ...sizes, sections, sectionSize: size })
  }
  return undefined
}

/** Shortens a description or a list of authors that would leave no room for the title. */
function shortenCover(cover: Slide, article: Article): Slide {
  const props = { ...cover.props }
  if (typeof props.subtitle === 'string')
    props.subtitle = truncateToFit(
      props.subtitle,
      text => countTextLines(text, 20, PLAIN.width) <= PLAIN.maxSubtitleLines,
    )
  const { authors } = article.meta
  let count = Math.min(authors.length, 50)
  while (count > 1 && countBylineLines(props, article, PLAIN.width) > BYLINE.maxLines)
    props.authors = [...authors.slice(0, --count), '…']
  if (props.subtitle !== cover.props.subtitle || props.authors !== cover.props.authors)
    article.report.notify(1, 'the description or the list of authors is cut to fit the cover', 'text-shortened')
  return { ...cover, props }
}

/** Shows the front matter's image, or else the agenda, if the text fits with it. */
export function arrangeCover(input: Slide, article: Article, sections?: SectionList, findImage?: ImageLookup): Slide {
  const cover = shortenCover(input, article)
  return (
    addImage(cover, article, findImage) ??
    addAgenda(cover, article, sections) ??
    withProps(cover, fitCover(cover, article, PLAIN) ?? { ...createTitleProps(cover.title, 32), subtitleSize: 20 })
  )
}
