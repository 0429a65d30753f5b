// @module-tag full
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { compileArticle } from '../../src/deck/compile.ts'
import { loadPdfjs, withPdfDocument } from '../../src/export/pdf/load-pdfjs.ts'
import { readTextItems } from '../../src/export/pdf/read-pdf.ts'
import { prepareDeckReading } from '../../src/reading-view/prepare-from-deck.ts'
import { printHandout } from '../../src/reading-view/print-handout.ts'
import { readPdf } from '../read-pdf.ts'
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

const CHAPTERS = ['Alpha', 'Bravo', 'Charlie']
const PARAGRAPH = 'A request passes through the cache before it reaches the server, which answers it. '.repeat(8)
const DIAGRAM = '```mermaid\nflowchart TB\n  Browser --> Proxy --> Origin\n```'

function createArticle(sectionsPerChapter: number): string {
  const chapters = CHAPTERS.map(title => [
    `## ${title}`,
    ...Array.from({ length: sectionsPerChapter }, (_, index) => [`### Part ${index + 1}`, PARAGRAPH, DIAGRAM]),
  ])
  return ['---\nlang: en\n---', '# Caching', ...chapters.flat(2)].join('\n\n')
}

/** In points: the first page's size, and the least distance of any text from an edge of its page. */
function measurePaper(bytes: Uint8Array) {
  return withPdfDocument(bytes, async pdf => {
    const gaps: number[] = []
    for (let number = 1; number <= pdf.numPages; number++) {
      const page = await pdf.getPage(number)
      const [left, bottom, right, top] = page.view as [number, number, number, number]
      for (const { transform, width, height } of await readTextItems(page)) {
        const [x, y] = transform.slice(4) as [number, number]
        gaps.push(x - left, right - x - width, y - bottom, top - y - height)
      }
    }

    const { width, height } = (await pdf.getPage(1)).getViewport({ scale: 1 })
    return { size: [Math.round(width), Math.round(height)], margin: Math.min(...gaps) }
  })
}

it.each([
  ['short', 4],
  ['long', 10],
])('prints a %s handout whole on both papers, with the right page numbers', async (_, sectionsPerChapter) => {
  const folder = createProject({ 'a.md': createArticle(sectionsPerChapter) })
  const deck = await compileArticle(join(folder, 'a.md'), { outDir: join(folder, 'deck') })
  const outputs = { a4: join(folder, 'a4.pdf'), letter: join(folder, 'letter.pdf') }
  await printHandout(await prepareDeckReading(deck), outputs)

  for (const [file, size] of [
    [outputs.a4, [595, 842]],
    [outputs.letter, [612, 792]],
  ] as const) {
    const bytes = await readFile(file)
    const paper = await measurePaper(bytes)
    expect(paper.size).toEqual(size)
    expect(paper.margin).toBeGreaterThan(18)

    const { pages } = await readPdf(bytes)
    const contents = CHAPTERS.map(title => `${title} ${pages.findLastIndex(text => text.includes(title)) + 1}`)
    expect(pages[0]).toContain(contents.join(' '))
    expect(pages.join(' ').match(/Proxy/g)).toHaveLength(CHAPTERS.length * sectionsPerChapter)
  }
})
