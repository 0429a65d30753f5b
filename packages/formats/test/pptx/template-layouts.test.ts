import type { Element } from '@xmldom/xmldom'
import type { PptxSlide, Shape, TextRun } from '../../src/pptx/types.ts'
import type { TestMaster } from './create-template.ts'
import { describe, expect, it } from 'vitest'
import { createPptx } from '../../src/pptx/create-pptx.ts'
import { readTemplate } from '../../src/pptx/template/read-template.ts'
import { BOX, createParagraph, createRun, createSlide, createText, THEME } from './create-slides.ts'
import { createCustomTemplate, renderFrame, renderPlaceholder } from './create-template.ts'
import { findAll, readAttributes, readParagraphs, readPptx } from './read-pptx.ts'

/** In percent of the slide. */
type Area = [x: number, y: number, width: number, height: number]

const EMU_PER_PERCENT = { x: 91_440, y: 68_580 }

const toEmu = (area: Area) => area.map((length, index) => length * EMU_PER_PERCENT[index % 2 === 0 ? 'x' : 'y'])
const place = (type: string, index: number, area?: Area, prompt?: string) =>
  renderPlaceholder(`type="${type}" idx="${index}"`, area && toEmu(area), prompt)
const renderLogo = (area: Area) =>
  `<p:pic><p:blipFill><a:blip r:embed="logo"/></p:blipFill><p:spPr>${renderFrame(toEmu(area))}</p:spPr></p:pic>`
const renderBand = (area: Area, color: string) =>
  `<p:sp><p:spPr>${renderFrame(toEmu(area))}<a:prstGeom prst="rect"/><a:solidFill><a:srgbClr val="${color}"/></a:solidFill></p:spPr></p:sp>`

const LOGO = renderLogo([90, 0, 10, 4])
const CONTENT = [place('title', 0), place('body', 1)]
const COVER = [place('ctrTitle', 0, [8, 15, 84, 20]), place('subTitle', 1, [8, 35, 84, 12])]
const DIVIDER = [place('title', 0, [8, 40, 84, 20]), place('body', 1, [8, 62, 84, 10])]

function listChoices(masters: TestMaster[], slides?: string[]): (string | undefined)[] {
  const { masterName, looks } = readTemplate(createCustomTemplate(masters, slides))
  return [masterName, looks.cover.layoutName, looks.section.layoutName, looks.content.layoutName]
}

function exportSlide(slide: PptxSlide, master: Omit<TestMaster, 'name'>): Element[] {
  const template = readTemplate(createCustomTemplate([{ name: 'School', ...master }]))
  const bytes = createPptx({ title: 'Ponds', language: 'en', theme: THEME, slides: [slide] }, template)
  return findAll(readPptx(bytes).slides[0]!.root, 'p:sp')
}

function readArea(shape: Element): { top: number; right: number; bottom: number } {
  const read = (tag: string, name: string) => Number(readAttributes(shape, tag, name)[0])
  return {
    top: read('a:off', 'y') / EMU_PER_PERCENT.y,
    right: (read('a:off', 'x') + read('a:ext', 'cx')) / EMU_PER_PERCENT.x,
    bottom: (read('a:off', 'y') + read('a:ext', 'cy')) / EMU_PER_PERCENT.y,
  }
}

describe('the choice of master', () => {
  const plain = { name: 'Plain', layouts: { 'p1:title': COVER, 'p2:secHead': DIVIDER, 'p3:obj': CONTENT } }
  const brand = { name: 'Brand', artwork: LOGO, layouts: { b1: COVER, b2: CONTENT } }

  it.each([
    ['the one with slides', [plain, { ...brand, artwork: '' }], ['b2'], ['Brand', 'b1', 'b1', 'b2']],
    ['the one with slides, even if only a cover', [brand, plain], ['p1'], ['Plain', 'p1', 'p2', 'p3']],
    ['the one with more slides', [plain, brand], ['b1', 'p3', 'b2'], ['Brand', 'b1', 'p2', 'b2']],
    ['the one with artwork', [plain, brand], [], ['Brand', 'b1', 'b1', 'b2']],
  ])('prefers %s', (_, masters, slides, expected) => {
    expect(listChoices(masters, slides)).toEqual(expected)
  })

  it('takes covers and dividers from masters that have nothing else', () => {
    const covers = { name: 'Covers', artwork: LOGO, layouts: { c1: COVER, c2: DIVIDER } }
    const content = { name: 'Content', layouts: { text: CONTENT } }
    expect(listChoices([covers, content], ['c1', 'c2'])).toEqual(['Content', 'c1', 'c2', 'text'])
  })
})

