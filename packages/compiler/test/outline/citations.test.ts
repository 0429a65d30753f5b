import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { findPhrase } from '../../src/outline/citations.ts'
import { checkSlide, findLine, listCodes, readCited } from '../helpers/outline-fixtures.ts'

describe('citations', () => {
  it.each([
    ['"a CLEAN büild, took"', [['A clean build', 'A clean build']]],
    ['“A clean build took” … “After the change”', [['A clean build', 'After the change']]],
    ['"Lessons"', [['## Lessons', 'The server evicts']]],
    ['"We learned three things"', [['We learned', 'Never cache']]],
    ['"Faster builds"', [['Our builds', 'Our builds']]],
    ['"minutes. "It finally feels instant to me," said"', [['After the change', 'After the change']]],
    ['"on the [lockfile](https://example.org/lock) Set"', [['Key the cache', 'Never cache']]],
    ['The tests take', [['The tests take', 'The tests take']]],
    [
      '"The tests take", "Our builds were slow"',
      [
        ['Our builds', 'Our builds'],
        ['The tests take', 'The tests take'],
      ],
    ],
  ])('resolves %s', (from, ranges) => {
    const { citations, warnings } = checkSlide('Text.', from)
    expect(warnings).toEqual([])
    expect(citations[1]?.cites).toEqual(ranges.map(([a = '', b = '']) => ({ first: findLine(a), last: findLine(b) })))
  })

  it('suggests the closest text for a phrase that was edited, and checks no facts against half a passage', () => {
    expect(checkSlide('It takes 99 minutes.', '"A fresh build took 18 minutes"').warnings).toEqual([
      {
        code: 'citation-not-found',
        file: 'builds.outline.md',
        line: 6,
        message: expect.stringMatching(/closest text is ".*build took 18 minutes.*", on the article's line 12$/),
      },
    ])
  })

  it.each([
    ['"Next we will cache"', 'citation-ambiguous'],
    ['"After the change" .. "A clean build took"', 'citation-not-found'],
    ['"gets a large bonus this winter"', 'citation-not-found'],
    ['"Salaries"', 'citation-not-found'],
    ['""', 'citation-missing'],
  ])('reports %s as %s', (from, code) => {
    expect(listCodes('Text.', from)).toEqual([code])
  })

  it('finds every part of a block, wherever it starts and ends', async () => {
    const { blocks } = readCited()
    await fc.assert(
      fc.property(fc.constantFrom(...blocks), fc.nat(), fc.integer({ min: 12, max: 40 }), (block, start, length) => {
        const phrase = block.key.slice(start % block.key.length).slice(0, length)
        fc.pre(block.depth === undefined && phrase.length >= 12)
        expect(findPhrase(phrase, blocks)).toContain(block.index)
      }),
    )
  })

  it('never throws', async () => {
    const part = fc.constantFrom(
      '"',
      '..',
      ',',
      ' ',
      'Lessons',
      'cache',
      '(',
      '\\',
      '$',
      '…',
      '\n',
      '{{',
      '%%',
      '`',
      '三',
    )
    await fc.assert(
      fc.property(fc.array(part), parts => checkSlide('Text.', parts.join('')).slides.length >= 2),
      { numRuns: 40 },
    )
  })
})

describe('suggested citations', () => {
  const opening = 'In the middle of the long night'
  const article = [
    '# Farm',
    'Welcome here.',
    '## Night',
    `${opening} we slept.`,
    `${opening} 815 fish left.`,
    '![](fish.png)',
    'It cost 920 euros.',
    'It cost 920 euros.',
  ].join('\n\n')

  it.each([
    ['815 fish', '"Welcome here"'],
    ['920 euros', '"Welcome here"'],
    ['![](fish.png)', '"Welcome here"'],
    ['Text', '"In the middle of a"'],
  ])('accepts the one for %s from %s', (body, from) => {
    const { message } = checkSlide(body, from, article).warnings[0]!
    const suggestion = message.match(/(?:add|text is) (".+")/)![1]!
    expect(listCodes(body, suggestion, article)).toEqual([])
  })
})
