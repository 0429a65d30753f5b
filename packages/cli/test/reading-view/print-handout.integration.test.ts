import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { compileArticle } from '../../src/deck/compile.ts'
import { loadPdfjs, withPdfDocument } from '../../src/export/pdf/load-pdfjs.ts'
import { prepareDeckReading } from '../../src/reading-view/prepare-from-deck.ts'
import { printHandout } from '../../src/reading-view/print-handout.ts'
import { createProject } from '../run-podium.ts'

/** The fill colour of the first page's text that contains a character. */
async function findTextColour(bytes: Uint8Array, character: string) {
  const { OPS } = await loadPdfjs()
  const { fnArray, argsArray } = await withPdfDocument(bytes, async pdf => (await pdf.getPage(1)).getOperatorList())
  const hasCharacter = (glyphs: { unicode?: string }[]) => glyphs.some(({ unicode }) => unicode === character)
  const shownAt = fnArray.findIndex((operator, index) => operator === OPS.showText && hasCharacter(argsArray[index][0]))

  expect(shownAt).toBeGreaterThan(0)
  return argsArray[fnArray.lastIndexOf(OPS.setFillRGBColor, shownAt)][0]
}

it("prints code without a grammar in a light colour, on the dark panel of a site's handout", async () => {
  const folder = createProject({ 'a.md': '---\nlang: en\n---\n\n# Graphs\n\n## One\n\n```dot\nZ -> Z\n```\n' })
  const deck = await compileArticle(join(folder, 'a.md'), { outDir: join(folder, 'deck') })
  await printHandout(await prepareDeckReading(deck, { links: {} }), { a4: join(folder, 'a.pdf') })

  expect(await findTextColour(await readFile(join(folder, 'a.pdf')), 'Z')).toMatch(/^#(?:[d-f]\w){3}$/)
})
