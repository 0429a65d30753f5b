import type { Slide } from '../../../src/model/slide.ts'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'
import { blankHeadersAndFooters, pdf } from '../../../src/parse/dialects/pdf/pdf.ts'
import { scaleRuns } from '../../sweep.ts'

/** Two and a half pages of copied text, with nothing to mark headings, paragraphs or page breaks. */
const pages = [
  `How Bees Live
Who lives in a hive?
A hive is home to some fifty thousand bees in summer. Nearly all of them are workers, and
each has a task that changes with her age: she cleans, feeds the young, builds combs, and
guards the door before she ever sees a flower.
There is one queen. She lays up to two thousand eggs a day, which is more than she weighs
herself, and she lives for four years.
What they make
• Honey, which they eat in winter
• Wax, which they sweat out between the rings of their bodies and chew until it is soft enough
to build with
• Propolis
Finding the way
A bee that has found flowers dances on the comb. The others follow her in the dark and feel`,
  `where the flowers are. The angle of her dance is that between the flowers and the sun, and
the longer she shakes her body, the further they have to fly.
Karl von Frisch understood this dance after he had watched painted bees for thirty years. In
1973 he was given a Nobel Prize for it, together with two others who had looked at animals
as patiently as he had.
Bees and people
People have kept bees for at least four thousand years. Today three out of four kinds of fruit
and vegetables need insects to carry their pollen, and a good part of that is the work of bees.
Tasks
1. Draw the dance for flowers that lie in the direction of the sun.
2. Explain why a bee that comes home late dances at another angle than one that has found
the same flowers in the morning.`,
  `3. Find out which plants near your school are good for bees, and when they flower.`,
]
const titles = [
  'How Bees Live',
  'Who lives in a hive?',
  'What they make',
  'Finding the way',
  'Bees and people',
  'Tasks',
]

const compileSlides = (text: string) =>
  compile(text, { file: 'lesson.txt' }).slides.filter(({ layout }) => layout !== 'end')
const getTitles = (text: string) => compileSlides(text).map(({ title }) => toPlainText(title))

const head = 'Biology 7b'
const addBlankLines = (page: string) => page.replaceAll(/\n(?=What they|Finding|Bees and|Tasks)/g, '\n\n')
const indentPage = (page: string) => addBlankLines(page).replaceAll(/^(?=.)/gm, '     ')
const getSlideText = ({ title, body, notes }: Slide) => [title, body, notes].map(nodes => toPlainText(nodes)).join('\n')

