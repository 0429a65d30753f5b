import type { ImageRegion, PptxSlide, PptxTheme, Shape } from '#formats/read-slides'
import { loadOriginalImage } from '#formats/images'
import { createPptx } from '#formats/pptx'
import {
  addAnswerPages,
  convertNotesToText,
  HIDE_CONTENT_CSS,
  HIDE_TEXT_CSS,
  listPageNotes,
  readPrintedClicks,
  readSlide,
  readTheme,
  SLIDE_BOX,
} from '#formats/read-slides'
import { article } from './article-state.ts'
import { translate } from './i18n.ts'
import { cropSlide, drawSlide } from './rasterize.ts'
import { download, withPrintedSlides } from './save.ts'
import { deck } from './slidev-client.ts'

const PPTX_TYPE = 'application/vnd.openxmlformats-officedocument.presentationml.presentation'
const PLACEHOLDER_PADDING = { left: 12, top: 8, right: 12, bottom: 8 }

interface ConvertedSlide {
  /** Of the page. It starts with the slide's number. */
  id: string
  slide: PptxSlide
  /** On a slide's first page: the click that each of its pages shows. */
  clicks: number[]
  isComplete: boolean
  /** One of our pictures is an image instead of shapes. */
  hasImage: boolean
  hasLongLink: boolean
}

function createPlaceholder({ box, alt }: ImageRegion, theme: PptxTheme): Shape {
  const lines = [translate('pptx-placeholder'), alt].filter(Boolean)
  const paragraphs = lines.map(text => ({ runs: [{ text, size: 18, color: theme.mutedText }] }))
  return { type: 'text', role: 'other', box, paragraphs, fill: theme.surface, padding: PLACEHOLDER_PADDING }
}

async function convertSlide(page: Element, ids: string[], css: string, theme: PptxTheme): Promise<ConvertedSlide> {
  const { needsBackdrop, obstacles, longLinks, ...content } = await readSlide(page, ids, true)
  let isComplete = page.querySelector('.missing-scene') === null
  let withText: Promise<HTMLImageElement> | undefined
  let withoutText: typeof withText
  const rasterize = async (region: ImageRegion): Promise<Shape> => {
    try {
      const original = await loadOriginalImage(
        region,
        async url => new Uint8Array(await (await fetch(url)).arrayBuffer()),
      )
      if (original) return original
      if (!region.hasVideo) {
        const drawing =
          region.role === 'inline'
            ? (withText ??= drawSlide(page, css))
            : (withoutText ??= drawSlide(page, css + HIDE_TEXT_CSS))
        const image = await cropSlide(await drawing, region.box, region.isPhoto ? 'jpeg' : 'png')
        const { box, alt, role, click } = region
        return { type: 'image', box, alt, image, role, click }
      }
    } catch {
      // The browser refused to draw it. The placeholder and the warning report that.
    }
    isComplete = false
    return createPlaceholder(region, theme)
  }
  const shapes = await Promise.all(
    content.shapes.map(async shape => (shape.type === 'region' ? rasterize(shape) : shape)),
  )
  const converted = {
    id: page.id,
    clicks: readPrintedClicks(page),
    slide: { ...content, shapes },
    isComplete,
    hasImage: obstacles.length > 0,
    hasLongLink: longLinks.length > 0,
  }
  if (!needsBackdrop) return converted

  try {
    const { bytes } = await cropSlide(await drawSlide(page, css + HIDE_CONTENT_CSS), SLIDE_BOX, 'png')
    return { ...converted, slide: { ...converted.slide, backdrop: bytes } }
  } catch {
    return { ...converted, isComplete: false }
  }
}

/** Points links to slides at the IDs of their pages. */
function linkPages(container: Element, ids: string[]): void {
  const aliases = deck.value!.slides.map(({ frontmatter }) => frontmatter.routeAlias)
  for (const anchor of container.querySelectorAll('a[href^="/"], a[href^="#/"]')) {
    const name = anchor.getAttribute('href')!.replace(/^#?\//, '')
    const index = aliases.findIndex(alias => alias && [alias, encodeURI(String(alias))].includes(name))
    const id = ids[index >= 0 ? index : Number(name) - 1]
    if (id) anchor.setAttribute('href', `#${id}`)
  }
}

/** Downloads the slides as a PowerPoint file. Returns the numbers of the slides that need a remark. */
export async function savePptx({
  withNotes,
}: {
  withNotes: boolean
}): Promise<Record<'incomplete' | 'withImages' | 'withLongLinks', number[]>> {
  const { title, language, slides: sources } = deck.value!
  // Its own name keeps the private file apart from the one to hand out.
  const name = article.name.replace(/\.\w+$/, '') + (withNotes ? '-notes' : '')
  const theme = readTheme()
  const convertPages = async (container: HTMLElement, css: string): Promise<ConvertedSlide[]> => {
    const slideIds = sources.map((_, index) => `${index + 1}-page`)
    linkPages(container, slideIds)
    addAnswerPages([...container.children])
    const pages = [...container.children]
    const ids = pages.map(({ id }) => id)
    const results: ConvertedSlide[] = []
    for (const page of pages) results.push(await convertSlide(page, ids, css, theme))
    return results
  }
  const converted = await withPrintedSlides(convertPages, { printsVersions: true })
  const notes = sources.flatMap(({ note, frontmatter }, index) => {
    // Without steps, a slide has a second page only for its answer, which follows the choices.
    const pages = converted.filter(({ id }) => Number.parseInt(id) === index + 1)
    return listPageNotes(
      note,
      pages.map((_, page) => pages[0]!.clicks[page] ?? Number(frontmatter.itemClicks ?? 0)),
    )
  })
  const slides = converted.map(({ slide }, index) =>
    withNotes ? { ...slide, notes: convertNotesToText(notes[index]!) } : slide,
  )
  const bytes = createPptx({ title, language, theme, slides })
  download(`${name}.pptx`, new Blob([bytes as BlobPart], { type: PPTX_TYPE }))
  return {
    incomplete: converted.flatMap(({ isComplete }, index) => (isComplete ? [] : [index + 1])),
    withImages: converted.flatMap(({ hasImage }, index) => (hasImage ? [index + 1] : [])),
    withLongLinks: converted.flatMap(({ hasLongLink }, index) => (hasLongLink ? [index + 1] : [])),
  }
}
