import { describe, expect, it } from 'vitest'
import { compileOutline, readOutline } from '../../outline.ts'
import { readPublicFields } from '../../src/outline/revision/frontmatter-fields.ts'
import { compileFile, compileSlides, readCited } from '../helpers/outline-fixtures.ts'

const CHOICES = '- [ ] Luck\n- [x] A cache'
const CODE = '```yaml\nport: 8080\n```'

function toSlide(title: string, body: string): string {
  return `## ${title}\n<!-- from: none -->\n\n${body}\n\n`
}

describe('the cover', () => {
  const compileCover = (fields: string) =>
    compileFile(`---\nsource: builds.md\n${fields}\n---\n\n${toSlide('A', 'B.')}`)

  it('starts a line with its hook, which is plain text everywhere else', () => {
    const { text, title } = compileCover('title: Build it once, **wait less**')

    expect(text).toMatch(/^# Build it once, ?<br>(?:\*\*|<strong>)wait less/m)
    expect(text).toMatch(/^title: "?Build it once, wait less"?$/m)
    expect(title).toBe('Build it once, wait less')
  })

  it('keeps a short title on one line', () => {
    expect(compileCover('title: Go **on**').text).not.toContain('<br>')
  })

  it('shows its hook to a model that revises it', () => {
    expect(readPublicFields('---\ntitle: Go **on**\n---\n', 'a.md').get('title')).toBe('Go **on**')
  })
})

describe('a quiz beside a figure', () => {
  it.each([
    `${CODE}\n\n${CHOICES}`,
    `${CHOICES}\n\n${CODE}\n\nIt is shared.`,
    `![Times](times.png)\n\n${CHOICES}`,
    `<!-- slide: layout photo-half -->\n\n![Times](times.png)\n\n${CHOICES}`,
    `| A | B |\n| - | - |\n| c | d |\n\n${CHOICES}`,
    `${CODE}\n\n- A. Luck\n- B. A cache\n\nAnswer: B`,
  ])('ticks its answer on a click: %j', body => {
    const { slides, text, warnings } = compileSlides(toSlide('What helped?', body))

    expect(warnings).toEqual([])
    expect(slides[1]!.props.revealsAnswer).toBe(true)
    expect(text).not.toMatch(/[☐☑]/)
    expect(text.match(/\w+<span class="tick">/g)).toEqual(['cache<span class="tick">'])
  })

  it('shows its first figure with the question, and a later one with the answer', () => {
    const { slides } = compileSlides(toSlide('What helped?', `${CHOICES}\n\n${CODE}\n\n${CODE}`))
    expect(slides[1]!.body.map(({ type }) => type)).toEqual(['code', 'list', 'code'])
  })

  it('has a notice if a scene takes its place', () => {
    const outline = readOutline(`---\nsource: builds.md\n---\n\n${toSlide('What helped?', CHOICES)}`, 'a.outline.md')!
    const illustrations = new Map([['what-helped', { markup: '<Scene />' }]])
    const { notices } = compileOutline(outline, readCited(), { file: 'a.outline.md', illustrations })

    expect(notices.filter(({ code }) => code === 'content-omitted')).toHaveLength(1)
  })

  it('stays a checklist below a title that asks nothing', () => {
    expect(compileSlides(toSlide('Tasks', `${CODE}\n\n${CHOICES}`)).text).toContain('☑ A cache')
  })
})

describe("a final claim's link", () => {
  const LINK = '[The whole story, with pictures, in the notes](https://example.org/entry/how-the-shed-sorts-its-apples)'
  const readLink = (credit: string) =>
    compileSlides(toSlide('Cache it', `<!-- slide: end -->\n<!-- slide: credit ${credit} -->\n\n${CODE}\n\n${LINK}`))
      .slides[1]!.props.endLink

  it('has its text above its address', () => {
    expect(readLink('Example values')).toMatchObject({ isStacked: true, size: 18 })
  })

  it.each([`${CODE}\n\n${CODE}`, '```yaml\nport: 8080 # <1>\n```\n\n1. The port'])(
    'leaves that line to a panel: %j',
    body => {
      const { slides } = compileSlides(toSlide('Cache it', `<!-- slide: end -->\n\n${body}\n\n${LINK}`))
      expect(slides[1]!.props.endLink).not.toHaveProperty('isStacked')
    },
  )

  it('leaves that line to a long credit', () => {
    expect(readLink('Example values, '.repeat(5))).not.toHaveProperty('isStacked')
  })
})

it("curls a credit's apostrophes, but not those of its URL", () => {
  const { text } = compileSlides(toSlide('A', "<!-- slide: credit Ohm's sketch, example.org/Ohm's_law -->\n\nB."))
  expect(text).toContain("Ohm’s sketch, example.org/Ohm's_law")
})
