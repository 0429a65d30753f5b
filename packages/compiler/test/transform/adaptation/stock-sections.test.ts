import type { SlideConfig } from '../../../src/model/deck-config.ts'
import type { Illustration } from '../../../src/model/illustration-types.ts'
import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import { buildReadingView } from '../../../src/build-reading-view.ts'
import { compile } from '../../../src/compile.ts'
import { formatDiagnostic } from '../../../src/model/diagnostics.ts'

const BASE = `---
title: The talk
script: true
---

<!-- script: Welcome. -->

## Evening {#evening}

### A picture {#picture}

<!-- slide: question Why? -->

<!-- answer: Because. -->

<!-- script for Pods: Stock opening. [click] Stock click. -->

**Stock lead.** Stock text.

<!-- slide: captions -->
1. First.
2. Second.
   - Stock cue.

#### Details {#details}

<!-- slide: text -->

Stock details.

### A scene {#scene}

Scene text.

### A replay {#replay}

Replay text.

## Night {#night}

### Alarm {#alarm}

Alarm text.

### Review {#review}

Review text.

## Morning {#morning}

### A diagram {#diagram}

**The only caption.** Diagram text.

### Goodbye {#goodbye}

<!-- slide: end Thanks -->

See you.

## Appendix {#appendix}

There is more.
`

const slides: Record<string, SlideConfig> = {
  picture: { component: 'Pods', steps: [[]], wide: true, lead: false, clock: '18:00' },
  scene: { scene: 'demo', clock: '18:00' },
  replay: { clock: '18:00', clockSays: { en: 'slowly' }, kicker: { en: 'Replay · etcd' }, replays: 'scene' },
  alarm: { clock: ['3:06', '3:13'] },
  review: { clock: '3:07' },
  diagram: { diagram: 'map', wide: true, lead: 'below', clock: '7:00' },
  end: { clock: '8:00' },
}
const illustrations = new Map<string, Illustration>([
  ['picture', { markup: '<Pods />', captionCounts: [2], limitsCaptions: true }],
  ['diagram', { markup: '<Diagram />' }],
  ['scene', { markup: '<Scene />', captions: ['One.', 'Two.'], captionCounts: [2], cues: ['', 'Cue.'], speaks: true }],
  ['scene ["other",null]', { markup: '<Scene name="other" />' }],
])
const options = {
  file: 'own.md',
  deckConfig: { article: 'base.md', language: 'en', output: 'slides.md', bareHeadings: 'kicker' as const, slides },
  base: { source: BASE, file: 'base.md' },
  illustrations,
}
const STOCK_IDS = 'cover picture scene replay alarm review diagram end appendix'

/** The body starts on line 6. */
function adapt(body: string, frontmatter = 'script: true') {
  const source = `---\nextends: kubernetes\n${frontmatter}\n---\n\n${body}\n`
  const deck = compile(source, options)
  const { passages } = buildReadingView(source, options)
  const parsed = parseSync(deck.text, 'slides.md').slides

  return {
    deck,
    text: deck.text.replaceAll(/^source: .*$/gm, ''),
    passages,
    ids: deck.slides.map(({ alias }) => alias).join(' '),
    ownIds: deck.slides.filter(({ config }) => config.isOwn).map(({ alias }) => alias),
    problems: [...deck.warnings, ...deck.notices].map(formatDiagnostic),
    findSlide: (id: string) => parsed.find(({ frontmatter }) => frontmatter.routeAlias === id)!,
    readPassage: (id: string) => JSON.stringify(passages.find(passage => passage.id === id)),
  }
}

const captions = (...items: string[]) => `<!-- slide: captions -->\n${items.map(item => `1. ${item}\n`).join('')}\n`
const move = (id: string, after: string) => `## {#${id}}\n\n<!-- slide: after ${after} -->\n\n`

