import type { CompileOptions } from '../../../src/model/compile-options.ts'
import type { SlideConfig } from '../../../src/model/deck-config.ts'
import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { compile } from '../../../src/compile.ts'
import { isWrongResult } from '../../../src/model/blocking-codes.ts'

const TALK = `---
title: Buses
lang: en
---

## Start {#start}

We leave.

## Terms {#terms}

A fare is a price.

<!-- answer: Two euros. -->

## Fares {#fares}

Fares rise.

## Routes {#routes}

Routes cross.

## Depot {#depot}

Buses sleep.

## Goodbye

<!-- slide: end Thanks -->

See you.

## Extra {#extra}

There is more.
`

const SLIDES: Record<string, SlideConfig> = {
  cover: { minutes: 0 },
  start: { minutes: 1, short: true },
  terms: { minutes: 1, priority: 4 },
  fares: { minutes: 2, priority: 1, needs: ['terms'] },
  routes: { minutes: 2, priority: 2 },
  depot: { minutes: 0.5, priority: 3 },
  end: { minutes: 0 },
}

function compileTalk(source: string, options: Partial<CompileOptions>, slides = SLIDES) {
  const deckConfig = { article: 'talk.md', output: 'slides.md', language: 'en', slides }
  const deck = compile(source, { file: 'a.md', deckConfig, ...options })
  return { ...deck, ids: deck.slides.map(({ id }) => id).join(' ') }
}

function adapt(body: string, options: Partial<CompileOptions>, hidden = '') {
  const source = `---\nextends: kubernetes\nhide: [${hidden}]\n---\n\n${body}\n`
  return compileTalk(source, { base: { source: TALK, file: 'talk.md' }, ...options })
}

describe('--minutes with priorities', () => {
  it.each([
    [1, 'start'],
    [1.4, 'start'],
    [3, 'start routes'],
    [4, 'start terms fares'],
    [5, 'start terms fares depot'],
    [60, 'start terms fares routes depot'],
  ])('fills %d min with %s, and keeps the appendix', (minutes, ids) => {
    expect(compileTalk(TALK, { minutes })).toMatchObject({ ids: `cover ${ids} end extra`, warnings: [] })
  })

  it('keeps a slide without a priority', () => {
    const slides = { ...SLIDES, depot: { minutes: 2 } }
    expect(compileTalk(TALK, { minutes: 3 }, slides).ids).toBe('cover start depot end extra')
  })

  it('keeps slides that need each other together', () => {
    const slides = { ...SLIDES, terms: { minutes: 1, priority: 0, needs: ['fares'] } }
    expect(compileTalk(TALK, { minutes: 2 }, slides).ids).toBe('cover start depot end extra')
  })

  it('redirects a dropped slide, and keeps its text but not its answer', () => {
    const { text, notices } = compileTalk(TALK, { minutes: 3 })

    expect(parse(text.split('\n---\n')[0]!).moved).toMatchObject({ terms: 'routes', fares: 'routes', depot: 'end' })
    expect(text).toContain('A fare is a price.')
    expect(text).not.toContain('Two euros')
    expect(notices).toMatchObject([{ message: expect.stringContaining('removed: terms, fares, depot.') }])
  })

  it('gives the speaker no cues from a dropped slide', () => {
    const source = TALK.replace('Fares rise.', `Fares rise. ${'They rise again every single year. '.repeat(30)}`)
    const { slides } = parseSync(compileTalk(source, { minutes: 1 }).text, 'slides.md')

    expect(slides[1]!.note).toContain('Fares rise.')
    expect(slides[1]!.note).not.toMatch(/^- /m)
  })

  it('drops the divider of a chapter that has no slide left', () => {
    const chapters =
      '## Prices\n\n### Start\n\nA.\n\n### Terms\n\nB.\n\n## Places\n\n### Routes\n\nC.\n\n### Depot\n\nD.'
    const source = `# Buses\n\n${chapters}\n\n## Break\n`
    const slides = { start: { short: true }, routes: { minutes: 9, priority: 1 }, depot: { minutes: 9, priority: 2 } }

    expect(compileTalk(source, { minutes: 5 }, slides).ids).toBe('cover prices start terms break end')
    expect(compileTalk(source, { minutes: 60 }, slides).ids).toBe(compileTalk(source, {}, slides).ids)
  })

  it('reports a need that matches no heading', () => {
    const { warnings } = compileTalk(TALK, {}, { fares: { needs: ['trems'] } })
    expect(warnings).toMatchObject([{ message: expect.stringMatching(/^slides\.fares\.needs: .* trems\./) }])
  })
})

