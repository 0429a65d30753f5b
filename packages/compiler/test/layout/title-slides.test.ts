import type { CompileOptions } from '../../src/model/compile-options.ts'
import { describe, expect, it, vi } from 'vitest'
import { compile } from '../../src/compile.ts'
import { toPlainText } from '../../src/model/nodes.ts'

function compileDeck(frontmatter: string, body: string, options: Partial<CompileOptions> = {}) {
  return compile(`---\nlang: en\n${frontmatter}\n---\n\n${body}\n`, { file: 'a.md', ...options })
}

const createParts = (titles: string[]) =>
  titles.map(title => `## ${title}\n\n### In ${title}\n\nText.\n\n### Beyond ${title}\n\nText.`).join('\n\n')
const THREE_PARTS = createParts(['Storms', 'Backoff', 'Budgets'])

describe('the cover', () => {
  const getCover = (...args: Parameters<typeof compileDeck>) => compileDeck(...args).slides[0]!

  it('uses the largest title that fits, and never breaks a word', () => {
    const getSize = (title: string) => getCover(`title: ${title}`, 'Text.').props.titleSize
    expect(getSize('Retries without the storm')).toBe(112)
    expect(getSize('Wiederholungsversuche')).toBe(72)
    expect(getSize('How to keep retries from turning a short incident into a long and general outage')).toBe(88)
  })

  it('emphasizes the bold part of the title, which is plain text elsewhere', () => {
    const { title, slides } = compileDeck('title: "Retries without **the storm**"', 'Text.')
    expect(title).toBe('Retries without the storm')
    expect(slides[0]!.title).toMatchObject([{ type: 'text' }, { type: 'break' }, { type: 'strong' }])
    for (const code of ['Using *args and **kwargs', 'Why 2**3**2 is 512'])
      expect(compileDeck(`title: "${code}"`, 'Text.').title).toBe(code)
  })

  it('shows the code in the title, which is plain text elsewhere', () => {
    const { title, slides } = compileDeck('title: "New **`sum()`** and `mean()`"\ndescription: "In `stats`"', 'Text.')
    expect(title).toBe('New sum() and mean()')
    expect(slides[0]).toMatchObject({
      title: [{}, { type: 'strong', children: [{ type: 'inlineCode' }] }, {}, { type: 'inlineCode', value: 'mean()' }],
      props: { subtitle: 'In stats' },
    })
    for (const text of ['It`s what you`d expect', 'The ` and the ` keys'])
      expect(compileDeck(`title: "${text}"`, 'Text.').title).toBe(text)
  })

  it('has an agenda of three to five short sections', () => {
    const getAgenda = (titles: string[]) => getCover('title: T', createParts(titles)).props.sections
    expect(getAgenda(['A', 'B', 'C'])).toMatchObject({ items: [{ title: 'A' }, { title: 'B' }, { title: 'C' }] })
    expect(getAgenda(['A', 'B'])).toBeUndefined()
    expect(getAgenda(['A', 'B', 'C', 'D', 'E', 'F'])).toBeUndefined()
    expect(getAgenda(['A', 'B', 'C', 'D', 'Wiederholungsversuchsbegrenzung'])).toBeUndefined()
  })

  it.each([
    ['a long introduction', '## Jitter\n\n- One\n- Two\n\n### Full\n\nText.'],
    [
      'only a badge of its own',
      '## Jitter\n\n![CI](https://example.org/badge.svg)\n\n### Full\n\nText.\n\n### Half\n\nText.',
    ],
    ['a break before its subsections', '## Jitter\n\n- One\n\n<!-- slide: break -->\n\n- Two\n\n### Full\n\nText.'],
    ['no subsections', '## Jitter\n\nText.'],
    ['several parts', `## Jitter\n\n${'- An item that takes a good part of one line on the slide\n'.repeat(20)}`],
  ])('lists a chapter with %s, as the dividers do', (name, chapter) => {
    const { slides } = compileDeck(
      'title: T',
      `Intro.\n\n${createParts(['A'])}\n\n${chapter}\n\n${createParts(['B', 'C'])}`,
    )
    const sections = { items: ['A', 'Jitter', 'B', 'C'].map((title, index) => ({ title, number: index + 1 })) }
    const lists = slides.flatMap(({ props }) => props.sections ?? [])
    // The cover and each divider. A heading whose own text is all left out has none, nor has a chapter of one slide.
    const count = /badge|no subsections/.test(name) ? 4 : 5
    expect(lists).toMatchObject(Array.from({ length: count }).fill(sections))
  })

  it("doesn't list the slides between dividers of their own level, or a hidden chapter", () => {
    const flat = ['A', 'B', 'C'].map(title => `## ${title}\n\n## In ${title}\n\nText.`).join('\n\n')
    const hidden = `${createParts(['A', 'B', 'C'])}\n\n## Secret\n\n<!-- slide: hide -->\n\nText.`
    for (const body of [flat, hidden])
      expect(getCover('title: T', body).props.sections).toMatchObject({
        items: [{ title: 'A' }, { title: 'B' }, { title: 'C' }],
      })
  })

  it('prefers the image to the agenda, and crops only photographs', () => {
    const findImage = (url: string) => ({ url, width: 1200, height: 800 })
    const photo = getCover('title: T\nimage: sea.jpg', THREE_PARTS, { findImage })
    expect(photo.props).toMatchObject({ coverImage: 'cropped' })
    expect(photo.props.sections).toBeUndefined()
    expect(getCover('title: T\nimage: chart.png', 'Text.', { findImage }).props.coverImage).toBe('whole')
  })

  it('fits a tall image by its height, so that no plate shows beside it', () => {
    const findImage = (url: string) => ({ url, width: 400, height: 1200 })
    expect(getCover('title: T\nimage: phone.png', 'Text.', { findImage }).props.coverImage).toBe('tall')
  })

  it('puts a square drawing beside the title, and a wide one below a short title', () => {
    const getPlace = (title: string, width: number) => {
      const drawing = { name: 'drawing-1', file: 'a.drawing.svg', labels: [], clicks: 0, problems: [] }
      const findImage = (url: string) => ({ url, width, height: 330, drawing })
      const frontmatter = `title: ${title}\nauthor: Ann Lee\nimage: a.drawing.svg`
      const { slides, notices } = compileDeck(frontmatter, 'Text.', { findImage })
      return { place: slides[0]!.props.coverImage, isReported: notices.some(({ code }) => code === 'layout-missed') }
    }
    expect(getPlace('Retries', 330)).toEqual({ place: 'whole', isReported: false })
    expect(getPlace('Retries', 868)).toEqual({ place: 'wide', isReported: false })
    expect(getPlace(`Retries\ndescription: ${'word '.repeat(40)}`, 868)).toEqual({ place: 'whole', isReported: true })
  })

  it('lists the names of one `author` separately, so that lines break between them', () => {
    const { props } = getCover('title: T\nauthor: Ann Lee (Mill, Leeds), Bo Li (Oven)', 'Text.')
    expect(props.authors).toEqual(['Ann Lee (Mill, Leeds)', 'Bo Li (Oven)'])
  })

  it('cuts a very long list of affiliations, and says so', () => {
    const institutes = Array.from({ length: 30 }, (_, index) => `Northfield College ${index}`)
    const { slides, notices } = compileDeck(`title: T\nauthor: Ann Lee\ninstitute: [${institutes}]`, 'Text.')
    const shown = slides[0]!.props.affiliations as string[]
    expect(shown).toEqual([...institutes.slice(0, Math.max(2, shown.length - 1)), '…'])
    expect(notices).toMatchObject([{ code: 'text-shortened' }])
  })

  it('keeps the image if the affiliations leave no room for it, and says so', () => {
    const findImage = (url: string) => ({ url, width: 1200, height: 800 })
    const authors = Array.from({ length: 8 }, (_, index) => `Ann Example ${index}`)
    const institutes = Array.from({ length: 8 }, (_, index) => `Northfield College ${index}`)
    const title = 'A rather long study of how common swifts choose their nesting sites in northern cities'
    const frontmatter = `title: ${title}\ndescription: ${'word '.repeat(16)}\nimage: sea.jpg\nauthor: [${authors}]`
    const { slides, notices } = compileDeck(`${frontmatter}\ninstitute: [${institutes}]`, 'Text.', { findImage })
    expect(slides[0]!.props).toMatchObject({ coverImage: 'cropped', authors })
    expect(slides[0]!.props.affiliations).toBeUndefined()
    expect(notices).toMatchObject([{ code: 'text-shortened', message: expect.stringContaining('beside') }])
  })

  it.each(['gone.jpg', 'https://example.org/a.jpg', 'false', '{ src: a.jpg }'])('ignores image: %s', image => {
    const { slides, warnings } = compileDeck(`title: T\nimage: ${image}`, 'Text.', {
      findImage: () => ({ problem: 'not found' }),
    })
    expect(warnings).toEqual([])
    expect(slides[0]!.slots).toEqual([])
  })

  it("doesn't copy an image that has no room", () => {
    const findImage = vi.fn()
    getCover('title: Wiederholungsversuchsbegrenzung\nimage: sea.jpg', 'Text.', { findImage })
    expect(findImage).not.toHaveBeenCalled()
  })

  it('cuts a very long description, and says so', () => {
    const { slides, notices } = compileDeck(`title: T\ndescription: ${'word '.repeat(200)}`, 'Text.')
    expect(slides[0]!.props.subtitle).toMatch(/^.{200,400}…$/)
    expect(notices).toMatchObject([{ code: 'text-shortened' }])
  })
})

