import type { Slide } from '../../../src/model/slide.ts'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { buildReadingView } from '../../../src/build-reading-view.ts'
import { compile } from '../../../src/compile.ts'
import { stackNotes } from '../../../src/layout/layouts/stack-notes.ts'
import { checkSlide, compileSlides, listCodes } from '../../helpers/outline-fixtures.ts'

interface Note {
  top: number
  ends: number[][]
  clicks: number[]
}

const fence = (code: string, info = 'js') => `\`\`\`${info}\n${code}\n\`\`\`\n\n`
const CODE = fence('open() // <1>\nread() // <2>\nclose()')
const LIST = '1. **Open** – Takes the lock\n2. **Read** – Gets the rows\n\n'

function compileArticle(body: string) {
  return compile(`## Files\n\n${body}`, { file: 'a.md' })
}

function compileOutline(body: string) {
  return compileSlides(`## Files\n<!-- from: none -->\n\n${body}`)
}

function getNotes({ props }: Slide): Note[] {
  return (props.callouts as unknown as { notes: Note[] }).notes
}

function listMisses({ notices }: Pick<ReturnType<typeof compile>, 'notices'>): string[] {
  return notices.filter(({ code }) => code === 'layout-missed').map(({ message }) => message)
}

describe.each([
  ['an article', compileArticle],
  ['an outline', compileOutline],
])('callouts in %s', (_, compileBody) => {
  it.each(['// <1>', '# <1>', '#<1>', '-- <1>', '% <1>', '; <1>', '/* <1> */', '<!-- <1> -->', '(* <1> *)'])(
    'removes the marker %s',
    marker => {
      const deck = compileBody(`${fence(`open(); ${marker}\nclose()`)}1. Takes the lock`)
      expect(deck.slides[1]!.layout).toBe('code-callouts')
      expect(deck.text).toContain('\nopen();\nclose()\n')
      expect(listMisses(deck)).toEqual([])
    },
  )

  it('fits 14 lines of 42 columns, and four notes of ten words on adjacent lines', () => {
    const lines = Array.from({ length: 14 }, (_, index) => 'x'.repeat(42) + (index > 9 ? ` // <${index - 9}>` : ''))
    const list = '1. **Back off** – Each attempt waits twice as long as before\n'.repeat(4)
    const slide = compileBody(fence(lines.join('\n')) + list).slides[1]!

    expect(slide.layout).toBe('code-callouts')
    expect(slide.props.codeSize).toBeGreaterThanOrEqual(18)
    const tops = getNotes(slide).map(({ top }) => top)
    for (const [index, top] of tops.slice(1).entries()) expect(top - tops[index]!).toBeGreaterThan(70)
  })

  it('joins a note to each of its lines, and knows which clicks highlight them', () => {
    const notes = getNotes(compileBody(fence('a // <1>\nb // <2>\nc // <1>', 'js {2|3|all}') + LIST).slides[1]!)
    expect(notes.map(({ ends, clicks }) => [ends.length, clicks])).toEqual([
      [2, [1]],
      [1, [0]],
    ])
  })

  it.each([
    [`${CODE}1. Takes the lock`, 'the list has no item 2'],
    [`${CODE}1. One\n2. Two\n3. Three`, 'item 3 has no marker'],
    [`${CODE}1. One\n   - More\n2. Two`, 'an item is more than one paragraph'],
    [fence(`${'x'.repeat(70)} // <1>\ny // <2>`) + LIST, '2 lines of up to 70 characters'],
    [fence(`${'x\n'.repeat(40)}x // <1>\ny // <2>`) + LIST, '42 lines'],
    [CODE + `1. ${'Takes the lock. '.repeat(30)}\n`.repeat(2), "the notes don't fit"],
  ])('keeps the markers and says what to change: %#', (body, reason) => {
    const deck = compileBody(body)
    expect(deck.text).toContain('// <1>')
    expect(listMisses(deck)).toEqual([expect.stringContaining(reason)])
  })

  it.each(['// [!code ++] // <1>', '// <1> // [!code ++]', '// <1> [!code ++]'])('reads both marks of %s', marks => {
    const deck = compileBody(`${fence(`open() ${marks}\nclose()`)}1. Takes the lock`)
    expect(deck.slides[1]!.layout).toBe('code-callouts')
    expect(deck.text).toContain('\n+ open()\n')
  })

  it('leaves code and a list apart after a pause', () => {
    const deck = compileBody(`${CODE}<!-- slide: pause -->\n\n${LIST}`)
    expect(deck.text).toContain('// <1>')
    expect(listMisses(deck)).toEqual([])
  })
})

