// @module-tag full
import type { Browser, Page } from 'playwright-core'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { projectRoot } from '#base/paths'
import { launchChromium } from '../../packages/cli/src/browser/chromium.ts'
import { keepDirectives } from '../../packages/cli/src/slidev/fences/directives.ts'
import { highlightMarkup } from '../../packages/client/src/diagram/highlight-nodes.ts'
import { parseDrawing } from '../../packages/client/src/drawing-registry.ts'
import { chooseRenderer } from '../../packages/diagrams/src/mermaid/choose-renderer.ts'
import { renderPortraitDiagram } from '../../packages/diagrams/src/mermaid/portrait/render.ts'
import { preparePage } from '../../packages/diagrams/src/mermaid/prepare-page.ts'
import { renderDiagram } from '../../packages/diagrams/src/mermaid/render.ts'

const CHAIN = 'flowchart LR\na[Order] e1@--> b[Pack] --> c[Ship]'
const ANIMATED = `${CHAIN}\ne1@{ animate: true }`
const RE_ANIMATED_EDGE = /animated (\w+)" data-from="(\w+)" data-to="(\w+)"/g

let browser: Browser
let page: Page
let viewer: Page

beforeAll(async () => {
  browser = await launchChromium()
  page = await browser.newPage({ offline: true })
  viewer = await browser.newPage({ offline: true })
  await preparePage(page)
  for (const name of ['tokens', 'diagram'])
    await viewer.addStyleTag({ path: join(projectRoot, `packages/client/src/styles/${name}.css`) })
  await viewer.addStyleTag({ content: readTalkFile('maps.css') })
})
afterAll(() => browser.close())

async function draw(source: string): Promise<string> {
  return (await renderDiagram(page, source, 'hash'))[0]!.svg
}

function readTalkFile(name: string): string {
  return readFileSync(join(projectRoot, 'talk/diagrams', name), 'utf8')
}

function listAnimatedEdges(svg: string): string[] {
  return Array.from(svg.matchAll(RE_ANIMATED_EDGE), match => match.slice(1).join(' '))
}

async function countAnimations(svg: string, media?: Parameters<Page['emulateMedia']>[0]): Promise<number> {
  await viewer.emulateMedia({ media: 'screen', reducedMotion: 'no-preference', ...media })
  return viewer.evaluate(markup => {
    document.body.innerHTML = markup.replaceAll('{id}', 'diagram-')
    return document.getAnimations().length
  }, svg)
}

it.each([
  ['e1@{ animate: true }', ['fast a b']],
  ['e1@{animation: fast};', ['fast a b']],
  ['e1@{ animate: true, animation: "slow" }', ['slow a b']],
  ['e1@{\n  animation: slow\n}', ['slow a b']],
  ['e1@{ animate: false }', []],
])('reads %j in every layout', async (settings, expected) => {
  for (const rows of ['', '%% rows a b | c\n%% portrait a | b | c']) {
    const source = `${CHAIN}\n${settings}\n${rows}`
    const portrait = await renderPortraitDiagram(page, source, 'hash')

    expect(chooseRenderer(source)).toEqual({ renderer: 'podium', warnings: [] })
    expect(listAnimatedEdges(await draw(source))).toEqual(expected)
    expect(listAnimatedEdges(portrait!.svg)).toEqual(expected)
  }
})

it.each(['==>', '-.->', '---', '<-->', '-->|sends|', '-- sends -->'])('animates the arrow %s', async arrow => {
  const svg = await draw(ANIMATED.replace('@-->', `@${arrow}`))

  expect(listAnimatedEdges(svg)).toEqual(['fast a b'])
  expect(svg).toContain('data-film=')
})

it.each([
  CHAIN,
  `${CHAIN}\ne1@{ animate: true, curve: linear }`,
  `${ANIMATED}\nclassDef hot stroke:red\nclass e1 hot`,
  `${ANIMATED}\nc@{ shape: doc }`,
])('leaves %j to Mermaid', source => {
  expect(chooseRenderer(source).renderer).toBe('mermaid')
})

it('reveals each node of an edited map on the step that names it, wherever its line is', async () => {
  const source = readTalkFile('cluster-components.en.mmd')
    .replace('  kubectl[', '  dns --> kube-apiserver\n  %% a remark\n  kube-apiserver --> log\n$&')
    .replace('%% step kube-proxy', '$& dns')
  const { moves, steps } = parseDrawing(await draw(keepDirectives(source)))!.animation!
  const edges = steps.map(step => (step as number[]).map(index => `${moves[index]!.from} ${moves[index]!.to}`))

  expect(edges[0]!.toSorted()).toEqual(['kube-apiserver etcd', 'kube-apiserver log', 'kubectl kube-apiserver'])
  expect(edges[1]).toHaveLength(3)
  expect(edges[2]).toEqual(expect.arrayContaining(['dns kube-apiserver', 'kubelet runtime', 'runtime b']))
})

it.each(['cluster-components.en', 'cluster-components.fr', 'traffic-paths.en', 'traffic-paths.fr'])(
  'draws the boxes of %s as a block where its file has them',
  async name => {
    const listBoxes = (svg: string) => svg.match(/data-node="[^"]*"><rect [^>]*>/g)!.toSorted()

    expect(listBoxes(await draw(readTalkFile(`${name}.mmd`)))).toEqual(listBoxes(readTalkFile(`drawn/${name}.svg`)))
  },
)

it('moves the dots only on the current slide, and not while other nodes are highlighted', async () => {
  const still = await draw(ANIMATED)
  const live = still.replace('class="diagram', '$& flows')

  expect(await countAnimations(still)).toBe(0)
  expect(await countAnimations(highlightMarkup(live, new Set(['a', 'b'])))).toBe(1)
  expect(await countAnimations(highlightMarkup(live, new Set(['b', 'c'])))).toBe(0)
})

it.each([ANIMATED, `${ANIMATED}\nc@{ shape: doc }`])('stops %j with reduced motion and in print', async source => {
  const live = (await draw(source)).replace('class="diagram', '$& flows')

  expect(await countAnimations(live)).toBe(1)
  expect(await countAnimations(live, { reducedMotion: 'reduce' })).toBe(0)
  expect(await countAnimations(live, { media: 'print' })).toBe(0)
})
