import type { CompileOptions } from '../../../src/model/compile-options.ts'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { compile } from '../../../src/compile.ts'
import { isWrongResult } from '../../../src/model/blocking-codes.ts'
import { toPlainText } from '../../../src/model/nodes.ts'
import { getSlideBlocks } from '../../../src/model/slide.ts'
import { scaleRuns } from '../../sweep.ts'

function compileDeck(body: string, options: Partial<CompileOptions> = {}) {
  const findImage = (url: string) => ({ url, width: 1600, height: 900 })
  return compile(`---\ntitle: Buses\nlang: en\n---\n\n${body}\n`, { file: 'a.md', findImage, ...options })
}

const createWords = (count: number) => `The ${'bus stops '.repeat(count / 2 - 1)}here.`
const createSections = (contents: string[]) => contents.map((text, index) => `## S${index}\n\n${text}`).join('\n\n')
const CODE = '```\nride\n```'

describe('the estimate', () => {
  /** Of six such slides, without the cover and the closing slide. */
  const getMinutes = (content: string, options?: Partial<CompileOptions>) =>
    compileDeck(createSections(Array.from<string>({ length: 6 }).fill(content)), options).minutes - 1

  it.each([
    [2, 'a sentence', createWords(20)],
    [4, 'a paragraph', createWords(60)],
    [5, 'a note', `${createWords(20)}\n\n<!-- note: ${createWords(60)} -->`],
    [2, 'skipped text', `${createWords(20)}\n\n<!-- slide: skip -->\n\n${createWords(60)}`],
    [5, 'an image', `${createWords(20)}\n\n![A map of all the lines](map.png)`],
    [6.5, 'five clicks', `<!-- slide: incremental -->\n\n${'- Get on\n'.repeat(5)}`],
    [12, "the author's time", `<!-- slide: minutes 2 -->\n\n${createWords(20)}`],
  ])('is %d min for six slides with %s', (minutes, _, content) => {
    expect(getMinutes(content)).toBe(minutes)
  })

  it('is a minute for each slide that a deck config with times leaves out', () => {
    const deckConfig = { article: 'a.md', output: 'slides.md', language: 'en', slides: { s0: { minutes: 3 } } }
    expect(getMinutes(createWords(20), { deckConfig })).toBe(8)
  })
})

describe('--minutes', () => {
  const ARTICLE = [
    `## Lines\n\nOur network:\n\n![](map.png)\n\nThe above map gives these times:\n\n| Line |\n| - |\n| TABLE |`,
    `## Fares\n\nPROSE ${createWords(58)}`,
    `## Tickets\n\n<!-- slide: key -->PINNED is valid all day.`,
    `## References\n\nREFERENCE ${createWords(58)}`,
  ].join('\n\n')

  it.each([
    [3.5, ['Our network', 'TABLE', 'PROSE', 'PINNED']],
    [2.5, ['Our network', 'TABLE', 'PINNED']],
    [2, ['Our network', 'PINNED']],
    [1, ['PINNED']],
  ])('%d keeps %j', (minutes, kept) => {
    const text = toPlainText(compileDeck(ARTICLE, { minutes }).slides.flatMap(getSlideBlocks))
    expect(text.match(/Our network|TABLE|PROSE|PINNED|REFERENCE/g)).toEqual(kept)
  })

  it.each(['', '\n\n   ![](map.png)'])('keeps a step with a key sentence %j', image => {
    const { slides } = compileDeck(`## Fares\n\n1. <!-- slide: key -->Pay first.${image}\n2. Ride.`, { minutes: 0.5 })
    expect(toPlainText(slides[1]!.body)).toContain('Pay first.')
  })

  it('keeps or drops all parts of a code block, unless it is very long', () => {
    const countParts = (lines: number, minutes: number) =>
      compileDeck(`## Fares\n\n\`\`\`\n${'ride\n'.repeat(lines)}\`\`\``, { minutes }).slides.length - 2

    expect([countParts(36, 9), countParts(36, 2.5)]).toEqual([3, 0])
    expect(countParts(200, 5)).toBe(5)
  })

  it('is an error if the slides that must stay are over a tenth too long, and a notice if less', () => {
    const source = createSections(['<!-- slide: minutes 8 -->\n\nText.', '<!-- slide: minutes 12 -->\n\nText.'])
    const findProblems = (minutes: number) => {
      const { warnings, notices } = compileDeck(source, { minutes })
      return { errors: warnings.filter(isWrongResult), notices }
    }

    expect(findProblems(60)).toEqual({ errors: [], notices: [] })
    expect(findProblems(20)).toMatchObject({ errors: [], notices: [{ code: 'over-minutes' }] })
    expect(findProblems(18).errors[0]!.message).toMatch(
      /^the slides that must stay take 21 min, more than 18 min\. Use --minutes 21, .*: "S1" \(#s1, 12 min\), "S0"/,
    )
  })

  it('measures only the short version with --short', () => {
    const source = createSections(['<!-- slide: minutes 2, short -->\n\nText.', '<!-- slide: minutes 30 -->\n\nText.'])
    const { slides, warnings, notices } = compileDeck(source, { minutes: 5, short: true })

    expect(slides.map(({ id }) => id)).toEqual(['cover', 's0', 'end'])
    expect([...warnings, ...notices]).toEqual([])
  })

  it('drops bold text after other prose', () => {
    const source = createSections([createWords(58), '**Never run.**', createWords(58)])
    expect(compileDeck(source, { minutes: 1 }).slides.map(({ alias }) => alias)).toEqual(['cover', 's1', 'end'])
  })

  it("drops a section's figures from its end", () => {
    const steps = ['First', 'Second', 'Third bus stops fares lines'].map(text => `${text}:\n\n![](map.png)`)
    const { slides } = compileDeck(`## Fares\n\n${steps.join('\n\n')}`, { minutes: 2 })

    expect(slides.slice(1, -1).map(({ body }) => toPlainText(body))).toEqual(['First:'])
  })

  it('fits the time, keeps every URL, and drops an image only after all prose', async () => {
    const block = fc.constantFrom(createWords(10), createWords(56), CODE, 'See:\n\n![](map.png)', '### Sub', '---')
    const article = fc.array(fc.array(block, { minLength: 1, maxLength: 6 }), { minLength: 1, maxLength: 8 })

    await fc.assert(
      fc.property(article, fc.integer({ min: 1, max: 8 }), (sections, minutes) => {
        const source = createSections(sections.map(blocks => blocks.join('\n\n')))
        const full = compileDeck(source)
        const short = compileDeck(source, { minutes })
        expect(short.minutes).toBeLessThanOrEqual(minutes)

        const kept = new Map(short.slides.map(slide => [slide.alias, slide]))
        const { moved = {} } = parse(short.text.split('\n---\n')[0]!)
        for (const { alias, body } of full.slides.filter(({ alias }) => !alias.endsWith('-section'))) {
          if (kept.has(alias)) expect(toPlainText(kept.get(alias)!.body)).toBe(toPlainText(body))
          else expect([...kept.keys()]).toContain(moved[alias])
        }

        const images = full.slides.filter(({ slots }) => slots.length > 0)
        if (images.every(({ alias }) => kept.has(alias))) return
        for (const { id } of short.slides.slice(1, -1)) expect(images.map(image => image.id)).toContain(id)
      }),
      { numRuns: scaleRuns(7) },
    )
  })
})
