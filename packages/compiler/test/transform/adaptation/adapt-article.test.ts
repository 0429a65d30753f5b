import type { CompileOptions } from '../../../src/model/compile-options.ts'
import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import { buildReadingView } from '../../../src/build-reading-view.ts'
import { compile } from '../../../src/compile.ts'
import { formatDiagnostic } from '../../../src/model/diagnostics.ts'

const BASE = `---
title: The talk
---

<!-- note: Welcome. -->

## One {#one}

### Alpha {#alpha}

Alpha leads to [the last topic](#gamma).

### Beta {#beta}

Beta is next.

## Two {#two}

### Gamma {#gamma}

Gamma is optional.

## Summary {#summary}

### Recap {#recap}

We are done.

### Goodbye {#goodbye}

<!-- slide: end Thanks for coming -->

See you.

## Appendix {#appendix}

There is more.
`

const look = { colours: ['#111111'], tokens: { light: { 'paper': '#fbfaf7', 'frame-bottom': '52px' } } }
const deckConfig = {
  article: 'base.md',
  language: 'en',
  output: 'slides.md',
  bareHeadings: 'kicker' as const,
  headmatter: { look, moved: { 'old-gamma': 'gamma?clicks=0', 'one': 'beta' } },
  slides: { alpha: { clock: ['18:00', '18:05'] }, gamma: { minutes: 3 } },
}
const options = { file: 'own.md', deckConfig, base: { source: BASE, file: 'base.md' } }

function adapt(frontmatter: string, body = '', more: Partial<CompileOptions> = {}) {
  const source = `---\nextends: kubernetes\n${frontmatter}\n---\n\n${body}\n`
  const deck = compile(source, { ...options, ...more })
  const slides = parseSync(deck.text, 'slides.md').slides.map(({ frontmatter }) => frontmatter)
  return {
    deck,
    slides,
    reading: buildReadingView(source, { ...options, ...more }),
    ids: deck.slides.map(({ alias }) => alias).join(' '),
    warnings: deck.warnings.map(formatDiagnostic),
    findSlide: (id: string) => slides.find(({ routeAlias }) => routeAlias === id),
  }
}

const section = (heading: string, after?: string, text = 'Some text.') =>
  `${heading}\n\n${after ? `<!-- slide: after ${after} -->\n\n` : ''}${text}\n\n`

it('equals the base article if it changes nothing', () => {
  const removeLines = (text: string) => text.replaceAll(/^source: .*$/gm, '')
  expect(removeLines(adapt('').deck.text)).toBe(removeLines(compile(BASE, { file: 'base.md', deckConfig }).text))
})

describe('hide', () => {
  it.each(['gamma', '[two]', '["/#/gamma?clicks=1"]'])('%s leaves no trace', id => {
    const { deck, reading, ids, warnings } = adapt(`colorSchema: dark\nhide: ${id}`)
    expect({ ids, warnings }).toEqual({ ids: 'cover alpha beta recap end appendix', warnings: [] })
    expect(deck.text + JSON.stringify(reading.passages)).not.toMatch(/[gG]amma|Two/)
    expect(deck.text).toContain('Alpha leads to the last topic.')
  })

  it('ignores a redirect from a current section’s ID', () => {
    expect(adapt('hide: [one]').ids).toBe('cover gamma recap end appendix')
  })

  it('keeps the appendix without the closing slide', () => {
    const { deck, ids } = adapt('hide: [end]')
    expect(ids).toBe('cover alpha beta gamma recap end appendix')
    expect(deck.text).not.toContain('Thanks for coming')
  })
})