describe('a divider', () => {
  const listDividers = (body: string) =>
    compileDeck('title: T', body).slides.flatMap(({ layout, props }) => (layout === 'section' ? [props.sections] : []))

  it('lists the nearest seven sections', () => {
    const dividers = listDividers(createParts([...'ABCDEFGHJK']))
    const getWindow = (first: number) => ({ items: Array.from({ length: 7 }, (_, i) => ({ number: first + i })) })
    expect([dividers[0], dividers[5], dividers[9]]).toMatchObject([getWindow(1), getWindow(3), getWindow(4)])
  })

  it("doesn't number headings that have numbers", () => {
    expect(listDividers(THREE_PARTS)[0]).toMatchObject({ isNumbered: true })
    expect(listDividers(createParts(['1. Storms', '2. Backoff']))[0]).toMatchObject({ isNumbered: false })
    const framed = `## Why\n\nText.\n\n${createParts(['1. Storms', '2. Backoff'])}\n\n## Next\n\nText.`
    expect(listDividers(framed)[0]).toMatchObject({ isNumbered: false })
    expect(listDividers(createParts(['Part I: Storms', 'Part II: Backoff']))[0]).toMatchObject({ isNumbered: false })
  })

  it("doesn't name a hidden section", () => {
    const { text } = compileDeck('title: T', `${THREE_PARTS}\n\n## Secret\n<!-- slide: hide -->\n\n### More\n\nText.`)
    expect(text).not.toContain('Secret')
  })
})

