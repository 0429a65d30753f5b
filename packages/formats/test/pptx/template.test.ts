import type { PptxSlide, Shape } from '../../src/pptx/types.ts'
import { strFromU8 } from 'fflate'
import { expect, it } from 'vitest'
import { createPptx } from '../../src/pptx/create-pptx.ts'
import { readTemplate, TemplateError } from '../../src/pptx/template/read-template.ts'
import { BOX, createFile, createParagraph, createRun, createSlide, createText, PNG, THEME } from './create-slides.ts'
import { BODY_BOX, createTemplateParts, zipTemplate } from './create-template.ts'
import { findAll, readAttributes, readParagraphs, readPptx, readPptxText } from './read-pptx.ts'

const BULLET = { marker: { type: 'bullet', character: '•' } } as const

const createTitle = (text: string) => createText('title', createParagraph(text))
const write = (slides: PptxSlide[], template = zipTemplate()) =>
  createPptx({ title: 'Ponds', language: 'en', theme: THEME, slides }, readTemplate(template))
const editPart = (path: string, from: string | RegExp, to: string) => {
  const parts = createTemplateParts()
  return zipTemplate({ ...parts, [path]: String(parts[path]).replace(from, to) })
}

it('chooses layouts by their placeholders, and reads their colours', () => {
  const { cover, section, content } = readTemplate(zipTemplate(createTemplateParts({ isDark: true }))).looks
  expect([cover, section, content].map(({ layoutName }) => layoutName)).toEqual(['Couverture', 'Couverture', 'Contenu'])
  expect(content).toMatchObject({ background: '203040', text: 'FAFAF0', accents: ['E08030', '30A0C0'] })
})

