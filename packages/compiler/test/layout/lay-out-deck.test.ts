import type { DeckEntry } from '../../src/model/deck-config.ts'
import { describe, expect, it } from 'vitest'
import { compile } from '../../src/compile.ts'
import { buildStructure } from '../../src/layout/sections/build-structure.ts'
import { toPlainText } from '../../src/model/nodes.ts'
import { readArticle } from '../../src/parse/read-article.ts'

function getSlideLevel(markdown: string): number {
  return buildStructure(readArticle(markdown, 'a.md')).slideLevel
}

function compileDeck(markdown: string, deckConfig?: Partial<DeckEntry>, short = false) {
  const full: DeckEntry = { article: 'a.md', language: 'en', output: 'slides.md', ...deckConfig }
  return compile(markdown, { file: 'a.md', deckConfig: full, short })
}

function getLayouts(markdown: string, deckConfig?: Partial<DeckEntry>): string[] {
  return compileDeck(markdown, deckConfig)
    .slides.slice(1, -1)
    .map(({ layout }) => layout)
}

const long = 'A sentence that says what all of this is about, and says so at some length. '.repeat(5)

describe('the slide level', () => {
  it('is the highest level directly followed by content, after a lone title', () => {
    expect(getSlideLevel('# T\n\n## A\n\ntext\n\n### B\n\ntext')).toBe(2)
    expect(getSlideLevel('# A\n\ntext\n\n# B\n\ntext')).toBe(1)
    expect(getSlideLevel('## A\n\n### B\n\ntext')).toBe(3)
    expect(getSlideLevel('# T\n\nintro\n\n## A\n\ntext')).toBe(2)
  })
})

describe('a heading without anything to show', () => {
  const getTitles = (markdown: string) =>
    compileDeck(markdown)
      .slides.slice(1, -1)
      .map(({ title }) => toPlainText(title))

  it('keeps its slide if it is empty, but not if it has only non-rendered content', () => {
    const getTitlesAround = (middle: string) =>
      getTitles(`## A\n\nSee [it][1].\n\n${middle}\n\n## Z\n\nLast.\n\n[1]: https://example.org\n`)
    expect(getTitlesAround('## Thanks')).toEqual(['A', 'Thanks', 'Z'])
    expect(getTitlesAround('## Thanks\n\n<!-- say it -->')).toEqual(['A', 'Thanks', 'Z'])
    expect(getTitlesAround('## References\n\n[2]: https://example.org/2')).toEqual(['A', 'Z'])
    expect(getTitlesAround('## Your turn\n\n<!-- slide: layout question -->\n\n[2]: https://example.org/2')).toEqual([
      'A',
      'Your turn',
      'Z',
    ])
  })
})

describe('layouts', () => {
  it('follow the content', () => {
    expect(getLayouts('## A\n\ntext')).toEqual(['statement'])
    expect(getLayouts('## A\n\n- one\n- two')).toEqual(['short-list'])
    expect(getLayouts('## A\n\n```js\nx\n```')).toEqual(['code'])
    expect(getLayouts(`## A\n\n${long}\n\n\`\`\`js\nx\n\`\`\``)).toEqual(['long-list', 'long-list', 'code'])
    expect(getLayouts('## A\n\n| a | b |\n| - | - |\n| 1 | 2 |')).toEqual(['table'])
    expect(getLayouts('## A\n\n> said')).toEqual(['quote'])
    expect(getLayouts('## A\n\n- **Wrong** – this\n- **Right** – that')).toEqual(['comparison'])
    expect(getLayouts('## A\n\n- <https://a.io>\n- [b](https://b.io)\n- [c](https://c.io)')).toEqual(['links'])
    expect(getLayouts('## A\n\n### B\n\ntext\n\n## C\n\ntext')).toEqual(['statement', 'statement'])
    const createPart = (name: string) => `## ${name}\n\nshort intro\n\n### ${name}1\n\ntext\n\n### ${name}2\n\ntext\n\n`
    const part = ['section', 'statement', 'statement']
    expect(getLayouts(createPart('A') + createPart('B'))).toEqual([...part, ...part])
  })

  it('use no section slide if there is only one part', () => {
    const only = '## A\n\nshort intro\n\n### B\n\ntext\n\n## C\n\ntext'
    expect(getLayouts(only)).toEqual(['statement', 'statement', 'statement'])
  })

  it('give each long item of a name–description list a slide', () => {
    const item = 'This program receives every request that people and other programs send to it. '.repeat(4)
    const list = `## Parts\n\n- etcd - ${item}\n- \`kubelet\`: ${item}\n- **kube-proxy** – ${item}`
    const { slides } = compileDeck(list)
    expect(slides.map(({ layout }) => layout)).toEqual([
      'cover',
      'short-list',
      'long-list',
      'long-list',
      'long-list',
      'end',
    ])
    expect(slides.slice(2, 5).map(({ title }) => toPlainText(title))).toEqual(['etcd', 'kubelet', 'kube-proxy'])
    expect(slides.slice(2, 5).map(({ id }) => id)).toEqual(['parts/etcd', 'parts/kubelet', 'parts/kube-proxy'])
  })

  it('continue a description that is too long for one slide', () => {
    const sentence = 'This program receives every request that people and other programs send to it, day and night. '
    const item = `${sentence.repeat(6)}It ends here.`
    const { slides } = compileDeck(`## Parts\n\n- etcd - ${item}\n- kubelet - ${item}\n- kube-proxy - ${item}`)
    const parts = slides.filter(({ title }) => toPlainText(title) === 'etcd')
    expect(parts).toHaveLength(2)
    expect(parts.flatMap(({ body }) => body.map(block => toPlainText(block))).join(' ')).toBe(item)
  })
})

