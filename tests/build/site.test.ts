import type { DeckReading } from '../../src/build/reading-view/prepare-from-deck.ts'
import type { Scene } from '../../src/kubernetes/scenes/scene.ts'
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { buildSite } from '../../src/build/site/build-site.ts'
import { renderStartPage, writeStartPage } from '../../src/build/site/start-page.ts'
import { toReadableScene } from '../../src/kubernetes/reading-view/create-scene-animation.ts'
import { playChapter } from '../../src/kubernetes/scenes/play-chapter.ts'
import { countExercises } from '../../src/kubernetes/site/site-hooks.ts'
import { usesCluster } from '../../src/kubernetes/site/uses-cluster.ts'
import { resolveProjectPath } from '../../src/paths.ts'
import nodeLost from '../../talk/scenes/node-lost.ts'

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

it('lists each deck in its language, with escaped titles', () => {
  const page = renderStartPage(decks, [], { countExercises })
  expect(page).toContain('<h1>Kubernetes &lt;architecture&gt;</h1>')
  expect(page).toContain('<h1>L’architecture &amp; Kubernetes</h1>')
  expect(page.match(/href="(?:en|fr|play)\/[^"]*"/g)).toEqual([
    'href="en/"',
    'href="play/en.html#tasks"',
    'href="fr/"',
    'href="play/fr.html#tasks"',
  ])
})

it.each([
  ['<svg class="strand night"></svg>', '<svg class="strand night">'],
  ['<svg class="cover-art"></svg>', '<img src="en/cover.png"'],
])('previews slides whose cover is %s with %s', (cover, preview) => {
  const reading = { context: { scenes: new Map(), cover }, reading: { meta: {}, words: 1 } } as unknown as DeckReading
  expect(renderStartPage(decks, [reading])).toContain(`<a href="en/"><span class="card">${preview}`)
})

it('links to the playground only if the site has one', () => {
  expect(renderStartPage(decks)).not.toContain('play/')
})

it.each([
  ['a scene', '<Scene name="node-lost" />', true],
  ['a recording', '<Scene\n  name="cluster-story"\n/>', true],
  ['an exercise', '<practice-task id="typo" />', true],
  ['a scene after a code block', '```sh\nls\n```\n\n<Scene name="node-lost" />\n\n```sh\nls\n```', true],
  ['a tag in a code block', '````md\n```\n<Scene name="node-lost" />\n```\n````', false],
  ['a tag in inline code', 'Write `<Scene name="node-lost" />`.', false],
  ['a tag in the notes', 'Text\n\n<!-- Add <Scene name="node-lost" /> later -->', false],
  ['another component', '<Scenery />', false],
])('decides whether a deck with %s needs the playground', (_, slide, expected) => {
  expect(usesCluster(`# Cover\n\n---\n\n${slide}\n`)).toBe(expected)
})

it('previews the node-lost scene on the playground link, whatever its input', () => {
  const scene = toReadableScene([playChapter(nodeLost as Scene).chapter], 'en')
  const reading = {
    context: { scenes: new Map([['node-lost', { file: 'node-lost-with-input', isQuestion: false, scene }]]) },
    reading: { passages: [], meta: {} },
  } as unknown as DeckReading
  const [, picture] = renderStartPage(decks.slice(0, 1), [reading], { countExercises }).split(
    'href="play/en.html#tasks"',
  )
  expect(picture!.split('</a>')[0]).toMatch(/<svg[^>]*viewBox="270 56 598 156"[\s\S]*node-2/)
})

it('writes the favicon outside a checkout too', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'podium-test-'))
  try {
    await writeStartPage(folder, decks, [])
    expect(await readFile(join(folder, 'favicon.svg'))).toEqual(
      await readFile(resolveProjectPath('public/favicon.svg')),
    )
  } finally {
    await rm(folder, { recursive: true })
  }
})

it('uses the reading view’s font on the start page', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'podium-test-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  const font = 'en/read/assets/inter-latin-opsz-normal-0a1b2c3d.woff2'
  await mkdir(join(folder, 'en/read/assets'), { recursive: true })
  await writeFile(join(folder, font), 'font')
  await writeStartPage(folder, decks, [])
  expect(await readFile(join(folder, 'start.css'), 'utf8')).toContain(`url(${font})`)
})

it('has no external resources or inline scripts', () => {
  const page = renderStartPage(decks)
  expect(page).not.toMatch(/https?:|\bon\w+=|<script>|<style>/)
})
