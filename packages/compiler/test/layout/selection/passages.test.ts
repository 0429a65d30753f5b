import type { Slide } from '../../../src/model/slide.ts'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'
import { getSlideBlocks } from '../../../src/model/slide.ts'
import { dependsOnPrevious } from '../../../src/text/prose/sentence-links.ts'
import { countWords } from '../../../src/text/prose/terms.ts'
import { scaleRuns } from '../../sweep.ts'

function getText(slide: Slide): string {
  return getSlideBlocks(slide)
    .map(block => toPlainText(block))
    .join(' ')
    .trim()
}

function getTexts(body: string, language = 'en'): string[] {
  const findImage = (url: string) => ({ url, width: 640, height: 480 })
  return compile(`# T\n\n## Beds\n\n${body}\n`, { file: 'a.md', language, findImage }).slides.slice(1, -1).map(getText)
}

function createSentence(id: number, opening = 'Gardeners', words = 16): string {
  return `${opening} S${id} ${'water the beds '.repeat(words).split(' ').slice(0, words).join(' ')}.`
}

function createFence(language: string, lines: string[]): string {
  return [`\`\`\`${language}`, ...lines, '```'].join('\n')
}

const FILLER = [10, 11, 12].map(id => createSentence(id)).join(' ')

describe('a passage', () => {
  const sentenceSpec = fc.record({
    opening: fc.constantFrom('Gardeners', 'Gardeners', 'Gardeners', 'This', 'To do that,', 'However,'),
    words: fc.integer({ min: 4, max: 30 }),
  })
  const paragraphSpec = fc.array(sentenceSpec, { minLength: 1, maxLength: 7 })
  const figureSpec = fc.constantFrom(createFence('js', ['run()']), '- one\n- two', '![](a.png)')

  it('has what its sentences depend on, and the contrast that limits them', async () => {
    const blocksSpec = fc.array(fc.oneof(paragraphSpec, paragraphSpec, figureSpec), { minLength: 1, maxLength: 9 })
    const property = fc.property(blocksSpec, blocks => {
      // A figure is an empty entry, since it is always shown.
      const openings: string[] = []
      const parts = blocks.map(block => {
        if (typeof block !== 'string')
          return block.map(({ opening, words }) => createSentence(openings.push(opening) - 1, opening, words)).join(' ')
        openings.push('')
        return block
      })
      const texts = getTexts(parts.join('\n\n'))
      const isShown = (id: number) => !openings[id] || new RegExp(`\\bS${id}\\b`).test(texts.join(' '))

      for (const [id, opening] of openings.entries()) {
        if (opening && opening !== 'Gardeners' && isShown(id)) expect(isShown(id - 1)).toBe(true)
        if (opening === 'However,' && openings[id - 1]) expect(isShown(id)).toBe(isShown(id - 1))
      }
      for (const text of texts) expect(countWords(text)).toBeLessThanOrEqual(100)
    })
    await fc.assert(property, { numRuns: scaleRuns(5) })
  })

  it.each([
    [
      'en',
      'Drip lines keep the leaves dry.',
      'This can save a great deal of water in a hot and windy summer, including:',
    ],
    [
      'fr',
      'Le goutteur garde les feuilles au sec.',
      'Cela permet de belles économies pendant un été chaud, notamment :',
    ],
  ])('reaches back from a lead-in in %s', (language, cause, leadIn) => {
    const texts = getTexts(`${FILLER}\n\n${FILLER} ${cause}\n\n${leadIn}\n\n- a\n- b`, language)
    expect(texts.join(' ')).toContain(`${cause} ${leadIn.slice(0, 20)}`)
  })

  it.each(['In this section, we water', 'It is important to water'])('can start with "%s"', opening => {
    expect(dependsOnPrevious(`${opening} the beds.`)).toBe(false)
  })

  it('does not leave a claim alone on the slide before its contrast', () => {
    const code = createFence(
      'js',
      Array.from({ length: 16 }, (_, row) => `run(${row})`),
    )
    const claim = createSentence(0, 'Gardeners', 40)
    const texts = getTexts(`${claim}\n\n${createSentence(1, 'However,')} For example, consider a timer:\n\n${code}`)
    expect(texts).toEqual([expect.stringMatching(/S0.* However/), expect.stringMatching(/^For example/)])
  })

  it('breaks inside a run of questions', () => {
    const questions = [1, 2, 3, 4, 5].map(id => createSentence(id).replace('.', '?')).join(' ')
    expect(getTexts(questions)).toEqual([expect.stringMatching(/^Gardeners S1/), expect.stringMatching(/S5.*\?$/)])
  })

  it('keeps the title from its bold opening on its later slides', () => {
    const source = `## Beds\n\n${createFence('js', ['dig()'])}\n\n**Drip lines:** ${FILLER} ${FILLER}`
    const { slides } = compile(source, { file: 'a.md', language: 'en' })
    expect(slides.slice(1, -1).map(({ section, title }) => [...section, toPlainText(title)].join(' / '))).toEqual([
      'Beds',
      'Beds / Drip lines',
      'Beds / Drip lines',
    ])
  })

  it('moves to the notes as a whole with slide: this, text', () => {
    const source = `## Beds\n\nDig them.\n\n## Pots\n\n<!-- slide: this, text -->\n\n${FILLER} ${FILLER.replaceAll('S1', 'S2')}`
    const { slides } = compile(source, { file: 'a.md', language: 'en' })
    expect(slides.slice(1, -1).map(getText)).toEqual(['Dig them.'])
    expect(toPlainText(slides[1]!.notes)).toMatch(/S10.*S22/)
  })

  it('ends at a slide: break, so slide: this, text leaves the next slide', () => {
    const body = `Dig them.\n\n## Pots\n\n<!-- slide: this, text -->\n\n${FILLER} ${FILLER}\n\n<!-- slide: break -->\n\nFill them.`
    expect(getTexts(body)).toEqual(['Dig them.', 'Fill them.'])
  })

  it('starts with a centred lead-in below an image', () => {
    const texts = getTexts(`![](a.png)\n\n<center>Now run this:</center>\n\n${createFence('js', ['dig()'])}`)
    expect(texts).toEqual(['', 'Now run this: dig()'])
  })

  it('introduces an image that links to its full size', () => {
    const result = 'Drip lines use a third of the water.'
    const texts = getTexts(`${FILLER}\n\n${FILLER}\n\n${result}\n\n[![Chart](small.png)](https://example.org/a.png)`)
    expect(texts.at(-1)).toBe(`${result} Chart`)
  })

  it.each(['<center><ins>Our beds</ins></center>', '<p align="center">Our beds</p>'])(
    'does not start with the caption %s',
    caption => {
      const texts = getTexts(`Look:\n\n![](a.png)\n${caption}\n\nThen we planted them:\n\n![](b.png)`)
      expect(texts).toEqual(['Look: Our beds', 'Then we planted them:'])
    },
  )

  it('does not break at the dot of .NET', () => {
    const text = `${createSentence(1, 'Gardeners', 40)} We use .NET ${'for beds '.repeat(24)}daily.`
    expect(getTexts(text).at(-1)).toMatch(/^We use \.NET/)
  })
})

