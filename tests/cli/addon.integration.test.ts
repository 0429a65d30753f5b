// @module-tag full
import type { Font } from 'fontkit'
import { readFileSync } from 'node:fs'
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { create as createFont } from 'fontkit'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { packScenes } from '../../scripts/addon/pack-scenes.ts'
import { SLIDEV_RANGE } from '../../scripts/addon/slidev-range.ts'
import { writeAddon } from '../../scripts/addon/write-addon.ts'
import { BUDGETS } from '../budgets.ts'

const RE_IMPORT = /from "([^"]+)"/g
const RE_FONT_FACE = /font-family: '([^']+)'.*url\('([^']+)'\).*unicode-range: ([^;]+)/g
const RE_CODE_POINT_SPAN = /U\+(\w+)(?:-(\w+))?/g

const listImports = (code: string) => [...code.matchAll(RE_IMPORT)].map(([, name]) => name!)

function isInUnicodeRange(codePoint: number, range: string): boolean {
  return [...range.matchAll(RE_CODE_POINT_SPAN)].some(
    ([, first, last = first]) => Number(`0x${first}`) <= codePoint && codePoint <= Number(`0x${last}`),
  )
}

let folder: string
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'podium-addon-'))
  await writeAddon(folder, await packScenes(['api-conflict']))
}, 120_000)
afterAll(() => rm(folder, { recursive: true, force: true }))

it('contains three components and nothing that Slidev would load as layouts, styles or setup', async () => {
  expect((await readdir(join(folder, 'components'))).sort()).toEqual([
    'EtcdWatch.js',
    'Scene.js',
    'SchedulerDecision.js',
  ])
  expect((await readdir(folder)).sort()).toEqual([
    'LICENSE',
    'README.md',
    'components',
    'lib',
    'package.json',
    'scenes',
  ])
})

it('contains rendered scenes and captions, and loads the simulator only on demand', async () => {
  const component = await readFile(join(folder, 'lib/podiumScene.js'), 'utf8')
  expect(component.length / 1000).toBeLessThan(BUDGETS.addonComponent)

  const imports = new Set(listImports(component))
  let sharedSize = 0
  for (const name of imports) {
    if (!name.startsWith('./')) continue
    const chunk = await readFile(join(folder, 'lib', name), 'utf8')
    sharedSize += chunk.length
    listImports(chunk).forEach(nested => imports.add(nested))
  }
  expect([...imports].filter(name => !name.startsWith('./')).sort()).toEqual(['@slidev/client', 'vue'])
  expect(sharedSize / 1000).toBeLessThan(BUDGETS.addonSharedCode)

  const { captions, animation } = JSON.parse(await readFile(join(folder, 'scenes/fr/api-conflict.json'), 'utf8'))
  expect(animation.steps).toHaveLength(captions.length)
  expect(await readFile(join(folder, 'scenes/index.js'), 'utf8')).toContain(`steps: ${captions.length}`)
})

it('leaves out the compiler’s Markdown parser', async () => {
  const licenses = await readFile(join(folder, 'lib/licenses.txt'), 'utf8')
  expect(licenses).toContain('## yaml')
  expect(licenses).not.toContain('micromark')
})

it('scopes all styles to the scene', async () => {
  const style = await readFile(join(folder, 'lib/scene.css'), 'utf8')
  const selectors = [...style.replace(/\/\*.*?\*\//gs, '').matchAll(/^([^\s@{}][^{}]*)\{/gm)]
    .flatMap(([, list]) => list!.split(/,(?![^(]*\))/))
    .map(one => one.trim())
  expect(selectors.length).toBeGreaterThan(5)
  expect(selectors.filter(selector => !/\.(?:podium-|view-)/.test(selector))).toEqual([])
})

it('requires Node 26 and its range of Slidev', async () => {
  const { engines } = JSON.parse(await readFile(join(folder, 'package.json'), 'utf8'))
  expect(engines).toEqual({ node: '>=26', slidev: SLIDEV_RANGE })
})

it.each([
  ['Podium Inter', 'aéœŁ’“…−←→↑↓≠≤≥✓'],
  ['Podium Mono', 'aéœŁ’“…−←→↑↓≠≤≥'],
])('has glyphs in %s for %s', async (family, characters) => {
  const style = await readFile(join(folder, 'lib/scene.css'), 'utf8')
  const faces = [...style.matchAll(RE_FONT_FACE)]
    .filter(([, name]) => name === family)
    .map(([, , file, range]) => ({ font: createFont(readFileSync(join(folder, 'lib', file!))) as Font, range: range! }))

  const hasGlyph = (codePoint: number) =>
    faces.some(({ font, range }) => isInUnicodeRange(codePoint, range) && font.hasGlyphForCodePoint(codePoint))
  expect([...characters].filter(character => !hasGlyph(character.codePointAt(0)!))).toEqual([])
})
