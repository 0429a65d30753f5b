import type { Buffer } from 'node:buffer'
import type { Page } from 'playwright-core'
import type { PrintViewOptions } from './pdf/export-pdf.ts'
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { withPage } from '../browser/shared-browser.ts'
import { writeOutputFolder } from '../safe-write/folder.ts'
import { capturePages } from './export-png.ts'

export interface SheetTile {
  label: string
  image: Buffer
  startsRow?: boolean
}

export interface SheetGrid {
  columns: number
  /** Of the whole sheet, in px. */
  width: number
}

/** With more, a sheet's text is unreadable once a viewer or a model has scaled it to its window. */
export const PAGES_PER_SHEET = 12
/** Each tile is 640 px wide. */
const GRID: SheetGrid = { columns: 3, width: 1984 }
/** Lower than one row, so a sheet is as high as its content. In a tiny window, a screenshot can hang. */
const VIEWPORT_HEIGHT = 400

const STYLE = `
  body { display: grid; grid-template-columns: repeat(var(--columns), 1fr); gap: 16px; margin: 16px;
    background: #5c5c5c; color: #fff; font: 600 22px/32px system-ui, sans-serif }
  figure { margin: 0 }
  .starts-row { grid-column-start: 1 }
  img { display: block; width: 100% }`

/** Returns a PNG of the tiles, with a label above each. */
export async function renderSheet(page: Page, tiles: SheetTile[], { columns, width }: SheetGrid): Promise<Buffer> {
  const figures = tiles.map(({ label, image, startsRow }) => {
    const url = `data:image/png;base64,${image.toString('base64')}`
    return `<figure class="${startsRow ? 'starts-row' : ''}">${label}<img src="${url}"></figure>`
  })

  await page.setViewportSize({ width, height: VIEWPORT_HEIGHT })
  await page.setContent(`<!doctype html><style>${STYLE}</style><body style="--columns: ${columns}">${figures.join('')}`)
  return page.screenshot({ fullPage: true })
}

/**
 * Exports contact sheets into the folder `out`: `sheet-1.png` and so on, with a number above each slide.
 * @returns the number of sheets
 */
export async function exportSheets(options: PrintViewOptions): Promise<number> {
  const tiles: SheetTile[] = []
  const addTile = async (name: string, image: Buffer) => {
    const label = name.replace(/^0+|\.png$/g, '').replace(/-0*(\d+)/, ', page $1')
    tiles.push({ label, image })
  }
  let count = 0
  await writeOutputFolder({ path: options.out, keepsEdits: true }, async draft => {
    await mkdir(draft)
    await capturePages({ ...options, scale: 1 }, addTile)
    await withPage({}, async page => {
      while (tiles.length > 0) {
        const sheet = await renderSheet(page, tiles.splice(0, PAGES_PER_SHEET), GRID)
        await writeFile(join(draft, `sheet-${++count}.png`), sheet)
      }
    })
  })
  return count
}
