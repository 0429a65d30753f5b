import type { PdfContent } from '../../packages/cli/test/read-pdf.ts'
import type { SourceSlide } from './source-slides.ts'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { normalizePdfText } from '../../packages/cli/src/export/pdf/read-pdf.ts'
import { readPdf } from '../../packages/cli/test/read-pdf.ts'
import { getPageCounter } from '../../packages/client/src/slide/page-counter.ts'
import { getBuiltSite } from './built-site.ts'
import { decksToTest, readSourceSlides } from './source-slides.ts'

/** A CSS pixel in points. */
const PT_PER_PX = 0.75

/** French writes 18:05 as "18 h 05", and 18:00 as "18 h". */
function normalizeTimes(text: string): string {
  return text.replaceAll(/(?<=\d)\s+h\b(?:\s+(\d\d))?/g, (_, minutes = '00') => `:${minutes}`)
}

describe.each(decksToTest)('the PDF in $language', ({ language, entry }) => {
  let pdf: PdfContent
  beforeAll(async () => {
    pdf = await readPdf(await readFile(join(await getBuiltSite(), language, 'slides.pdf')))
  })

  /** Finds a slide's first page. A scene has further pages for its steps. */
  const findPage = ({ number }: SourceSlide) =>
    pdf.labels.findIndex(label => label === `${number}` || label === `${number}.1`)

  it('has a titled page per slide, and extra pages for scenes', async () => {
    const slides = await readSourceSlides(entry)
    const slidesByNumber = new Map(slides.map(slide => [slide.number, slide]))
    const more = pdf.labels
      .filter(label => /\.(?:[2-9]|\d\d)$/.test(label))
      .map(Number.parseFloat)
      .map(Math.floor)
    expect([...new Set(more)]).toEqual(slides.filter(({ hasPages }) => hasPages).map(({ number }) => number))
    expect(pdf.pages).toHaveLength(slides.length + more.length)
    const untitled = pdf.pages.flatMap((text, page) =>
      normalizePdfText(text).includes(normalizePdfText(slidesByNumber.get(Number.parseInt(pdf.labels[page]!))!.title))
        ? []
        : [pdf.labels[page]],
    )
    expect(untitled).toEqual([])
  })

  it('contains every slide’s words as searchable text, without invisible characters', async () => {
    const absent = (await readSourceSlides(entry)).flatMap(slide => {
      const pageText = normalizePdfText(pdf.pages[findPage(slide)]!)
      return slide.words
        .filter(word => !pageText.includes(normalizePdfText(word)))
        .map(word => `slide ${slide.number}: ${word}`)
    })
    expect(absent).toEqual([])
    expect(pdf.pages.flatMap(text => text.match(/\S*[\u200B\u2060\u00AD\u02BC]\S*/g) ?? [])).toEqual([])
  })

  it('has no text below 14 px', () => {
    expect(pdf.minFontSize / PT_PER_PX).toBeGreaterThan(13.9)
  })

  it('shows the slide number on every page except the cover', async () => {
    const layouts = (await readSourceSlides(entry)).map(({ layout }) => layout)
    const unnumbered = pdf.labels.slice(1).filter((label, index) => {
      const { number, total } = getPageCounter(layouts, Number.parseInt(label))
      return !pdf.pages[index + 1]!.endsWith(`${number} / ${total}`)
    })
    expect(unnumbered).toEqual([])
  })

  it('shows the time of each page’s step in the footer', async () => {
    const clocks = new Map((await readSourceSlides(entry)).map(({ number, clock }) => [number, clock]))
    const clockChecks = pdf.pages.flatMap((text, at) => {
      const time = clocks.get(Number.parseInt(pdf.labels[at]!))![Number(/(?:step|étape) (\d+) /.exec(text)?.[1]) - 1]
      return time ? [[pdf.labels[at], normalizeTimes(text).includes(time)]] : []
    })
    expect(clockChecks.length).toBeGreaterThan(0)
    expect(clockChecks.filter(([, isShown]) => !isShown)).toEqual([])
  })

  it('is tagged, has a language and a title, and credits the article without naming its author as the talk’s', async () => {
    const [cover] = await readSourceSlides(entry)
    expect(pdf).toMatchObject({ isTagged: true, language, title: cover!.title })
    expect(pdf.subject).toContain('Pierre Baconnier')
    expect(pdf.author).toBe('')
  })

  it('has an outline of all slides, grouped by chapter', async () => {
    const slides = await readSourceSlides(entry)
    const firstChapter = slides.findIndex(({ opensChapter }) => opensChapter)
    expect(pdf.outline.map(({ title, level, page }) => ({ title: normalizePdfText(title), level, page }))).toEqual(
      slides.map((slide, index) => ({
        title: normalizePdfText(slide.title),
        level: index < firstChapter || slide.opensChapter ? 0 : 1,
        page: findPage(slide),
      })),
    )
  })

  it('has working internal links, and a description for every link and figure', () => {
    expect(pdf.links.filter(({ page }) => page !== undefined).length).toBeGreaterThan(0)
    expect(
      pdf.links.filter(
        ({ url: address, page, description }) =>
          (page === undefined && !address?.startsWith('https://')) || description === '',
      ),
    ).toEqual([])
    expect(pdf.figures.length).toBeGreaterThan(0)
    expect(pdf.figures.filter(description => description === '')).toEqual([])
  })
})
