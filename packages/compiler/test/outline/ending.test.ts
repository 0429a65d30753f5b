import { describe, expect, it } from 'vitest'
import { formatDraft, mergeAnswer } from '../../outline.ts'
import { compile } from '../../src/compile.ts'
import { readAnswer } from '../../src/outline/answer/read-answer.ts'
import { compileFile, compileSlides } from '../helpers/outline-fixtures.ts'

const END = '<!-- slide: end -->\n'
const HIDE = '<!-- slide: hide -->\n'
const FIRST = '## Slow\n<!-- from: "A clean build" -->\n\nIt took 18 minutes.\n\n'
const HEADING = '## Cache it\n<!-- from: "Measurements", "Lessons" -->\n'
const IMAGE = '\n![Times](times.png)\n\n'
const CODE = '\n```yaml\nport: 8080\n```\n\n'
const LINK = '[How to key it](https://example.org/lock)'

const listAliases = ({ slides }: { slides: { alias: string }[] }) => slides.map(({ alias }) => alias).join(' ')
const compileKickers = (slides: string) => compileFile(`---\nsource: builds.md\nbareHeadings: kicker\n---\n\n${slides}`)

describe('a final claim', () => {
  it.each([`${HEADING}${END}${IMAGE}It works.\n\n${LINK}`, `${HEADING}${END}${CODE}It works.\n${LINK}`])(
    'ends the talk: %j',
    ending => {
      const deck = compileSlides(FIRST + ending)

      expect(listAliases(deck)).toBe('cover slow end')
      expect(deck.warnings).toEqual([])
      expect(deck.slides[2]!.props.endLink).toMatchObject({ text: 'How to key it', address: 'example.org/lock' })
      expect(deck.text.match(/How to key it/g)).toHaveLength(1)
    },
  )

  it.each([
    ['- **18 min** before\n- **6 min** after', 'figures'],
    ['Cache **every build**.', 'statement'],
    [CODE, 'code'],
  ])('can be %j, and have an appendix', (body, layout) => {
    const deck = compileSlides(`${HEADING}${END}\n${body}\n\n${FIRST}`)

    expect(listAliases(deck)).toBe('cover end slow')
    expect(deck).toMatchObject({ minutes: 1, warnings: [], slides: [{}, { layout }, {}] })
  })

  it.each([`${HEADING}${END}\n${LINK}`, `## Cache it\n${END}\nWrite to us.`])('is the closing slide for %j', ending => {
    const { slides, warnings } = compileSlides(FIRST + ending)

    expect(slides.at(-1)).toMatchObject({ layout: 'end', title: [{ value: 'Cache it' }] })
    expect(warnings).toEqual([])
  })

  it('needs no citation for a list of contacts', () => {
    const { text, warnings } = compileSlides(`${FIRST}## Thanks\n${END}\n- Ann\n- Bob`)
    expect({ text, warnings }).toEqual({ text: expect.stringContaining('Bob'), warnings: [] })
  })

  it.each([END + HIDE, HIDE + END, `${END}<!-- slide: skip -->\n`])('stays private before an appendix: %j', marks => {
    const { slides } = compileSlides(`${FIRST}${HEADING}${marks}\n- ZQ\n\n${FIRST}`)
    expect(JSON.stringify(slides.map(({ title, body }) => [title, body]))).not.toMatch(/ZQ|Cache it/)
  })

  it('has its facts and its link checked', () => {
    const { warnings } = compileSlides(`${HEADING}${END}${CODE}In 97 days.\n\n[More](https://other.example/)`)
    expect(warnings.map(({ message }) => message).join()).toMatch(/97.*other\.example/)
  })

  it('adds its figure to the reading view', () => {
    expect(compileSlides(`${HEADING}${END}\n![New](new.png)`).passages).toMatchObject([{ alias: 'end' }])
  })

  it.each([END, '<!-- slide: end Thanks -->\n'])('leaves an appendix after %j', end => {
    const deck = compileSlides(`${FIRST}${end}\n${HEADING}${CODE}`)
    expect(listAliases(deck)).toBe('cover slow end cache-it')
  })

  it('warns about a dropped figure, and gives a notice for text that only the notes have', () => {
    expect(compileSlides(FIRST + END + IMAGE).warnings).toMatchObject([{ code: 'content-omitted' }])

    const { notices, text } = compileSlides(`${FIRST}${END}\n- Pin it`)
    expect(notices).toContainEqual(expect.objectContaining({ code: 'content-omitted' }))
    expect(text).toContain('Pin it')
  })

  it.each([HEADING + END + HIDE, HEADING + HIDE + END, END + HEADING + HIDE])('stays hidden after %j', start => {
    const { slides } = compileSlides(FIRST + start + CODE)
    expect(slides.at(-1)).toMatchObject({ layout: 'end', body: [] })
  })
})

describe('bareHeadings: kicker', () => {
  it('labels the slides between the cover and the ending', () => {
    const deck = compileKickers(`# The problem\n\n${FIRST}# The fix\n\n${HEADING}${END}${CODE}`)

    expect(deck.slides.map(({ section }) => section)).toEqual([[], ['The problem'], []])
    expect(deck.slides[1]!.props.kicker).toBe(true)
    expect(deck.warnings).toEqual([])
  })

  it.each([
    ['After 97 days', /97/],
    ['The cache team gets a large bonus', /private text/],
  ])('checks the label %j', (label, message) => {
    expect(compileKickers(`# ${label}\n\n${FIRST}`).warnings[0]!.message).toMatch(message)
  })

  it('hides the same slide of an article', () => {
    const source = `---\ntitle: T\nbareHeadings: kicker\n---\n\n# A\n\n## B\n\nOne.\n\n## C\n${HIDE}\nZQ.\n\n# D\n\n## E\n\nTwo.`
    const deck = compile(source, { file: 'a.md' })

    expect(listAliases(deck)).toBe('cover b e end')
    expect(deck.text).not.toContain('ZQ')
  })

  it("is kept in a model's answer", async () => {
    const answer = readAnswer(
      `---\nbareHeadings: kicker\n---\n\n# A\n\n${FIRST}${HEADING}${END}${CODE}<!-- end of outline -->`,
    )!
    const empty = { source: 'builds.md', fields: new Map(), sections: [], drawings: new Map() }
    const merged = await mergeAnswer(empty, answer, { fixedFields: new Map(), findRefusal: async () => undefined })
    const { text } = formatDraft('draft' in merged ? merged.draft : empty)

    expect(merged).toMatchObject({ removals: [] })
    expect(listAliases(compileFile(text))).toBe('cover slow end')
  })
})