describe('the choice of layouts', () => {
  const caption = [place('obj', 1, [5, 5, 90, 65]), place('title', 0, [5, 75, 50, 10])]
  const agenda = [place('title', 0, [12, 5, 80, 15]), place('obj', 1, [5, 22, 90, 72])]
  const choose = (layouts: TestMaster['layouts'], slides?: string[]) =>
    listChoices([{ name: 'School', layouts }], slides).slice(1)

  it.each([
    ['a title above the body', { 'caption:objTx': caption, 'text': CONTENT }, ['caption']],
    ['a layout in use', { 'other:obj': CONTENT, 'text': CONTENT }, ['text']],
    ["the master's title to an agenda's", { agenda, text: CONTENT }, ['agenda', 'text']],
  ])('prefers %s', (_, layouts, slides) => {
    expect(choose(layouts, slides).at(-1)).toBe('text')
  })

  it('recognizes a cover and a divider by their shape, but not a closing slide', () => {
    const closing = [...DIVIDER, '<p:sp><p:txBody><a:p><a:r><a:t>Thanks</a:t></a:r></a:p></p:txBody></p:sp>']
    expect(choose({ a: closing, b: DIVIDER, c: DIVIDER, d: CONTENT }, ['c', 'a'])).toEqual(['c', 'b', 'd'])
  })
})

// LibreOffice gives the subtitle the frame of the master's body.
const RESAVED_COVER = [place('title', 0, [8, 30, 84, 20]), place('subTitle', 1)]

it("takes the first slide's layout as the cover, however large its subtitle is", () => {
  const layouts = {
    other: [place('title', 0), place('subTitle', 1, [8, 35, 84, 12])],
    first: RESAVED_COVER,
    text: CONTENT,
  }
  expect(listChoices([{ name: 'School', layouts }], ['first'])[1]).toBe('first')
})

describe('a cover', () => {
  const byline: TextRun[] = [
    createRun('Ada', { field: 'author' }),
    createRun('  '),
    createRun('May', { field: 'date' }),
  ]
  const createCover = (subtitle: string): PptxSlide => ({
    ...createSlide(
      createText('title', createParagraph('Ponds')),
      createText('body', createParagraph(subtitle)),
      createText('other', { runs: byline }),
      createText('agenda', createParagraph('Frogs')),
    ),
    kind: 'cover',
  })
  const exportCover = (cover: string[], subtitle = 'A year') =>
    exportSlide(createCover(subtitle), { layouts: { cover, text: CONTENT } }).slice(1)
  const listSizes = (shapes: Element[]) => shapes.flatMap(shape => readAttributes(shape, 'a:rPr', 'sz')).map(Number)

  it.each([
    ['from top to bottom', ['', '', ''], [['Ada'], ['May']]],
    ['by their prompts', ['Date', 'Institution', "Speaker's name"], [['May'], ['Ada']]],
  ])('fills its other placeholders %s', (_, prompts, expected) => {
    const others = prompts.map((prompt, index) => place('body', 13 + index, [30, 55 + 10 * index, 40, 8], prompt))
    expect(exportCover([...COVER, ...others]).map(readParagraphs)).toEqual([['A year'], ...expected])
  })

  it('has its text below the title if the subtitle would cover that', () => {
    const [text] = exportCover([place('ctrTitle', 0, [8, 30, 84, 20]), place('subTitle', 1)])
    expect(readParagraphs(text!)).toContain('A year')
    expect(readArea(text!).top).toBeGreaterThan(49)
  })

  it('has the agenda only if there is room', () => {
    const tall = [place('ctrTitle', 0), place('subTitle', 1, [8, 35, 84, 40])]
    expect(exportCover(tall).flatMap(readParagraphs)).toEqual(['A year', 'Ada', 'May', 'Frogs'])
    expect(exportCover(COVER).flatMap(readParagraphs)).toEqual(['A year', 'Ada · May'])
  })

  it("gives a subtitle the title's colour if its own can't be read", () => {
    const tint = '<a:solidFill><a:schemeClr val="tx1"><a:tint val="75000"/></a:schemeClr></a:solidFill>'
    const style = `<a:lstStyle><a:lvl1pPr><a:defRPr>${tint}</a:defRPr></a:lvl1pPr></a:lstStyle>`
    const cover = [
      place('ctrTitle', 0),
      place('subTitle', 1, [8, 35, 84, 40], 'Subtitle').replace('<a:p>', `${style}$&`),
    ]
    const listColors = (backdrop: string) =>
      new Set(readAttributes(exportCover([renderBand([0, 0, 100, 100], backdrop), ...cover])[0]!, 'a:schemeClr', 'val'))

    expect(listColors('A0A0A0')).toEqual(new Set(['tx1']))
    expect(listColors('FFFFFF')).toEqual(new Set())
  })

  it("doesn't inherit a hanging indent without a bullet", () => {
    const style = '<a:lstStyle><a:lvl1pPr marL="457200" indent="-317500"><a:buNone/></a:lvl1pPr></a:lstStyle>'
    const subtitle = place('subTitle', 1, [8, 35, 84, 12], 'Subtitle').replace('<a:p>', `${style}$&`)
    expect(readAttributes(exportCover([place('ctrTitle', 0), subtitle])[0]!, 'a:pPr', 'marL')).toEqual(['0', '0'])
  })

  it('extends its subtitle downwards instead of shrinking it below 14 pt', () => {
    const shapes = exportCover(COVER, 'A year by the pond. '.repeat(12))
    expect(new Set(listSizes(shapes))).toEqual(new Set([1400]))
    expect(readArea(shapes[0]!).top).toBeCloseTo(35)
    expect(readArea(shapes[0]!).bottom).toBeGreaterThan(50)
  })
})

