import type { Deck } from '../../../src/model/deck.ts'
import { expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'

function compileSection(markdown: string): Deck {
  return compile(`# Woods\n\n## Animals\n\n${markdown}`, { file: 'a.md', language: 'en' })
}

it.each([
  'https://example.org/badger.jpg',
  'https://example.org/badgers/map.svg',
  'https://badger.example.org/a',
  'https://example.org/badges/scout.jpg',
  'https://example.org/conference-badge.png',
  'https://example.org/codecov-dashboard.png',
  'https://example.org/a.png?utm_source=badge',
  'https://docs.travis-ci.com/images/settings.png',
  'https://about.codecov.io/uploads/dashboard.png',
  'https://example.org/images/codecov.io.png',
])('takes %s for an image', url => {
  expect(compileSection(`![A](${url})`).remoteImages).toMatchObject([{ url }])
})

it.each([
  '//img.shields.io/npm/v/a',
  'https://secure.travis-ci.org/a/b.png',
  'https://flat.badgen.net/npm/v/a',
  'https://example.org/a/actions/workflows/ci.yml/badge.svg?branch=main',
  'https://example.org/badges/score.png',
  'https://example.org/badge_logo.svg',
  'https://example.org/a?style=for-the-badge',
  'https://example.org/web/2020/https://travis-ci.org/a/b.svg',
  'https://example.org/proxy?url=https%3A%2F%2Fimg.shields.io%2Fnpm%2Fv%2Fa',
])('takes %s for a badge', url => {
  expect(compileSection(`![A](${url})\n\nText.`)).toMatchObject({ remoteImages: [], warnings: [] })
})

const BADGE = '[![Build](https://img.shields.io/a.svg)](https://example.org/ci)'

it.each([
  [`${BADGE}\n${BADGE}\n[Deutsch](https://example.org/de)\n\nA tool.`, 'A tool.'],
  [`${BADGE} | ![Size](https://example.org/size.svg)\nA tool.`, 'A tool.'],
  [`- [Pebble](https://example.org/p) ${BADGE}\n- Stone`, 'Pebble Stone'],
  [`Press ${BADGE} to start.`, 'Press Build to start.'],
])('shows a badge only in a sentence: %j', (markdown, text) => {
  expect(toPlainText(compileSection(markdown).slides[1]!.body)).toBe(text)
})

it('keeps the other links of a row of badges for readers', () => {
  const { publicBlocks } = compileSection(`${BADGE} [Deutsch](https://example.org/de)\n\nA tool.`)
  expect(publicBlocks.map(({ block }) => toPlainText(block))).toContain('Deutsch')
})