describe('inserted sections', () => {
  it.each([
    [section('## A') + section('## B'), 'cover alpha beta gamma recap a b end appendix'],
    [
      section('# A', 'alpha') + section('# B') + section('# C', 'alpha'),
      'cover alpha a b c beta gamma recap end appendix',
    ],
    [section('## A', 'one') + section('## B', 'cover'), 'cover b alpha beta a gamma recap end appendix'],
    [section('## A', 'end') + section('## B', 'a'), 'cover alpha beta gamma recap end a b appendix'],
    [
      `## Labs\n\n${section('### A', 'beta')}${section('### B', 'alpha')}`,
      'cover alpha b beta a gamma recap end appendix',
    ],
    [
      section('## A') + section('## Bye', undefined, '<!-- slide: end -->\n\nBye.'),
      'cover alpha beta gamma recap a end appendix',
    ],
  ])('are placed in %j', (body, ids) => {
    expect(adapt('', body)).toMatchObject({ ids, warnings: [] })
  })

  it('take the level and the final clock of their anchor', () => {
    const { findSlide } = adapt('', section('## A', 'alpha'))
    expect(findSlide('a')).toMatchObject({ section: 'One', clock: '18:05', source: 'own.md:10' })
    expect(findSlide('beta')).toMatchObject({ section: 'One', source: 'base.md:15' })
    expect(findSlide('beta')).not.toHaveProperty('clock')
  })

  it('replace a hidden slide, without its options', () => {
    const { deck, findSlide, warnings } = adapt('hide: [gamma]', section('## Mine {#gamma}', 'gamma'))
    expect(warnings).toEqual([])
    expect(findSlide('gamma')).toMatchObject({ title: 'Mine', section: 'Two' })
    expect(findSlide('gamma')).not.toHaveProperty('minutes')
    expect(deck.text).toContain('[the last topic](/gamma)')
  })

  it("don't take a slide's ID by having its name", () => {
    const { deck, findSlide, warnings } = adapt('', section('## Gamma', 'cover', 'Go [here](#gamma).'))
    expect(warnings).toEqual([])
    expect(findSlide('gamma')).toMatchObject({ minutes: 3, section: 'Two' })
    expect(deck.text).toContain('[here](/gamma-1)')
  })

  it('report problems on their own lines', () => {
    const body = section('## A', 'gamma', '[Dead](#nowhere) link.') + section('## B', 'alfa')
    expect(
      adapt('', body)
        .warnings.map(warning => warning.slice(0, 30))
        .sort(),
    ).toEqual(['own.md:10: link to #nowhere le', 'own.md:14: slide: after: no se'])
  })

  it('report the problems of a scene and of a long list item on their own lines', () => {
    const diagnostics = [{ line: 8, message: 'cut', code: 'scene-text-cut' as const }]
    const illustrations = new Map([['scene ["demo",null]', { markup: '<Scene />', diagnostics }]])
    const item = `- ${'A long sentence about the cluster. '.repeat(30)}\n\n  ${'Another long sentence about it. '.repeat(30)}`
    const body = `## A\n\n<!-- slide: after gamma, scene demo -->\n\n## B\n\n- Short\n${item}`
    expect(adapt('', body, { illustrations }).warnings).toEqual([
      'own.md:8: cut',
      expect.stringContaining('own.md:13: list item shortened'),
    ])
  })

  it('keep includes, formulas and footnotes', () => {
    const body = `${section('## A', 'gamma', '<!-- @include: more.md -->')}${section('## B', 'alpha', 'So $x^2$.[^n]')}[^n]: A remark.`
    const { ids, reading, warnings } = adapt('', body, { findText: () => '## Included\n\nFrom a file.' })
    expect(warnings).toEqual([])
    expect(ids).toMatch(/^cover alpha b beta gamma (?:a )?included recap/)
    expect(reading.passages.find(({ id }) => id === 'b')?.bodyHtml).toMatch(/<math[\s\S]*A remark/)
  })

  it.each([
    `## Draft\n\n<!-- slide: hide -->\n\n${section('### Part', 'beta', 'SECRET')}`,
    `## Draft {.hidden}\n\n${section('### Part', 'beta', 'SECRET')}`,
    '%%\n\n## Draft\n\nSECRET\n\n%%',
    '### B\n\nB.\n\n#### C\n\nC.\n\n##### D\n\n<!-- slide: hide -->\n\n###### E\n\nSECRET',
  ])('keep private content private, and hide none of the talk: %j', text => {
    const { deck, reading, ids } = adapt('', section('## A', 'alpha') + text)
    expect(deck.text + JSON.stringify(reading.passages)).not.toContain('SECRET')
    expect(ids).toMatch(/^cover alpha a .*beta gamma recap end appendix$/)
  })
})

describe('front matter', () => {
  it('names the talk', () => {
    expect(adapt('title: CS 101\nauthor: Ada').slides[0]).toMatchObject({ title: 'CS 101', authors: ['Ada'] })
    expect(adapt('', `# CS 102\n\n${section('## A')}`).deck.title).toBe('CS 102')
  })

  it("merges its branding with a deck config's, with or without extends", () => {
    const text = compile(BASE.replace('title:', 'color: "#a4123f"\ntitle:'), { file: 'base.md', deckConfig }).text
    expect(parseSync(text, 'slides.md').slides[0]?.frontmatter.look).toMatchObject({
      colours: ['#a4123f'],
      tokens: { light: { ...look.tokens.light, kicker: 'var(--part-0)' } },
    })
    expect(adapt('theme: journal').slides[0]?.look).toEqual({
      theme: 'journal',
      tokens: { light: { 'frame-bottom': '52px' }, dark: {} },
    })
  })

  it.each(['base.html', '[a, b]', '{ layout: post }'])('ignores extends: %s', value => {
    const deck = compile(`---\nextends: ${value}\nhide: [toc]\n---\n\n${section('## A')}`, { file: 'own.md' })
    expect(deck).toMatchObject({ warnings: [], notices: [], text: expect.stringContaining('Some text.') })
  })

  it('explains a misspelt name, a missing base and a stray after', () => {
    const run = (source: string) => compile(source, { file: 'own.md' })
    expect(() => run('---\nextends: kubernets\n---\n')).toThrow('Did you mean "kubernetes"?')
    expect(() => run('---\nextends: kubernetes\n---\n')).toThrow('works only with the podium command')
    expect(run(section('## A', 'beta')).warnings).toMatchObject([{ code: 'directive-not-applied', line: 3 }])
  })
})
