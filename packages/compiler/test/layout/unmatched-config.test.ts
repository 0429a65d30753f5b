import type { SlideConfig } from '../../src/model/deck-config.ts'
import { expect, it } from 'vitest'
import { compile } from '../../src/compile.ts'
import { formatDiagnostic } from '../../src/model/diagnostics.ts'

const article = `# All of it {#talk}

## Two layers {#two-layer}

text

## Parts

- etcd - ${'the store of everything that the cluster knows. '.repeat(3)}
- kubelet - starts pods
- kube-proxy - writes rules

### Without slide {#bare}

#### Deep

text
`

function getWarnings(
  slides: Record<string, SlideConfig>,
  options: { short?: boolean; source?: string } = {},
): string[] {
  const deckConfig = {
    article: 'a.en.md',
    language: 'en',
    output: 'slides.md',
    bareHeadings: 'kicker',
    slides,
  } as const
  return compile(options.source ?? article, { file: 'a.en.md', deckConfig, short: options.short }).warnings.map(
    formatDiagnostic,
  )
}

it('does not warn if every entry matches a slide, a heading or an item', () => {
  const config = {
    'cover': {},
    'two-layer': { short: true },
    'parts': {},
    'parts/etcd': {},
    'bare': {},
    'deep': {},
    'end': {},
  }
  expect(getWarnings(config)).toEqual([])
  expect(getWarnings(config, { short: true })).toEqual([])
})

it('reports an unmatched entry with the closest unused id', () => {
  expect(
    getWarnings({ 'two-layers': { minutes: 1 }, 'parts/etc': {}, 'unheard-of': {}, 'parts/scheduler': {}, 'talk': {} }),
  ).toEqual([
    'deck.config.ts: two-layers: no heading of a.en.md has this id; did you mean two-layer (line 3)?',
    'deck.config.ts: parts/etc: no item of a.en.md has this id; did you mean parts/etcd (line 9)?',
    'deck.config.ts: unheard-of: no heading of a.en.md has this id; ' +
      'write {#unheard-of} at the end of its heading, or remove the entry',
    'deck.config.ts: parts/scheduler: no item of a.en.md has this id; ' +
      'name a list item under parts (line 7) that has its own slide, or remove the entry',
    "deck.config.ts: talk: no heading of a.en.md has this id; use the key cover for the article's title",
  ])
})

it('reports a duplicate id with both lines', () => {
  const source = '## One {#same}\n\ntext\n\n## Two {#same}\n\ntext\n\n## Slide {#slide}\n\ntext'
  expect(getWarnings({}, { source })).toEqual([
    'a.en.md:5: id same is already used on line 1, so this heading gets same-1. Rename one of them',
  ])
})

const HIDDEN = '## Extra {#extra}\n\n$1### Deeper still\n\n- etcd - the store\n\n$2## Last\n\ntext'

it.each([
  HIDDEN.replace('$1', '<!-- slide: hide -->\n\n').replace('$2', ''),
  HIDDEN.replace('{#extra}', '{#extra .hidden}').replace(/\$\d/g, ''),
  `<!-- slide: hide start -->\n\n${HIDDEN.replace('$1', '').replace('$2', '<!-- slide: hide end -->\n\n')}`,
])('accepts the entries of hidden sections, and links to them, in %j', hidden => {
  const source = `# Talk\n\n## First\n\nSee [more](#deeper-still).\n\n${hidden}`
  const config = { 'extra': {}, 'deeper-still': {}, 'deeper-still/etcd': {}, 'unheard-of': {} }
  const { notices, text } = compile(source, { file: 'a.md' })

  expect(getWarnings(config, { source })).toEqual([expect.stringContaining('unheard-of: no heading')])
  expect(notices.map(formatDiagnostic)).toContain(
    'a.md:5: link to #deeper-still leads to a hidden section, so only its text is kept',
  )
  expect(text).not.toMatch(/deeper/i)
})
