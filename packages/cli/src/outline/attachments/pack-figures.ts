/** Puts several figures on one image, if a call can't have one for each. */
import type { Page } from 'playwright-core'
import type { Attachment, FigureImage } from './types.ts'
import { Buffer } from 'node:buffer'
import { withPage } from '../../browser/shared-browser.ts'
import { MAX_SIZE } from './limits.ts'

export interface PackedFigure {
  path: string
  image: FigureImage
}

/** With more, their labels are unreadable. */
export const FIGURES_PER_SHEET = 6
const JPEG_QUALITY = 90
const LABELS = 'ABCDEF'

const STYLE = `
  body { display: grid; grid-template-columns: repeat(var(--columns), 1fr); gap: 16px; margin: 16px;
    background: #5c5c5c; color: #fff; font: 600 22px/32px system-ui, sans-serif }
  figure { margin: 0; min-width: 0 }
  img { display: block; max-width: 100%; max-height: var(--height) }`
/** A label and a gap, in px. */
const ROW_OVERHEAD = 56
/** Lower than a sheet, which is then as high as its content. */
const VIEWPORT_HEIGHT = 400

async function renderFigureSheet(page: Page, figures: PackedFigure[]): Promise<Uint8Array> {
  const columns = figures.length > 2 ? 2 : 1
  const height = Math.floor(MAX_SIZE.height / Math.ceil(figures.length / columns)) - ROW_OVERHEAD
  const tiles = figures.map(({ image: { data, extension } }, index) => {
    const url = `data:image/${extension === 'png' ? 'png' : 'jpeg'};base64,${Buffer.from(data).toString('base64')}`
    return `<figure>${LABELS[index]}<img src="${url}"></figure>`
  })

  await page.setViewportSize({ width: MAX_SIZE.width, height: VIEWPORT_HEIGHT })
  await page.setContent(
    `<!doctype html><style>${STYLE}</style><body style="--columns: ${columns}; --height: ${height}px">${tiles.join('')}`,
  )
  return page.screenshot({ fullPage: true, type: 'jpeg', quality: JPEG_QUALITY })
}

async function createAttachment(figures: PackedFigure[], number: number): Promise<Attachment> {
  if (figures.length === 1) {
    const { path, image } = figures[0]!
    return { name: `figure-${number}.${image.extension}`, data: image.data, description: `the article's image ${path}` }
  }

  const paths = figures.map(({ path }, index) => `${LABELS[index]} is ${path}`)
  return {
    name: `figure-${number}.jpg`,
    data: await withPage({ offline: true }, page => renderFigureSheet(page, figures)),
    description: `several of the article's images, each below its letter: ${paths.join(', ')}`,
  }
}

/** Spreads figures evenly over at most `count` images, which must have room for them. */
export async function packFigures(figures: PackedFigure[], count: number): Promise<Attachment[]> {
  const remaining = [...figures]
  const attachments: Attachment[] = []
  while (remaining.length > 0) {
    const share = Math.max(1, Math.floor(remaining.length / (count - attachments.length)))
    attachments.push(await createAttachment(remaining.splice(0, share), attachments.length + 1))
  }
  return attachments
}
