import type { SlideTile } from '../../src/outline/attachments/arrange-sheets.ts'
import { Buffer } from 'node:buffer'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { PAGES_PER_SHEET } from '../../src/export/export-sheets.ts'
import { alignRows, arrangeSheets, chooseGrid, countSheets } from '../../src/outline/attachments/arrange-sheets.ts'

function createTiles(slides: { pages: number; hasFirstStep: boolean }[]): SlideTile[] {
  return slides.flatMap(({ pages, hasFirstStep }, number) =>
    Array.from({ length: pages + Number(hasFirstStep) }, (_, position) => ({
      number,
      label: `${number}.${position}`,
      image: Buffer.alloc(0),
      isOptional: hasFirstStep && position === 0,
    })),
  )
}

const listRequired = (tiles: SlideTile[]) => tiles.filter(({ isOptional }) => !isOptional)

it("never gives up a page of the PDF, or the figures' last image, for a first step", async () => {
  const slide = fc.record({ pages: fc.integer({ min: 1, max: 14 }), hasFirstStep: fc.boolean() })
  const slides = fc.array(slide, { minLength: 1, maxLength: 30 })

  const property = fc.property(slides, fc.nat(20), fc.integer({ min: 1, max: 20 }), (input, figures, maxImages) => {
    const tiles = createTiles(input)
    const required = listRequired(tiles)
    const sheets = arrangeSheets(tiles, countSheets(tiles, figures, maxImages)).slice(0, maxImages)

    expect(listRequired(sheets.flat())).toEqual(required.slice(0, maxImages * PAGES_PER_SHEET))
    expect(Math.max(...sheets.map(({ length }) => length))).toBeLessThanOrEqual(PAGES_PER_SHEET)
    if (figures > 0 && required.length <= (maxImages - 1) * PAGES_PER_SHEET)
      expect(sheets.length).toBeLessThan(maxImages)
  })
  await fc.assert(property, { seed: 1 })
})

it("keeps a slide's steps on one sheet, and in one row", () => {
  const tiles = createTiles([false, true, true, false, false].map(hasFirstStep => ({ pages: 1, hasFirstStep })))
  const rows = arrangeSheets(tiles, 2).map(sheet =>
    alignRows(sheet, chooseGrid(sheet))
      .map(({ label, startsRow }) => (startsRow ? `| ${label}` : label))
      .join(' '),
  )

  expect(rows).toEqual(['0.0 | 1.0 1.1', '2.0 2.1 3.0 4.0'])
})