it("leaves a title's and a list's position, font and bullets to the layout", () => {
  const list = createText('body', createParagraph('Frogs', BULLET), createParagraph('Newts', { ...BULLET, click: 1 }))
  const slide = { ...createSlide(createTitle('Ponds'), list), slideNumber: { box: BOX, size: 14, color: THEME.text } }
  const { slides, parts } = readPptx(write([{ ...slide, notes: 'Ask' }]))
  const { root, title, body, notes, clicks } = slides[0]!

  expect({ title, body, notes, clicks }).toEqual({
    title: 'Ponds',
    body: ['Frogs', 'Newts'],
    notes: 'Ask',
    clicks: [['Newts']],
  })
  expect(readAttributes(root, 'p:ph', 'idx')).toEqual(['0', '17', '12'])
  expect(String(root)).not.toMatch(/<a:(?:xfrm|solidFill|buChar|buNone|latin)| sz="/)
  expect(strFromU8(parts['ppt/presentation.xml']!)).toContain('<p:sldSz cx="9144000" cy="6858000"/>')
})

it('gives all titles one size, except for an extremely long one', () => {
  const titles = ['Frogs', 'Why frogs leave the pond in summer, and where they go', 'Frogs and newts '.repeat(20)]
  const { slides } = readPptx(write(titles.map(title => createSlide(createTitle(title)))))
  const [short, long, longest] = slides.map(({ root }) => Number(readAttributes(root, 'a:rPr', 'sz')[0]))

  expect(short).toBe(long)
  expect(long).toBeLessThan(4000)
  expect(longest).toBeLessThan(long!)
  expect(findAll(slides[0]!.root, 'a:normAutofit')).toHaveLength(1)
})

it("scales other content into the body's area, with its proportions", () => {
  const box = { x: 56, y: 120, width: 868, height: 380 }
  const shape: Shape = { type: 'vector', box, geometry: { type: 'ellipse' }, fill: { color: 'E08030' } }
  const { root } = readPptx(write([createSlide(createTitle('Ponds'), shape)])).slides[0]!
  const [x, y] = ['x', 'y'].map(name => Number(readAttributes(root, 'a:off', name)[0])) as [number, number]
  const [width, height] = ['cx', 'cy'].map(name => Number(readAttributes(root, 'a:ext', name)[0])) as [number, number]

  expect(width / height).toBeCloseTo(box.width / box.height)
  expect(Math.min(x - BODY_BOX[0], y - BODY_BOX[1], BODY_BOX[0] + BODY_BOX[2] - x - width)).toBeGreaterThanOrEqual(0)
  expect(readAttributes(root, 'a:schemeClr', 'val')).toEqual(['accent1'])
})

it("keeps a cover's credit, and the footer of a layout that has no place for one", () => {
  const cover = createSlide(createTitle('Ponds'), createText('other', createParagraph('Photo: Ada')))
  const content = createSlide(createTitle('Frogs'), createText('footer', createParagraph('Pond school')))
  const { slides } = readPptx(write([{ ...cover, kind: 'cover' }, content]))

  expect(slides[0]!.body).toEqual(['Photo: Ada'])
  expect(readParagraphs(slides[1]!.root)).toEqual(['Frogs', 'Pond school'])
})

it('copies all layouts and the logo, but nothing private', () => {
  const bytes = write([createSlide(createTitle('Ponds'))])
  const { parts } = readPptx(bytes)
  const listParts = (folder: string) =>
    Object.keys(parts).filter(path => new RegExp(`^ppt/${folder}/[^/]+$`).test(path))
  const master = strFromU8(parts[listParts('slideMasters')[0]!]!)

  expect(readPptxText(bytes)).not.toMatch(/ZQ|External/)
  expect(['slideLayouts', 'media'].map(folder => listParts(folder).length)).toEqual([3, 1])
  expect(master.match(/Logo|Remote/g)).toEqual(['Logo'])

  const ids = (master + strFromU8(parts['ppt/presentation.xml']!)).match(/ id="2\d{9}"/g)
  expect(new Set(ids).size).toBe(4)
})

it.each([
  ['logo.tmp', '<Default Extension="TMP" ContentType="image/png"/>', 'png'],
  ['logo', '<Override PartName="/ppt/media/logo" ContentType="image/png"/>', 'png'],
  ['logo.bin', '<Default Extension="bin" ContentType="image/x-emf"/>', 'emf'],
  ['logo.PNG', '<Default Extension="png" ContentType="application/octet-stream"/>', 'png'],
  ['logo.pict', '<Default Extension="pict" ContentType="image/x-pict"/>', undefined],
])('copies %s by its content type, or reports it', (name, type, extension) => {
  const parts = createTemplateParts()
  const path = 'ppt/slideMasters/_rels/master.xml.rels'
  const template = zipTemplate({
    ...parts,
    '[Content_Types].xml': `<Types>${type}</Types>`,
    [path]: String(parts[path])
      .replace('logo.png', name)
      .replace(/https:\S*ZQremote\S* \S*External/, `../media/${name}`),
    [`ppt/media/${name}`]: PNG,
  })
  const media = Object.keys(readPptx(write([createSlide()], template)).parts).filter(path => path.includes('/media/'))

  expect(media.map(path => path.split('.').at(-1))).toEqual(extension ? [extension] : [])
  expect(readTemplate(template).incompleteLayouts).toEqual(extension ? [] : [''])
})

it('gives a nested item its own bullet if the master has no style for its level', () => {
  const list = createText('body', createParagraph('Frogs', BULLET), createParagraph('Green', { ...BULLET, level: 1 }))
  const { root } = readPptx(write([createSlide(list)])).slides[0]!
  expect(findAll(root, 'a:p').map(item => readAttributes(item, 'a:buChar', 'char'))).toEqual([[], ['•']])
})

it('states the size and colour if the master has no styles to inherit, as LibreOffice saves it', () => {
  const sample =
    '<p:txBody><a:p><a:endParaRPr sz="3300"><a:solidFill><a:srgbClr val="ffffff"/></a:solidFill></a:endParaRPr></a:p></p:txBody>'
  const parts = createTemplateParts()
  const path = 'ppt/slideMasters/master.xml'
  const master = String(parts[path])
    .replace(/<p:txStyles>.*<\/p:txStyles>/, '')
    .replace('</p:sp>', `${sample}$&`)
  const { root } = readPptx(write([createSlide(createTitle('Ponds'))], zipTemplate({ ...parts, [path]: master })))
    .slides[0]!

  expect(readAttributes(root, 'a:rPr', 'sz')).toEqual(['3300'])
  expect(readAttributes(root, 'a:srgbClr', 'val')).toEqual(['FFFFFF'])
})

it('keeps the colour of a whole item, and moves a formula with its title', () => {
  const answer = { runs: [createRun('Two', { color: '11683F' })] }
  const list = { ...createText('body', createParagraph('One or three'), answer), box: { ...BOX, y: 300 } }
  const formula: Shape = { type: 'image', role: 'inline', box: BOX, alt: 'x', image: { format: 'png', bytes: PNG } }
  const { root, title } = readPptx(write([createSlide(formula, createTitle('Mean'), list)])).slides[0]!

  expect(title).toBe('Mean')
  expect(Math.max(...readAttributes(root, 'a:off', 'y').map(Number))).toBeLessThan(BODY_BOX[1])
  expect(readAttributes(findAll(root, 'p:sp').at(-1)!, 'a:srgbClr', 'val')).toEqual(['11683F'])
})

it('takes one of our own exports as a template', () => {
  const { slides } = readPptx(write([createSlide(createTitle('New'))], createFile(createSlide(createTitle('Old')))))
  expect(slides.map(({ title }) => title)).toEqual(['New'])
  expect(findAll(slides[0]!.layout, 'p:ph').length).toBeGreaterThan(0)
})

it.each([
  ['an empty file', () => new Uint8Array(), 'damaged'],
  ['a cut file', () => zipTemplate().subarray(0, 2000), 'damaged'],
  ['a master without a theme', () => editPart('ppt/theme/theme1.xml', /a:theme\b/g, 'a:other'), 'damaged'],
  ['an encrypted file', () => Uint8Array.of(0xd0, 0xcf, 0x11, 0xe0, 0xa1), 'encrypted'],
  [
    'a Word document',
    () => editPart('ppt/presentation.xml', /p:presentation/g, 'p:document'),
    'not a PowerPoint presentation',
  ],
  ['a strict file', () => editPart('ppt/presentation.xml', 'presentationml/2006', 'presentationml'), 'Strict'],
  ['no titles', () => editPart('ppt/slideMasters/master.xml', 'type="title"', 'type="dt"'), 'no layout'],
  ['a huge layout', () => editPart('ppt/slideLayouts/layout1.xml', /$/, ' '.repeat(20_000_000)), 'more than 20 MB'],
])('refuses %s', (_, create, message) => {
  const bytes = create()
  expect(() => readTemplate(bytes)).toThrow(
    expect.objectContaining({ name: TemplateError.name, message: expect.stringContaining(message) }),
  )
})
