import { expect, it } from 'vitest'
import { buildReadingView } from '#compiler'
import { buildGlossary } from '../../src/reading-view/build-glossary.ts'
import { renderReadingPage } from '../../src/reading-view/page.ts'

/** Returns each link as its text and its target's ID. */
function listLinks(source: string, glossary?: [string, string][]): string[] {
  const html = renderReadingPage(buildReadingView(`# Title\n\n${source}`, { file: 'a.md' }), {
    translate: () => 'Label',
    pictures: new Map(),
    exercises: new Map(),
    getSlideRoute: () => undefined,
    links: {},
    glossary,
  })
  return [...html.matchAll(/<a class="term" href="#([^"]+)">(.*?)<\/a>/gs)].map(([, id, text]) => {
    expect(html.split(` id="${id}"`), id).toHaveLength(2)
    return `${text!.replace(/<[^>]+>/g, '')} → ${id}`
  })
}

const TEXT = '## Reads\n\nA cache has a TTL. The cache is small.\n\n## Glossary\n\n'

it.each([
  'Cache\n: A store.\n\nTTL\n: Time to live.',
  '- **Cache**: a store.\n- **TTL:** time to live',
  '**Cache**: A store.\n\n**TTL** Time to live.',
  '**Cache** A store.\n\n**TTL** Time to live.',
  '- Cache: a store\n- `TTL` — time to live',
  '| Term | Meaning |\n| - | - |\n| Cache | A store |\n| TTL | Time to live |',
  '<dl><dt>Cache</dt><dd>A store</dd><dt>TTL</dt><dd>Time to live</dd></dl>',
  '```{glossary}\nCache\n  A store.\n\nTTL\n  Time to live.\n```',
  '### C\n\n- **Cache**: a store.\n\n### T\n\n- **TTL**: time to live.',
])('links terms to a glossary written as %j', glossary => {
  expect(listLinks(TEXT + glossary)).toEqual(['cache → glossary:cache', 'TTL → glossary:ttl'])
})

it('links to the headings of a glossary, and knows a term by its acronym', () => {
  expect(listLinks(`${TEXT}### Cache\n\nA store.\n\n### Time to live (TTL)\n\nNote: in seconds.`)).toEqual([
    'cache → cache',
    'TTL → time-to-live-ttl',
  ])
})

it('links the first use in each chapter, but not in code, headings, links or other words', () => {
  const source = `## A pod\n\nA \`pod\`, a [pod](https://example.org), a tripod, pod-2 and a job.\n\n\`\`\`\npod\n\`\`\`

## Two\n\nPods run. A pod has a Job in the control\nplane, R&D and C++.`
  const glossary = ['pod', 'Job', 'control', 'control plane', 'R&D', 'C++', 'x26'].map((term): [string, string] => [
    term,
    'A pod.',
  ])
  expect(listLinks(source, glossary)).toEqual([
    'Pods → glossary:pod',
    'Job → glossary:job',
    'control\nplane → glossary:control-plane',
    'R&#x26;D → glossary:r&amp;d',
    'C++ → glossary:c++',
  ])
})

it('links a term once per chapter', () => {
  const source = '## One\n\nA pod.\n\n### Below\n\nThe pod and a Job.\n\n## Two\n\nPods.'
  const links = listLinks(source, [
    ['pod', 'A pod.'],
    ['Job', 'A Job.'],
  ])
  expect(links).toEqual(['pod → glossary:pod', 'Job → glossary:job', 'Pods → glossary:pod'])
})

it('heads a definition with its term rather than a longer synonym', async () => {
  const reading = buildReadingView('# Title\n\nSet tolerationSeconds in a toleration.', { file: 'a.md' })
  expect((await buildGlossary(reading, 'en')).map(([term]) => term)).toEqual(['toleration'])
})

it('lists a term in the plural, but not one inside another word', async () => {
  const reading = buildReadingView('# Title\n\nTolerations, a tripod, a sub-cluster, a/node and épod.', {
    file: 'a.md',
  })
  expect((await buildGlossary(reading, 'en')).map(([term]) => term)).toEqual(['Toleration'])
})

it('heads a French definition with the French term', async () => {
  const reading = buildReadingView('# Titre\n\nUn Event décrit un événement.', { file: 'a.md' })
  expect((await buildGlossary(reading, 'fr')).map(([term]) => term)).toEqual(['événement'])
})

it('prefers the article’s own definition, and links words in Japanese', () => {
  const source =
    '## One\n\nA pod. このキャッシュは速い。\n\n## Glossary\n\n- **Pod**: ours.\n- **キャッシュ**: 保存場所。'
  expect(listLinks(source, [['pod', 'Built in.']])).toEqual(['pod → glossary:pod', 'キャッシュ → glossary:キャッシュ'])
})

it('links nothing without a glossary', () => {
  expect(listLinks('## One\n\nA cache.\n\n## Two\n\n- **Cache**: a store.')).toEqual([])
})