describe('a result', () => {
  const query = (name: string) => createFence('sql', [`SELECT * FROM ${name};`])

  it.each([
    ['a table', '| bed |\n|-|\n| north |', 'north'],
    ['output', createFence('', ['north']), 'north'],
    ['labelled output', `Output:\n\n${createFence('sql', ['north'])}`, 'north'],
    ['a line of inline code', `\`north\`\n\n${FILLER}`, 'north'],
    ['a plot', '![north](a.png)', 'north'],
  ])('shares a slide with its code, if it is %s', (_, result, text) => {
    const texts = getTexts(
      `${FILLER} List them:\n\n${query('beds')}\n\n${result}\n\n${FILLER} Count them:\n\n${query('pots')}`,
    )
    expect(texts.find(slide => slide.includes('FROM beds'))).toMatch(new RegExp(`List them:.*${text}`))
  })

  it('that is too tall for that is not shown with the next query', () => {
    const output = createFence(
      '',
      Array.from({ length: 8 }, (_, row) => `row ${row}`),
    )
    const code = createFence(
      'js',
      Array.from({ length: 12 }, (_, row) => `run(${row})`),
    )
    expect(getTexts(`${code}\n\n${output}\n\nNext:\n\n${query('pots')}`).at(-1)).toBe('Next: SELECT * FROM pots;')
  })
})

