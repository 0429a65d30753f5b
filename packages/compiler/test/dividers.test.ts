import type { CompileOptions } from '../src/model/compile-options.ts'
import { describe, expect, it } from 'vitest'
import { compile } from '../src/compile.ts'
import { toPlainText } from '../src/model/nodes.ts'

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
    expect(compileDeck(`${PARTS}## ZQ\n\n<!-- slide: this, hide -->\n\nText.`).text).not.toContain('ZQ')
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