describe('--minutes in a file that extends a talk', () => {
  const MINE = '## Mine {#mine}\n\n<!-- slide: after start -->\n\nMy text.'

  it('keeps an added slide, and one that replaces a stock slide', () => {
    const replaced = '## My depot {#depot}\n\nOurs is small.'
    expect(adapt(`${MINE}\n\n${replaced}`, { minutes: 3 }, 'depot').ids).toBe('cover start mine depot end extra')
  })

  it('keeps a stock slide that is marked short, with those that it needs', () => {
    const marked = '## Fares {#fares}\n\n<!-- slide: short -->'

    expect(adapt(marked, { minutes: 4 }).ids).toBe('cover start terms fares end extra')
    expect(adapt(marked, { minutes: 60, short: true }).ids).toBe('cover start terms fares end')
    expect(adapt(marked, { minutes: 3 }).warnings.filter(isWrongResult)).toHaveLength(1)
  })

  it('has an added custom slide in the short version only if its section is marked', () => {
    const findSlide = (path: string) => ({ slides: [{ src: `./${path}#1` }] })
    const body = [
      '## Lab {#lab}\n\n<!-- slide: after cover -->\n<!-- slide: file lab.slide.md -->',
      '## Demo {#demo}\n\n<!-- slide: after start, short -->\n\nWatch.\n\n<!-- slide: file ride.slide.md -->',
    ].join('\n\n')

    expect(adapt(body, { short: true, findSlide }).ids).toBe('cover start demo ride end')
  })

  it('drops a stock slide that was reworded, or moved out of the appendix', () => {
    const body = '## Lines {#routes}\n\nLines meet.\n\n## Extra {#extra}\n\n<!-- slide: after start -->'
    expect(adapt(body, { minutes: 1 }).ids).toBe('cover start end')
  })

  it('tries a slide last if one that it needs is hidden', () => {
    expect(adapt('', { minutes: 3 }, 'terms')).toMatchObject({ ids: 'cover start routes end extra', warnings: [] })
    expect(adapt('', { minutes: 60 }, 'terms').ids).toBe('cover start fares routes depot end extra')
  })

  it('is an error if the talk is at all too long, even with no ranked slide left', () => {
    const { ids, warnings } = adapt(MINE, { minutes: 1.9 }, 'terms, fares, routes, depot')

    expect(ids).toBe('cover start mine end extra')
    expect(warnings.filter(isWrongResult)).toMatchObject([
      { file: 'a.md', message: expect.stringMatching(/take 2 min, more than 1\.9 min\. .*"Mine" \(#mine, 1 min\)/) },
    ])
  })
})

describe('a kicker that counts a series', () => {
  const series = ['routes', 'depot']
  const slides = {
    ...SLIDES,
    routes: { ...SLIDES.routes, series, kicker: { en: 'Network · 1 of 2' } },
    depot: { ...SLIDES.depot, series, kicker: { en: 'Network · 2 of 2' } },
  }

  it.each([
    ['a complete series', '', undefined, ['Network · 1 of 2', 'Network · 2 of 2']],
    ['a dropped slide', '', 3, ['Network']],
    ['a hidden slide', '## Routes {#routes}\n\n<!-- slide: hide -->', undefined, ['Network']],
    ['a moved slide', '## Depot {#depot}\n\n<!-- slide: after start -->', undefined, ['Network', 'Network']],
  ])('is true with %s', (_, body, minutes, expected) => {
    const base = { source: TALK, file: 'talk.md' }
    const { text } = compileTalk(`---\nextends: kubernetes\n---\n\n${body}\n`, { base, minutes }, slides)

    expect(text.match(/(?<=^section: )Network.*/gm)).toEqual(expected)
  })
})
