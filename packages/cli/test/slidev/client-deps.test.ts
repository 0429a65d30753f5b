import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { resolveProjectPath, REUSABLE_FOLDER_PREFIX } from '#base/paths'
import { CLIENT_DEPS } from '../../src/slidev/client-deps.ts'
import { claimViteCacheDir } from '../../src/slidev/vite-cache-dir.ts'

/** Lists a module's package imports. Returns none for a Node-only module. */
function listPackageImports(file: string): string[] {
  const names = [...readFileSync(file, 'utf8').matchAll(/^import (?!type )[^'\n]*'([^'.#][^']*)'/gm)].map(
    ([, name]) => name!,
  )
  return names.some(name => name.startsWith('node:')) ? [] : names
}

it('pre-bundles every package that slides and live clusters import', () => {
  const files = [
    'components',
    'packages/client/src/diagram',
    'packages/client/src/reading-view',
    'packages/client/src/slide',
    'packages/client/src/slide-viewer',
    'packages/kubernetes/src/addon',
    'packages/kubernetes/src/slide',
    'packages/components/src',
    'packages/live/src',
    'packages/scenes/src',
    'packages/client/src/slidev/layouts',
    'packages/client/src/locales',
    'packages/cluster/src',
    'talk/components',
    'talk/scenes',
  ]
    .flatMap(folder => readdirSync(resolveProjectPath(folder), { recursive: true, withFileTypes: true }))
    // Slidev doesn't serve the standalone pages.
    .filter(({ parentPath }) => !parentPath.endsWith(join('src', 'ui', 'page')))
    // The static renderers run only in Node.
    .filter(({ name }) => name !== 'render-static.ts' && name !== 'render-portrait.ts')
    .filter(({ name, parentPath }) => /\.(?:ts|vue)$/.test(name) && !/live[\\/]src[\\/]server/.test(parentPath))
  const imported = new Set(
    files
      .flatMap(({ name, parentPath }) => listPackageImports(join(parentPath, name)))
      .filter(name => !/^(?:vue$|vue-router$|@slidev\/|virtual:|@fontsource)/.test(name)),
  )
  expect([...imported].sort()).toEqual([...CLIENT_DEPS].sort())
})

it('gives each deck and mode its own cache, and removes it once the deck is deleted', () => {
  const [firstDeck, secondDeck] = [mkdtempSync(join(tmpdir(), 'deck-')), mkdtempSync(join(tmpdir(), 'deck-'))]
  const decks = [
    ['dev', firstDeck],
    ['export', firstDeck],
    ['dev', secondDeck],
    ['dev', resolveProjectPath('.')],
  ] as const
  const folders = decks.map(([mode, userRoot]) => claimViteCacheDir({ mode, userRoot }))
  expect(new Set(folders).size).toBe(4)
  expect(folders.map(existsSync)).toEqual([true, true, true, true])
  rmSync(firstDeck, { recursive: true })
  expect(claimViteCacheDir({ mode: 'dev', userRoot: secondDeck })).toBe(folders[2])
  expect(folders.map(existsSync)).toEqual([false, false, true, true])
  rmSync(secondDeck, { recursive: true })
})

it('keeps the cache of a reusable folder between runs', () => {
  const parent = mkdtempSync(join(tmpdir(), 'deck-'))
  const cleanUp = () => claimViteCacheDir({ mode: 'dev', userRoot: resolveProjectPath('.') })
  const cache = claimViteCacheDir({ mode: 'dev', userRoot: join(parent, `${REUSABLE_FOLDER_PREFIX}0`, 'deck') })
  cleanUp()
  expect(existsSync(cache)).toBe(true)
  rmSync(parent, { recursive: true })
  cleanUp()
  expect(existsSync(cache)).toBe(false)
})
