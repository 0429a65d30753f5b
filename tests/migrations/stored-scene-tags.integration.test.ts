/** The scenes that `podium deck` wrote into each stored slides.md. */
import { globSync } from 'node:fs'
import { expect, it } from 'vitest'
import { drawSceneData } from '../../packages/kubernetes/src/vite/draw-scene-data.ts'
import { findSceneRequests } from '../../packages/kubernetes/src/vite/scene-imports.ts'
import { simulateStory } from '../../packages/kubernetes/src/vite/simulate-scene.ts'
import { FIXTURES, readText } from '../talk/create-clone.ts'

const RE_SCENE_TAG = /^<(?:Scene|EtcdWatch|SchedulerDecision) .*/gm

const decks = globSync('*/slides.md', { cwd: FIXTURES }).map(path => readText(FIXTURES, path))
const tags = [...new Set(decks.flatMap(deck => deck.match(RE_SCENE_TAG) ?? []))]
const requests = tags.flatMap(tag => findSceneRequests(tag))

it('understands every tag', () => {
  expect(tags.length).toBeGreaterThan(15)
  expect(requests).toHaveLength(tags.length)
})

it.each(requests)('plays and draws $name (%#)', async request => {
  const { value: chapters } = await simulateStory(request.name, request.input ? JSON.parse(request.input) : undefined)
  expect(chapters.flatMap(({ problem }) => problem ?? [])).toEqual([])

  expect(JSON.stringify(await drawSceneData(chapters, request))).toContain('</text>')
})