it('widens a placeholder that is too narrow for the slide number', () => {
  const slide = { ...createSlide(), slideNumber: { box: BOX, size: 14, color: THEME.text } }
  const [number] = exportSlide(slide, { layouts: { text: [...CONTENT, place('sldNum', 12, [90, 92, 2.5, 6])] } })
  expect(readArea(number!).right).toBeGreaterThan(93)
})

describe('artwork', () => {
  const band = renderBand([0, 92, 100, 8], '202060')
  const group =
    '<p:grpSp><p:grpSpPr><a:xfrm><a:off x="0" y="3429000"/><a:ext cx="9144000" cy="3429000"/><a:chOff x="0" y="0"/>' +
    `<a:chExt cx="9144000" cy="6858000"/></a:xfrm></p:grpSpPr>${renderBand([0, 84, 100, 16], '202060')}</p:grpSp>`
  const exportFooter = (artwork: string, ...placeholders: string[]) =>
    exportSlide(createSlide(createText('footer', createParagraph('Pond school'))), {
      artwork,
      layouts: { text: [...CONTENT, ...placeholders] },
    })[0]!

  it.each([
    ['a dark band', band],
    ['a dark band in a group', group],
  ])('makes the footer white on %s', (_, artwork) => {
    const footer = exportFooter(artwork)
    expect(readAttributes(footer, 'a:srgbClr', 'val')).toEqual(['FFFFFF'])
    expect(readArea(footer).top).toBeGreaterThan(92)
  })

  it.each([
    ['a thin band', renderBand([0, 98, 100, 2], '202060'), 98],
    ['an image', renderLogo([0, 94, 100, 6]), 94],
  ])('moves the footer above %s', (_, artwork, top) => {
    const footer = exportFooter(artwork)
    expect(readAttributes(footer, 'a:schemeClr', 'val')).toEqual(['tx1'])
    expect(readArea(footer).bottom).toBeLessThanOrEqual(top)
  })

  it("recolours the template's own footer only if it can't be read", () => {
    const style = '<a:lvl1pPr><a:defRPr><a:solidFill><a:srgbClr val="303070"/></a:solidFill></a:defRPr></a:lvl1pPr>'
    const footer = place('ftr', 11, [20, 93, 60, 6], 'Footer').replace('<a:p>', `<a:lstStyle>${style}</a:lstStyle>$&`)
    expect(readAttributes(exportFooter(band, footer), 'a:srgbClr', 'val')).toEqual(['FFFFFF'])
    expect(findAll(exportFooter('', footer), 'a:solidFill')).toEqual([])
  })

  it('narrows a title only if it would run into a logo', () => {
    const master = { artwork: renderLogo([84, 4, 12, 14]), layouts: { text: CONTENT } }
    const exportTitle = (text: string) =>
      exportSlide(createSlide(createText('title', createParagraph(text))), master)[0]!

    expect(readArea(exportTitle('What lives in the pond behind our school')).right).toBeLessThanOrEqual(84.5)
    expect(findAll(exportTitle('Frogs'), 'a:xfrm')).toEqual([])
  })

  it.each<Shape>([
    { type: 'vector', box: BOX, geometry: { type: 'rect' }, fill: { color: 'E08030' } },
    createText('body', createParagraph('Frogs')),
  ])('keeps a $type shape off a logo that reaches into the content', shape => {
    const master = { artwork: renderLogo([82, 65, 18, 35]), layouts: { text: CONTENT } }
    expect(readArea(exportSlide(createSlide(shape), master)[0]!).right).toBeLessThanOrEqual(82.5)
  })
})
