import type { Element } from '@xmldom/xmldom'
import type { PptxSlide, TextRun } from '../../src/pptx/types.ts'
import { expect, it } from 'vitest'
import { createPptx } from '../../src/pptx/create-pptx.ts'
import { readTemplate } from '../../src/pptx/template/read-template.ts'
import { BOX, createParagraph, createRun, createSlide, createText, roundTrip, THEME } from './create-slides.ts'
import { createTemplateParts, zipTemplate } from './create-template.ts'
import { findAll, readAttributes, readPptx } from './read-pptx.ts'

const ACCENT = THEME.accents[0]!

const createLink = (text: string, style: Partial<TextRun>) => ({ runs: [createRun(text, { link: 1, ...style })] })

/** Writes a slide in a template whose links are navy. */
function writeInTemplate(slide: PptxSlide, isDark: boolean): Element {
  const parts = createTemplateParts({ isDark })
  const path = 'ppt/theme/theme1.xml'
  const theme = String(parts[path]).replace('</a:clrScheme>', '<a:hlink><a:srgbClr val="0030A0"/></a:hlink>$&')
  const template = readTemplate(zipTemplate({ ...parts, [path]: theme }))

  return readPptx(createPptx({ title: '', language: 'en', theme: THEME, slides: [slide] }, template)).slides[0]!.root
}

it.each([
  ['the paper', { background: THEME.background }, []],
  ['the accent colour', { color: 'FFE0E8', background: ACCENT }, ['lt1']],
  ['orange', { background: 'E07020' }, ['dk1']],
  ['a dark band that covers the paper', { color: 'FFFFFF', background: THEME.background }, ['lt1']],
])('gives links on %s a readable colour of the theme', (_, style, names) => {
  const { root, links } = roundTrip(createSlide(createText('agenda', createLink('Frogs', style)))).slides[0]!

  expect(readAttributes(root, 'a:overrideClrMapping', 'hlink')).toEqual(names)
  expect(readAttributes(root, 'a:overrideClrMapping', 'folHlink')).toEqual(names)
  expect(findAll(root, 'a:highlight')).toEqual([])
  expect(links).toEqual(['ppt/slides/slide1.xml'])
})

it('highlights the fewer links if no colour suits all of them', () => {
  const plain = { paragraphs: [createLink('Frog', { background: THEME.background })] }
  const marked = { paragraphs: [createLink('Newt', { color: 'FFFFFF', background: ACCENT })], fill: ACCENT }
  const rows = [plain, marked, plain].map(cell => ({ height: 30, cells: [cell] }))
  const { root } = roundTrip(createSlide({ type: 'table', box: BOX, hasHeader: false, columnWidths: [868], rows }))
    .slides[0]!
  const highlighted = findAll(root, 'a:r').filter(run => findAll(run, 'a:highlight').length > 0)

  expect(highlighted.map(({ textContent }) => textContent)).toEqual(['Newt'])
  expect(readAttributes(highlighted[0]!, 'a:srgbClr', 'val')).toEqual(['FFFFFF'])
  expect(readAttributes(highlighted[0]!, 'a:schemeClr', 'val')).toEqual(['accent1'])
})

it("gives the links on a template's dark divider its text colour, and keeps the rest of its colour map", () => {
  const divider = createSlide(
    createText('title', createParagraph('Frogs')),
    createText('agenda', createLink('Newts', { background: 'FFFFFF' })),
  )
  const root = writeInTemplate({ ...divider, kind: 'section' }, true)

  expect(['hlink', 'bg1', 'tx1'].flatMap(name => readAttributes(root, 'a:overrideClrMapping', name))).toEqual([
    'lt1',
    'dk1',
    'lt1',
  ])
})

it("keeps a template's link colour where it is readable", () => {
  const slide = createSlide(createText('body', createLink('Newts', { background: 'E0E0D0' })))
  expect(readAttributes(writeInTemplate(slide, false), 'a:overrideClrMapping', 'hlink')).toEqual([])
})