describe('a section with a new ID', () => {
  it.each(['pictrue', 'pictures', 'Picture'])('suggests the stock ID for %s', id => {
    expect(adapt(`## Mine {#${id}}\n\nMy words.`).problems).toEqual([expect.stringContaining('To change "picture"')])
  })

  it.each(['picture-2', 'our-picture', 'and'])('accepts %s', id => {
    expect(adapt(`## Mine {#${id}}\n\nMy words.`).problems).toEqual([])
  })
})

describe('a section with a stock ID', () => {
  it('changes nothing if it repeats the stock slide', () => {
    const { text, ids, problems } = adapt(
      [
        '## The talk {#cover}\n\n<!-- script: Welcome. -->\n\n## Evening {#evening}\n',
        `## A picture {#picture}\n\n<!-- script: Stock opening. [click] Stock click. -->\n\n${captions('First.', 'Second.')}`,
        `## A scene {#scene}\n\n${captions('One.', 'Two.')}---\n`,
        `## A diagram {#diagram}\n\n${captions('The only caption.')}`,
        '## Thanks {#end}',
      ].join('\n'),
    )
    expect({ text, ids, problems }).toEqual({ text: adapt('').text, ids: STOCK_IDS, problems: [] })
  })

  it('replaces the title and the options that it has, and remains a stock slide', () => {
    const { findSlide, readPassage, ownIds } = adapt('# Mine {#picture}\n<!-- slide: minutes 4, short -->')
    const { frontmatter, content, note } = findSlide('picture')

    expect(frontmatter).toMatchObject({ title: 'Mine', section: 'Evening', minutes: 4, short: true, ask: 'Why?' })
    expect(frontmatter.captions).toEqual(['First.', 'Second.'])
    expect(content + note).toMatch(/<Pods \/>.*Stock opening.*Because/s)
    expect(readPassage('picture')).toMatch(/Mine.*Stock lead/)
    expect(ownIds).toEqual([])
  })

  it.each(['', ' for Pods'])('replaces the captions and the script%s', target => {
    const { findSlide, readPassage, problems } = adapt(
      `## {#picture}\n\n<!-- script${target}: Mine. [click] Too. -->\n\n<!-- slide: captions${target} -->\n1.\n2. New.`,
    )
    const { frontmatter, note } = findSlide('picture')

    expect(problems).toEqual([])
    expect(frontmatter).toMatchObject({ title: 'A picture', captions: ['First.', 'New.'] })
    expect(note).toMatch(/Mine.*Too.*Stock cue.*Stock text/s)
    expect(note).not.toContain('Stock opening')
    expect(readPassage('picture')).toContain('"captions":["First.","New."]')
  })

  it('rewords the captions of a scene and of a diagram', () => {
    const { findSlide, readPassage, problems } = adapt(
      `## {#scene}\n\n${captions('', 'New.')}## {#diagram}\n\n${captions('Below.')}`,
    )

    expect(problems).toEqual([])
    expect(findSlide('scene').frontmatter.captions).toEqual(['One.', 'New.'])
    expect(findSlide('scene').note).toContain('Cue.')
    expect(findSlide('diagram').content).toMatch(/^# A diagram\n\nBelow\.\n\n::picture/)
    expect(readPassage('diagram')).toMatch(/Below.*Diagram text/)
  })

  it.each(['picture', 'scene'])('replaces the text of %s for readers', id => {
    const { findSlide, readPassage, ids } = adapt(
      `## {#${id}}\n\n<!-- slide: text -->\n\nMy text.\n\n- a\n- b\n- c\n\n\`\`\`sh\nls\n\`\`\``,
    )

    expect(ids).toBe(STOCK_IDS)
    expect(findSlide(id).content).toBe(adapt('').findSlide(id).content)
    expect(readPassage(id)).toContain('My text.')
    expect(readPassage(id) + findSlide(id).note).not.toMatch(/(?:Stock|Scene) text/)
  })

  it('drops the answer to a question that it replaces', () => {
    const { frontmatter, note } = adapt('## {#picture}\n\n<!-- slide: question How? -->').findSlide('picture')
    expect(frontmatter.ask).toBe('How?')
    expect(note).not.toContain('Because')
  })

  it('changes the cover, a chapter and the closing slide', () => {
    const { deck, findSlide, readPassage, ids, problems } = adapt(
      '# CS 101 {#cover}\n\nFor readers.\n\n<!-- slide: minutes 2 -->\n<!-- script: Hello. -->\n\n' +
        '## Dusk {#evening}\n\n## Bye {#end}\n\nMy farewell.',
    )

    expect({ ids, problems, title: deck.title }).toEqual({ ids: STOCK_IDS, problems: [], title: 'CS 101' })
    expect(findSlide('cover').frontmatter.minutes).toBe(2)
    expect(findSlide('cover').note).toMatch(/Hello.*For readers/s)
    expect(findSlide('cover').note).not.toContain('Welcome')
    expect(findSlide('picture').frontmatter.section).toBe('Dusk')
    expect(findSlide('end').content).toBe('# Bye\n\nMy farewell.')
    expect(readPassage('end')).toContain('My farewell.')
  })

  it('adds the slides after a break, and the sections that follow it', () => {
    const { findSlide, ids, ownIds } = adapt(
      '## {#scene}\n\n<!-- slide: break More -->\n\nMy text.\n\n## Extra\n\nText.\n\n## {#night}\n\n### Late\n\nText.',
    )

    expect(ids).toMatch(/^cover picture scene \S+ extra replay alarm review late diagram/)
    expect(ownIds).toHaveLength(3)
    expect(findSlide('scene').note).toContain('Scene text.')
  })

  it.each([
    ['hide: [picture]', '<!-- slide: after picture -->\n\nMy text.'],
    ['', '<!-- slide: scene other -->'],
  ])('replaces the slide whole with %j and %j', (frontmatter, body) => {
    const { text, ids, ownIds, problems } = adapt(`## Mine {#picture}\n\n${body}`, frontmatter)
    expect({ ids, ownIds, problems }).toEqual({ ids: STOCK_IDS, ownIds: ['picture'], problems: [] })
    expect(text).not.toMatch(/<Pods|Stock (?:opening|text)|Second/)
  })

  it('replaces a hidden closing slide', () => {
    const { findSlide, ids } = adapt('## Bye {#end}\n\nMy farewell.', 'hide: [end]')
    expect(ids).toBe(STOCK_IDS)
    expect(findSlide('end').content).toBe('# Bye\n\nMy farewell.')
  })

  it('is an added section if its heading only has the same name', () => {
    const { findSlide, ids } = adapt('## Alarm\n\nMy text.\n\n## Mine {#alarm}')
    expect(ids).toContain('diagram alarm-1 end')
    expect(findSlide('alarm').content).toBe('# Mine\n\nAlarm text.')
  })

  it.each([
    [`## {#picture}\n\n${captions('A.')}`, /^own.md:9: this slide has 2 captions, but the list has 1/],
    [`## {#picture}\n\n${captions('A.', 'B.', 'C.')}`, /^own.md:9: this slide needs 2 captions/],
    [`## {#scene}\n\n${captions('A.')}`, /^own.md:9: this slide needs 2 captions/],
    [`## {#diagram}\n\n${captions('A.', 'B.')}`, /^own.md:9: this slide has 1 caption,/],
    [`## {#alarm}\n\n${captions('A.')}`, /^own.md:9: slide: captions has no effect/],
    [`## {#cover}\n\n${captions('A.')}`, /^own.md:9: slide: captions has no effect/],
    ['## {#picture}\n\n<!-- script for Pods: No click. -->', /^own.md:8: this script marks 0 clicks/],
    ['## {#picture}\n\n<!-- script for Nodes: A. [click] B. -->', /^own.md:8: the script for Nodes is left out/],
    ['## {#night}\n\n<!-- slide: short -->', /^own.md:8: slide: short has no effect/],
    ['## A {#alarm}\n\n## B {#alarm}\n\nText.', /^own.md:8: another section already changes alarm/],
    [move('cover', 'alarm'), /^own.md:8: slide: after has no effect/],
    [move('night', 'alarm'), /^own.md:8: .* alarm is part of this section/],
    [move('alarm', 'scene') + move('scene', 'alarm'), /^own.md:12: .* alarm itself follows this section/],
  ])('reports the mistake in %j', (body, problem) => {
    expect(adapt(body).problems).toEqual([expect.stringMatching(problem)])
  })
})

describe('private content in a stock section', () => {
  it('keeps the stock script without script: true', () => {
    const { text, problems } = adapt('## {#picture}\n\n<!-- script: SECRET [click] B. -->', 'author: Ada')
    expect(text).toContain('Stock opening')
    expect(text).not.toContain('SECRET')
    expect(problems).toEqual([expect.stringMatching(/^own.md:8: .*script: true/)])
  })

  it.each([
    '## {#picture}\n\n<!-- SECRET -->',
    '## {#picture}\n\n<!-- slide: hide start -->\n\nSECRET\n\n<!-- slide: hide end -->',
    '## SECRET {#picture}\n\n<!-- slide: skip -->\n\nSECRET',
    `## {#picture}\n\n<!-- slide: skip -->\n\n${captions('SECRET', 'SECRET')}`,
    '## SECRET {#picture}\n\n<!-- slide: hide -->\n\nSECRET\n\n## {#picture}',
  ])('replaces nothing: %j', body => {
    const { findSlide, passages } = adapt(body)
    const stock = adapt('')

    expect(passages).toEqual(stock.passages)
    expect(findSlide('picture').content).toBe(stock.findSlide('picture').content)
    expect(findSlide('picture').frontmatter.captions).toEqual(['First.', 'Second.'])
  })

  it('hides the slide with slide: hide, but only below its ID', () => {
    expect(adapt('## {#night}\n\n<!-- slide: hide -->').ids).toBe('cover picture scene replay diagram end appendix')
    expect(adapt('## Night\n\n<!-- slide: hide -->').ids).toBe(STOCK_IDS)
  })
})

describe('slide: after in a stock section', () => {
  it.each([
    [move('picture', 'alarm'), 'scene replay alarm picture review diagram'],
    [move('night', 'cover'), 'alarm review picture scene replay diagram'],
    [move('night', 'picture'), 'picture alarm review scene replay diagram'],
    [move('scene', 'alarm') + move('alarm', 'diagram'), 'picture replay review diagram alarm scene'],
    [move('alarm', 'cover') + move('review', 'cover'), 'alarm review picture scene replay diagram'],
    [
      `${move('alarm', 'a')}## A\n\n<!-- slide: after scene -->\n\nText.`,
      'picture scene a alarm replay review diagram',
    ],
    [move('alarm', 'alarm'), 'picture scene replay alarm review diagram'],
  ])('moves it: %j', (body, ids) => {
    expect(adapt(body)).toMatchObject({ ids: `cover ${ids} end appendix`, problems: [] })
  })

  it('takes its subsections along', () => {
    const ids = adapt(move('picture', 'alarm')).passages.map(({ id }) => id)
    expect(ids.join(' ')).toContain('alarm picture details review')
  })

  it.each([
    [move('alarm', 'picture'), ['alarm']],
    [move('picture', 'diagram'), ['picture']],
    [move('night', 'morning'), ['alarm', 'review']],
    [move('picture', 'replay'), []],
    [move('night', 'evening'), []],
  ])('drops a clock that would run backwards: %j', (body, untimed) => {
    const { findSlide } = adapt(body)
    expect(Object.keys(slides).filter(id => !findSlide(id).frontmatter.clock)).toEqual(untimed)
  })

  it.each([move('replay', 'picture'), move('scene', 'alarm')])('drops the label of a false replay: %j', body => {
    const { frontmatter } = adapt(body).findSlide('replay')
    expect(frontmatter).toMatchObject({ section: 'etcd', clock: '18:00' })
    expect(frontmatter).not.toHaveProperty('clockSays')
  })

  it('keeps the label of a replay that moves with its original', () => {
    const { frontmatter } = adapt(move('evening', 'cover')).findSlide('replay')
    expect(frontmatter).toMatchObject({ section: 'Replay · etcd', clockSays: 'slowly' })
  })
})