describe('an article', () => {
  it('keeps the lead-in with its callouts, and other code off their slide', () => {
    const { slides, omitted } = compileArticle(`Read it like this:\n\n${CODE}${LIST}${fence('exit()')}`)
    expect(slides.slice(1, -1)).toMatchObject([{ layout: 'code-callouts', props: { caption: 1 } }, { layout: 'code' }])
    expect(omitted).toEqual([])
  })

  const LONG_CODE = fence(`${'step()\n'.repeat(13)}open() // <1>\nread() // <2>`)

  it('hides the code and its notes, but not the next section', () => {
    const { text } = compileArticle(
      `<!-- slide: hide start -->\n\n${LONG_CODE}${LIST}<!-- slide: hide end -->\n\n## Next\n\nPublic text.`,
    )
    expect(text).not.toMatch(/open\(\)|Takes the lock/)
    expect(text).toContain('Public text')
  })

  it('keeps the code on a slide if a directive moves only the list to the notes', () => {
    const deck = compileArticle(`${LONG_CODE}${LIST}<!-- slide: this, text -->`)
    expect(deck.slides.map(({ layout }) => layout)).toEqual(['cover', 'code', 'end'])
    expect(listMisses(deck)).toEqual([])
  })

  it('gives the reading view code without markers, unless no list explains them', () => {
    const render = (body: string) =>
      buildReadingView(`## Files\n\n${body}`, {
        file: 'a.md',
        highlight: (code, _, { callouts = [] }) => `${code}|${callouts.map(({ line }) => line)}`,
      }).passages[0]!.bodyHtml

    expect(render(CODE + LIST)).toContain('open()\nread()\nclose()|0,1')
    expect(render(CODE)).toContain('open() // <1>')
  })
})

describe('an outline', () => {
  const CONFIG = fence('port: 8080 # <1>\nevict: lru # <2>', 'yaml')

  it("has its notes' facts checked, but not its markers", () => {
    expect(checkSlide(`${CONFIG}1. Where it listens\n2. What it drops`).warnings).toEqual([])
    expect(listCodes(`${CONFIG}1. Where it listens\n2. Drops after 93 days`)).toEqual(['number-not-in-source'])
    expect(listCodes(`${fence('port: 9090 # <1>', 'yaml')}1. Where it listens`)).toEqual(['code-not-in-source'])
  })

  it('gets a notice about another figure on the slide', () => {
    expect(listMisses(compileOutline(CODE + LIST + fence('exit()')))).toEqual([
      expect.stringContaining('another list or figure'),
    ])
  })

  it('gets a notice about markers without a list', () => {
    expect(listMisses(compileOutline(CODE))).toEqual([expect.stringContaining('no numbered list follows')])
  })
})

describe('stacked notes', () => {
  it('stay at their lines if there is room, and spread around them otherwise', () => {
    const stack = (tops: number[]) =>
      stackNotes(
        tops.map(top => ({ top, height: 50 })),
        { start: 0, end: 400, gap: 10 },
      )
    expect(stack([20, 200])).toEqual([20, 200])
    expect(stack([100, 120])).toEqual([80, 140])
  })

  it('are in order, apart and inside their space', async () => {
    const box = fc.record({ top: fc.integer({ min: -20, max: 400 }), height: fc.integer({ min: 30, max: 55 }) })

    await fc.assert(
      fc.property(fc.array(box, { minLength: 1, maxLength: 6 }), boxes => {
        const tops = stackNotes(boxes, { start: 0, end: 390, gap: 10 })
        const starts = [0, ...tops.map((top, index) => top + boxes[index]!.height + 10)]

        for (const [index, top] of tops.entries()) expect(top).toBeGreaterThan(starts[index]! - 0.001)
        expect(starts.at(-1)).toBeLessThan(400.001)
      }),
    )
  })
})
