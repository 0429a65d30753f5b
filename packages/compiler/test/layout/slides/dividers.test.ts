import type { CompileOptions } from '../../../src/model/compile-options.ts'
import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'

const compileDeck = (body: string, options: Partial<CompileOptions> = {}) =>
  compile(`---\ntitle: Ponds\nlang: en\n---\n\n${body}\n`, { file: 'a.md', ...options })

function listDividers(body: string): string[] {
  return compileDeck(body).slides.flatMap(({ layout, title }) => (layout === 'section' ? [toPlainText(title)] : []))
}

const createPart = (title: string, introduction = '') =>
  `## ${title}\n\n${introduction}\n\n### In ${title}\n\nText.\n\n### Beyond ${title}\n\nText.\n\n`
const PARTS = createPart('Frogs') + createPart('Toads')
const NEWTS = '## Newts\n\nNewts keep their tails.\n\n---\n\nThey can grow new ones.\n\n'

describe('dividers', () => {
  it('are for all chapters, including those that begin with content or have no subsections', () => {
    expect(listDividers(PARTS + createPart('Fish', '- Carp\n- Pike') + NEWTS)).toEqual([
      'Frogs',
      'Toads',
      'Fish',
      'Newts',
    ])
  })

  it('are for none if only one chapter has subsections', () => {
    expect(listDividers(createPart('Frogs') + NEWTS)).toEqual([])
    expect(compileDeck(createPart('Frogs') + NEWTS).text).toMatch(/\bfrogs: "?in-frogs/)
  })

  it("aren't added to an article that has none", () => {
    expect(listDividers(createPart('Fish', '- Carp\n- Pike') + createPart('Eels', '- Conger\n- Moray'))).toEqual([])
  })

  it("aren't for an empty heading, which stays on a slide", () => {
    const body = `${PARTS}### Warts\n\n### Skin\n\nIt is dry.`

    expect(listDividers(body)).toEqual(['Frogs', 'Toads'])
    expect(toPlainText(compileDeck(body).slides.find(({ alias }) => alias === 'warts')!.body)).toBe('Warts')
  })

  it("leave the heading's URL and directives to the chapter's first slide", () => {
    const { slides } = compileDeck(PARTS + NEWTS.replace('\n\n', '\n\n<!-- slide: question Why? -->\n\n'))

    expect(slides.filter(({ id }) => id === 'newts').map(({ alias, config }) => [alias, config.ask])).toEqual([
      ['newts-section', undefined],
      ['newts', { en: 'Why?' }],
      ['newts-2', undefined],
    ])
  })

  it.each([
    ['text', '## Newts\n\nNewts keep their tails.'],
    ['one subsection', '## Newts\n\n### Tails\n\nNewts keep their tails.'],
    ['an introduction and one subsection', '## Newts\n\nNewts keep their tails.\n\n### Skin\n\nIt is wet.'],
  ])("aren't for a chapter of one slide, with %s", (_, chapter) => {
    const { slides, text, warnings } = compileDeck(PARTS + chapter)

    expect(listDividers(PARTS + chapter)).toEqual(['Frogs', 'Toads'])
    expect(toPlainText(slides.flatMap(({ body }) => body))).toContain('Newts keep their tails.')
    expect(text).toMatch(/routeAlias: newts\n|\bnewts: tails/)
    expect(warnings).toEqual([])
  })

  it.each(['slide: layout section', 'slide: this, title Newts', 'note: Show the jar.'])(
    'stay before a chapter of one slide with "%s"',
    directive => {
      const chapter = `## Newts\n\n<!-- ${directive} -->\n\n### Tails\n\nNewts keep their tails.`
      expect(listDividers(PARTS + chapter)).toEqual(['Frogs', 'Toads', 'Newts'])
    },
  )

  it("don't announce a hidden chapter", () => {
    expect(compileDeck(`${PARTS}## ZQ\n\n<!-- slide: hide -->\n\nText.`).text).not.toContain('ZQ')
  })

  it('count towards --minutes', () => {
    const { minutes } = compileDeck(PARTS + NEWTS)
    expect(compileDeck(PARTS + NEWTS, { minutes: minutes - 0.5 }).minutes).toBeLessThan(minutes)
  })
})

describe("a divider's introduction", () => {
  const getTexts = (introduction: string) =>
    compileDeck(PARTS + createPart('Fish', introduction))
      .slides.filter(({ id }) => id === 'fish')
      .map(({ body }) => toPlainText(body))

  it('is whole if it is short', () => {
    const text = `Fish ${'swim and '.repeat(14)}look harmless in any pond. However, they eat every tadpole.`
    expect(getTexts(text)).toEqual([text])
  })

  it.each(['', '<!-- slide: layout section -->\n\n'])('follows on other slides if it is long %j', directive => {
    const [divider, content] = getTexts(`${directive}${'Fish eat the tadpoles of a garden pond. '.repeat(9)}`)

    expect(divider).toBe('')
    expect(content).toContain('Fish eat the tadpoles')
  })
})

describe('a heading with only a custom slide', () => {
  const FILE = '<!-- slide: file lab.slide.md -->\n\n'
  const findSlide = () => ({ slides: [{ src: './lab.slide.md#1' }, { src: './lab.slide.md#2' }] })
  const compileLab = (body: string) => compileDeck(body, { findSlide })
  const findLab = (body: string) => compileLab(body).slides.find(({ alias }) => alias === 'our-lab')!

  it.each([
    ['among other headings', `${NEWTS}## Our lab\n\n`, []],
    ['among chapters', `${PARTS}## Our lab\n\n`, []],
    ['in a chapter', `${PARTS}### Our lab\n\n`, ['Toads']],
  ])('has no slide of its own %s, and keeps every URL', (_, start, section) => {
    const { slides, text, warnings } = compileLab(start + FILE)

    expect(slides.filter(({ alias }) => alias.includes('lab'))).toMatchObject([
      { alias: 'our-lab', file: './lab.slide.md#1', section },
      { alias: 'lab-2', file: './lab.slide.md#2', section },
    ])
    expect(text).toMatch(/\blab: "?our-lab/)
    expect(warnings).toEqual([])
  })

  it('keeps the URL of a file that has the name of the heading', () => {
    expect(compileLab(`${NEWTS}## Lab\n\n${FILE}`).text).toMatch(/\blab-1"?: "?lab\b/)
  })

  it('stays on the agenda', () => {
    const [cover] = compileLab(`${PARTS}## Our lab\n\n${FILE}`).slides
    expect(JSON.stringify(cover!.props)).toContain('{"number":3,"title":"Our lab","alias":"our-lab"}')
  })

  it('gives its minutes to the custom slide', () => {
    const slide = findLab(`${NEWTS}## Our lab\n\n<!-- slide: minutes 5 -->\n\n${FILE}`)
    expect(slide).toMatchObject({ file: './lab.slide.md#1', config: { minutes: 5 } })
  })

  it.each([
    ['a note', `<!-- note: Open the door. -->\n\n${FILE}`],
    ['a layout', `<!-- slide: layout section -->\n\n${FILE}`],
    ['text', `${FILE}It has three nodes.`],
    ['subsections', `${FILE}### Nodes\n\nText.\n\n### Disks\n\nText.`],
  ])('keeps its slide if it has %s', (_, content) => {
    expect(findLab(`${PARTS}## Our lab\n\n${content}`).file).toBeUndefined()
  })

  it('keeps its slide if the file is missing', () => {
    const { slides } = compileDeck(`${NEWTS}## Our lab\n\n${FILE}`, { findSlide: () => ({ problem: 'not found' }) })
    expect(slides.map(({ alias }) => alias)).toContain('our-lab')
  })

  it('stays private with slide: hide', () => {
    expect(compileLab(`${PARTS}## Our lab\n\n<!-- slide: hide -->\n\n${FILE}`).text).not.toMatch(/our.lab/i)
  })
})