describe('text copied from a PDF', () => {
  it.each<[string, (page: string, at: number) => string]>([
    ['a viewer copies it', (page, at) => `${head}\n${page}\n${at + 1}\n`],
    ['pdftotext writes it', (page, at) => `${head}\n\n${addBlankLines(page)}\n\n${at + 1}\n\n\f`],
    [
      'pdftotext -layout writes it',
      (page, at) => `${' '.repeat(40)}${head}\n\n${indentPage(page)}\n\n${' '.repeat(44)}${at + 1}\n\f`,
    ],
    ['its pages count themselves', (page, at) => `${page}\nPage ${at + 4} of 9\n`],
    ['its header has the number', (page, at) => `${head} – ${at + 12}\n${page}\n`],
    ['its footer has the number', (page, at) => `${page}\nbees.html ${at + 1}/3\n`],
  ])('restores headings and sentences when %s', (_, printPage) => {
    const text = pages.map(printPage).join('')
    const slides = compileSlides(text)
    const deckText = slides.map(getSlideText).join('\n')
    // A long section continues under the same title.
    expect([...new Set(slides.map(({ title }) => toPlainText(title)))]).toEqual(titles)
    expect(deckText).toContain('follow her in the dark and feel where the flowers are.')
    expect(deckText).toContain('Find out which plants')
    expect(deckText).not.toMatch(/Biology|Page \d|bees\.html|^\d+$/m)
  })

  it('keeps a title that later pages repeat as their header', () => {
    const [first, ...others] = pages
    const later = others.map((page, at) => `How Bees Live\n${page}\n${at + 2}\n`).join('')
    expect(getTitles(`${first!.replace('Who lives in a hive?\n', '')}\n1\n${later}`)[0]).toBe('How Bees Live')
  })

  it('restores lists and rejoins hyphenated words', () => {
    const cut: [string, string][] = [
      ['Nearly', 'The door protects it. Nearly'],
      ['builds combs, and\nguards', 'builds combs, and pro-\ntects'],
      ['between the flowers and the sun, and\nthe', 'between the sun and well-\nknown flowers, and the'],
    ]
    const text = cut.reduce((text, [whole, part]) => text.replace(whole, part), pages.join('\n').replaceAll('•', '–'))
    const slides = compileSlides(text)
    const products = slides.find(({ title }) => toPlainText(title) === 'What they make')
    expect(products!.body.map(({ type }) => type)).toEqual(['list'])
    const deckText = slides.map(getSlideText).join('\n')
    expect(deckText).toContain('builds combs, and protects the door')
    expect(deckText).toContain('the sun and well-known flowers')
  })

  it('keeps numbers that are not page numbers', () => {
    const table = 'Legs\n\n1\n\n6\n\n2\n\n12\n\n3\n\n18\n'
    const text = `${pages[0]}\n\n${table}\n${pages[1]}`
    expect(blankHeadersAndFooters(text)).toBe(text)
    // Section numbers on their own lines.
    const sections = ['Hives', 'Honey', 'Wax'].map((name, at) => `${at + 1}\n\n${name}\n\n${pages[1]}\n\n`).join('')
    expect(blankHeadersAndFooters(sections)).toBe(sections)
  })

  const settings = { numRuns: scaleRuns(7, 50) }

  it('never applies to text with a Markdown heading or fence', async () => {
    const line = fc.constantFrom(...pages.join('\n').split('\n'), head, '', '1', '2', '3', '\f')
    const lines = fc.array(line, { maxLength: 40 })
    const marks = fc.constantFrom('# Bees', '## Honey', '```', '```js', '~~~', '---', 'Bees\n===')
    await fc.assert(
      fc.property(lines, marks, lines, (above, mark, below) => {
        const text = [...above, mark, ...below].join('\n')
        expect(pdf.blocks!.some(({ detect: sign }) => typeof sign === 'function' && sign(text))).toBe(false)
        expect(blankHeadersAndFooters(text)).toBe(text)
      }),
      settings,
    )
  })

  it('loses no word, wherever lines and pages break', async () => {
    const sentence = fc.integer({ min: 3, max: 30 }).map(count => `A${' word'.repeat(count)}.`)
    const prose = fc.array(sentence, { minLength: 1, maxLength: 6 }).map(all => all.join(' '))
    const block = fc.oneof(
      { weight: 3, arbitrary: prose },
      prose.map(text => `• ${text}`),
      prose.map(text => `1. ${text}`),
      fc.constantFrom('Word word', 'word', '12 word', '– word', 'Chapter 3', 'word = word', '3.1 Word', 'Word\n\nword'),
    )
    const article = fc.array(block, { minLength: 5, maxLength: 40 })
    const [widths, lengths] = [fc.integer({ min: 30, max: 90 }), fc.integer({ min: 9, max: 40 })]
    const getPageBreak = (at: number, length: number) =>
      at % length === length - 1 ? `\n${Math.ceil(at / length)}\n${head}` : ''
    await fc.assert(
      fc.property(article, widths, lengths, (blocks, width, length) => {
        let count = 0
        const numbered = blocks.join('\n').replaceAll(/word/gi, word => `${word[0]}${count++}w`)
        const lines = numbered.replaceAll(new RegExp(`(?=.{${width}})(.{1,${width}}) `, 'g'), '$1\n').split('\n')
        const text = lines.map((line, at) => line + getPageBreak(at, length)).join('\n')
        const outputWords = new Set(compile(text, { file: 'a.txt' }).text.match(/w\d+w/gi))
        expect(
          [...new Set(text.match(/w\d+w/gi))].filter(word => !outputWords.has(word)),
          text,
        ).toEqual([])
      }),
      settings,
    )
  })
})
