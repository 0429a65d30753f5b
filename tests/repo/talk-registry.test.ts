import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { expect, it } from 'vitest'
import { DEFAULT_CHECKPOINT } from '../../src/kubernetes/scenes/default-checkpoint.ts'
import { playScene } from '../../src/kubernetes/scenes/play.ts'
import { loadScene } from '../../src/kubernetes/scenes/presenter-cues.ts'
import { projectRoot, resolveProjectPath } from '../../src/paths.ts'
import { EXERCISE_SCENE, loadIllustrations, resolveTalkEntry } from '../../src/talk-loader.ts'

it('only the loader and the compatibility table contain a path into the talk', () => {
  const files = readdirSync(resolveProjectPath('src'), { recursive: true, withFileTypes: true })
    .filter(({ name }) => /\.(?:ts|js|vue|css)$/.test(name))
    .map(({ parentPath, name }) => join(parentPath, name))
    .filter(file => /['"`](?:\.\.\/)*talk\//.test(readFileSync(file, 'utf8')))
    .map(file => relative(projectRoot, file).replaceAll('\\', '/'))
  expect(files.sort()).toEqual(['src/kubernetes/scenes/upgrade/released-imports.ts', 'src/talk-loader.ts'])
})

it.each(['scenes', 'diagrams', 'locales', 'glossary', 'exercises'] as const)('the registered %s path exists', entry => {
  expect(existsSync(resolveTalkEntry(entry))).toBe(true)
})

it('exercises start from the same step in Node and in the browser', async () => {
  const frames = playScene(await loadScene(EXERCISE_SCENE))
  expect(`${EXERCISE_SCENE}/${frames.length - 1}`).toBe(DEFAULT_CHECKPOINT)
})

it('finds illustrations by component name', async () => {
  const { render, renderCover } = await loadIllustrations()
  expect(await render({ component: 'FourWords' }, 'fr')).toEqual({
    wide: expect.stringContaining('conteneur'),
    upright: expect.stringContaining('conteneur'),
  })
  expect((await render({ component: 'FourWords' }, 'en'))!.wide).toContain('<title>container, ')
  expect(await renderCover({ component: 'ClusterStrand' }, 'en')).toContain('class="strand night"')
  expect(await render({ component: 'Unknown' }, 'en')).toBeUndefined()
  expect(await renderCover({ component: 'FourWords' }, 'en')).toBeUndefined()
})