describe('the ending', () => {
  const LIST = '1. Retry in one layer only\n2. Add jitter\n3. Cap retries with a budget'
  const compileEnding = (section: string) => compileDeck('title: T\nauthor: A', `${THREE_PARTS}\n\n${section}`)

  it("shows the last section's list, with its link, in place of the closing slide", () => {
    const { slides, text, warnings } = compileEnding(
      `## Take home\n\n${LIST}\n\nhttps://example.org/retries/\n\n<!-- slide: question Who pays? -->`,
    )
    const last = slides.at(-1)!
    expect(warnings).toEqual([])
    expect(last).toMatchObject({
      layout: 'takeaways',
      alias: 'take-home',
      props: { qrCode: 'https://example.org/retries/', authors: ['A'] },
    })
    expect(toPlainText(last.slots[0]!.nodes)).toBe('example.org/retries')
    expect(text).toContain('Who pays?')
    expect(text).not.toContain('Questions?')
  })

  const LONG_URL = `https://www.example.org/${'retries-and-budgets/'.repeat(5)}`
  it.each([
    [LONG_URL, 'example.org'],
    [`Read more at **<${LONG_URL}>**`, 'Read more at example.org'],
    [`[${LONG_URL.replace('https://', '')}](${LONG_URL})`, 'example.org'],
    [`[The guide](${LONG_URL})`, 'The guide'],
  ])('labels the QR code of %s as %j', (paragraph, label) => {
    const last = compileEnding(`## Take home\n\n${LIST}\n\n${paragraph}`).slides.at(-1)!

    expect(last).toMatchObject({ layout: 'takeaways', body: [{ type: 'list' }], props: { qrCode: LONG_URL } })
    expect(toPlainText(last.slots[0]!.nodes)).toBe(label)
  })

  it('leaves skipped text off the slide', () => {
    const last = compileEnding(`## Take home\n\n${LIST}\n\n<!-- slide: skip -->\n\nOnly for me.`).slides.at(-1)!
    expect(last.layout).toBe('takeaways')
    expect(toPlainText(last.body)).not.toContain('Only for me')
  })

  it.each([
    ['a long list', `## Take home\n\n${LIST}\n4. Drill\n5. Measure`],
    ['long items', `## Take home\n\n- ${'word '.repeat(50)}\n- Two`],
    ['a timeline', '## History\n\n- **2022** – Retries\n- **2023** – An outage\n- **2024** – Budgets'],
    ['references', '## References\n\n- Nygard, 2018\n- Beyer, 2016'],
    ['a subsection', `### Steps\n\n${LIST}`],
    ['a requested layout', `## Take home\n<!-- slide: layout bullets -->\n\n${LIST}`],
    ["the author's closing slide", `## Take home\n\n${LIST}\n\n<!-- slide: end Thanks -->`],
  ])('keeps the closing slide after %s', (_, section) => {
    const layouts = compileEnding(section).slides.map(({ layout }) => layout)
    expect(layouts.at(-1)).toBe('end')
    expect(layouts).not.toContain('takeaways')
  })
})

describe('the section name', () => {
  it('is above the title only if the deck config asks for a kicker', () => {
    const deckConfig = { article: 'a.md', language: 'en', output: 'slides.md' }
    expect(compileDeck('title: T', THREE_PARTS).text).not.toContain('kicker')
    for (const options of [{ bareHeadings: 'kicker' as const }, { slides: { 'in-storms': { kicker: { en: 'Now' } } } }])
      expect(compileDeck('title: T', THREE_PARTS, { deckConfig: { ...deckConfig, ...options } }).text).toContain(
        '\nkicker: true',
      )
  })
})