it('keeps a list item that ends with a colon above the code below its list', () => {
  const code = (name: string) =>
    createFence(
      'py',
      Array.from({ length: 7 }, (_, row) => `${name}(${row})`),
    )
  const texts = getTexts(
    `- Lists are joined. For example:\n\n${code('join')}\n\n- The last wins. For example:\n\n${code('win')}`,
  )
  expect(texts).toEqual([
    expect.stringMatching(/^Lists .*: join\(0\)/),
    expect.stringMatching(/^The last .*: win\(0\)/),
  ])
})

it('gives text no slide of its own below slide: picture alone', () => {
  expect(getTexts(`<!-- slide: picture alone -->\n\n${FILLER} ${FILLER}\n\n![Beds](a.png)`)).toEqual(['Beds'])
})

it('lets slide: this 2 target the second slide of a paragraph', () => {
  const source = `## Beds\n\n<!-- slide: this 2, title Later -->\n\n${FILLER} ${FILLER}`
  const { slides, warnings, notices } = compile(source, { file: 'a.md', language: 'en' })
  expect(slides.slice(1, -1).map(({ title }) => toPlainText(title))).toEqual(['Beds', 'Later'])
  expect([...warnings, ...notices]).toEqual([])
})

it.each([
  ['a paragraph that continues', 1, ['Mine (1/2)', 'Mine (2/2)']],
  ['the paragraph after it', 2, ['Beds', 'Mine']],
])('lets slide: this target the slide on which %s starts', (_, at, titles) => {
  const long = [1, 2, 3, 4].map(id => createSentence(id, id === 1 ? 'This' : 'Gardeners')).join(' ')
  const blocks = ['Beds need water.', long, 'This is all.'].toSpliced(at, 0, '<!-- slide: this, title Mine -->')
  const { slides } = compile(`## Beds\n\n${blocks.join('\n\n')}`, { file: 'a.md', language: 'en' })
  expect(slides.slice(1, -1).map(({ title }) => toPlainText(title))).toEqual(titles)
})

it('shows the paragraph before a pause, which the revealed text builds on', () => {
  const question = [20, 21, 22].map(id => createSentence(id, 'Visitors')).join(' ')
  const texts = getTexts(`${FILLER}\n\n${question}\n\n<!-- slide: pause -->\n\nThis keeps the soil cool.`)
  expect(texts.join(' ')).toMatch(/S20.*S22.*This keeps/)
})

it.each([2, 3, 4])('keeps or drops all slides of a passage to fit %i minutes', minutes => {
  const limit = [20, 21, 22].map(id => createSentence(id, id === 20 ? 'However,' : 'Gardeners')).join(' ')
  const source = `# T\n\n## Beds\n\n${FILLER}\n\n${limit}\n\n## Pots\n\nPots dry out.\n\n## Paths\n\nPaths need gravel.`
  const shown = compile(source, { file: 'a.md', language: 'en', minutes }).slides.map(getText).join(' ')
  expect(shown.includes('However')).toBe(shown.includes('S10'))
})

it('gives each slide of a paragraph its line, also below text that is only in the notes', () => {
  const row = '[![CI](https://img.shields.io/badge/a.svg)](https://example.org) [Docs](https://example.org/a)'
  const { slides } = compile(`# T\n\n## Beds\n\n${row}\n\n${FILLER} ${FILLER}`, { file: 'a.md', language: 'en' })
  expect(slides.slice(1, -1).map(({ source }) => source.first)).toEqual([7, 7])
})

it('fits two long sections with code on the slide that slide: together asks for', () => {
  const createSection = (name: string) => `${FILLER}\n\n${FILLER} Run it:\n\n${createFence('js', [`${name}()`])}`
  const source = `## Beds\n\n<!-- slide: together -->\n\n${createSection('dig')}\n\n## Pots\n\n${createSection('fill')}`
  const { slides, warnings } = compile(source, { file: 'a.md', language: 'en' })
  expect(slides).toHaveLength(3)
  expect(warnings).toEqual([])
})

it.each([
  ['is left off the slides', '### Links\n\n**Contents**\n\n- [A](#beds)\n- [B](#beds)\n- [C](#beds)'],
  ['is missing', ''],
])('gives a slide: this, together a notice if the text after it %s', (_, rest) => {
  const source = `# T\n\n## Beds\n\n<!-- slide: this, together -->\n\nBeds need water.\n\n${rest}`
  const deck = compile(source, { file: 'a.md', language: 'en' })
  expect(deck).toMatchObject({ warnings: [], notices: [{ code: 'directive-not-applied' }] })
})