describe('sections', () => {
  it('keep text above the first heading, empty headings and duplicates apart', () => {
    const { slides, text } = compileDeck('Above.\n\n## Same\n\none\n\n## Same\n\ntwo\n\n## Empty\n\n[x](#same-1)')
    expect(slides.map(({ alias }) => alias)).toEqual(['cover', 'slide', 'same', 'same-1', 'empty', 'end'])
    expect(text).toContain('[x](/same-1)')
  })

  it('never get a reserved or numeric route alias', () => {
    const { slides } = compileDeck('## Overview\n\na\n\n## 2021\n\nb\n\n## Presenter\n\nc')
    expect(slides.map(({ alias }) => alias)).toEqual(['cover', 'overview-1', 's-2021', 'presenter-1', 'end'])
  })

  it("warn of dead anchors with the article's line", () => {
    expect(compileDeck('+++\ntitle = "x"\n+++\n\n## A\n\n[x](#nope)').warnings).toMatchObject([
      { line: 7, message: expect.stringContaining('#nope') },
    ])
  })
})

describe('the deck config', () => {
  const article = '# T\n\n## A {#a}\n\n### B {#b}\n\ntext\n\n### C {#c}\n\ntext\n\n## D {#d}\n\n### E {#e}\n\ntext'

  it('adds timing, cues, the question and its answer to the notes, above the full text', () => {
    const paragraph =
      '<!-- slide: key -->**It is on the slide.** Seen from outside, a cluster has two doors, and visitors never see the first one ' +
      'of them. Mind `kubectl`. This one is so long that nobody who speaks would want to look for its middle.'
    const { text } = compileDeck(`# T\n\n## A\n\n${paragraph}\n\n## B\n\nShort.`, {
      slides: {
        a: { minutes: 1.5, ask: { en: 'Who knows?' }, notes: { en: 'Answer: nobody.' } },
        b: { minutes: 3, ask: { fr: 'Qui le sait ?' } },
      },
    })
    const notes = [...text.matchAll(/<!--\n(.*?)\n-->/gs)].map(([, note]) => note!.split('\n\n'))
    expect(notes.find(([time]) => time === '1 min 30 s, until 2:00 of 5:30')).toEqual([
      '1 min 30 s, until 2:00 of 5:30',
      '- Seen from outside, a cluster has two doors\n- Mind `kubectl`.\n' +
        '- This one is so long that nobody who speaks would want to look for its middle.',
      'Ask the audience: Who knows? Answer: nobody.',
      '***',
      paragraph.replace(/<!--.*?-->\*\*(.*?)\*\*/, '<strong>$1</strong>'),
    ])
    expect(notes.find(([time]) => time === '3 min, until 5:00 of 5:30')).toEqual(['3 min, until 5:00 of 5:30'])
  })

  it('adds a cue for a bold sentence that is not on the slide', () => {
    const paragraph =
      '<!-- slide: key -->**It is on the slide.** Seen from outside, a cluster has two doors, ' +
      'and visitors never see the first one of them. **This one is not.** And here is a ' +
      'sentence that makes the notes too long for a single glance at them while one speaks.'
    const { text } = compileDeck(`# T\n\n## A\n\n${paragraph}`, { slides: { a: { minutes: 1 } } })
    expect(text.match(/^- .*$/gm)).toEqual([
      '- Seen from outside, a cluster has two doors',
      expect.stringContaining('This one is not.'),
      expect.any(String),
    ])
  })

  it('adds no timing if no slide has minutes', () => {
    expect(compileDeck('# T\n\n## A\n\nSaid of A.').text).not.toMatch(/\d min/)
  })

  it('selects the short version with its section slides and counts its minutes', () => {
    const { slides, minutes } = compileDeck(article, { slides: { c: { short: true, minutes: 3 } } }, true)
    expect(slides.map(({ id }) => id)).toEqual(['cover', 'a', 'c', 'end'])
    expect(minutes).toBe(4.5)
  })

  it('reports a link to a missing heading, but not to one that the short version leaves out', () => {
    const source = '# T\n\n## A\n\nSee [B](#b) and [C](#c).\n\n## B\n\nText.'
    const { warnings } = compileDeck(source, { slides: { a: { short: true } } }, true)

    expect(warnings).toMatchObject([{ message: expect.stringContaining('link to #c leads to a missing heading') }])
  })

  it('turns bare headings into kickers on request', () => {
    const { slides, text } = compileDeck(article, { bareHeadings: 'kicker' })
    expect(slides.map(({ id }) => id)).toEqual(['cover', 'b', 'c', 'e', 'end'])
    expect(text).toContain('section: A\n')
  })
})

describe('a cover', () => {
  it('extracts author names from links', () => {
    const [cover] = compile('---\nauthor: "[Ann Lee](https://a.io) (host), [Bob](mailto:b@b.io)"\n---\n\n# T\n\nx', {
      file: 'a.md',
    }).slides
    expect(cover!.props.authors).toEqual(['Ann Lee', 'Bob'])
  })
})
