import { expect, it } from 'vitest'
import { buildSite } from '../../packages/cli/src/site/build-site.ts'
import { usesCluster } from '../../packages/kubernetes/src/site/uses-cluster.ts'

const decks = [
  { entry: 'slides.md', language: 'en', title: 'Kubernetes <architecture>' },
  { entry: 'slides.fr.md', language: 'fr', title: 'L’architecture & Kubernetes' },
]

it.each(['talks', '/talks', 'talks/', '//evil.example/', '/a b/', 'https://x.example', 'ftp://x.example/'])(
  'rejects the base %s in one line',
  async base => {
    await expect(buildSite({ decks, out: 'dist/never', base })).rejects.toThrow(/^invalid --base .* ends in a slash.*$/)
  },
)

it.each([
  ['a scene', '<Scene name="node-lost" />', true],
  ['a recording', '<Scene\n  name="cluster-story"\n/>', true],
  ['the power cut', '<PowerCut />', true],
  ['an exercise', '<practice-task id="typo" />', true],
  ['a scene after a code block', '```sh\nls\n```\n\n<Scene name="node-lost" />\n\n```sh\nls\n```', true],
  ['a tag in a code block', '````md\n```\n<Scene name="node-lost" />\n```\n````', false],
  ['a tag in inline code', 'Write `<Scene name="node-lost" />`.', false],
  ['a tag in the notes', 'Text\n\n<!-- Add <Scene name="node-lost" /> later -->', false],
  ['another component', '<Scenery />', false],
])('decides whether a deck with %s needs the playground', (_, slide, expected) => {
  expect(usesCluster(`# Cover\n\n---\n\n${slide}\n`)).toBe(expected)
})
