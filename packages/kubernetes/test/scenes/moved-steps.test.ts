import { expect, it } from 'vitest'
import { playScene } from '#scenes/play'
import { getScenesToPlay, listStepCandidates } from '#scenes/slide'
import { loadScene } from '../../src/scene-files/presenter-cues.ts'

it.each([
  ['deployment-life', 8],
  ['first-visit', 6],
  ['load-balancer', 7],
  ['pod-starts', 7],
])('opens a cluster for links to each released step of %s', async (scene, releasedSteps) => {
  for (let step = 0; step < releasedSteps; step++) {
    for (const candidate of listStepCandidates(`${scene}/${step}`)) {
      const [name = '', index] = candidate.split('/')
      expect(playScene(await loadScene(name))[Number(index)]?.runs, candidate).toBe(true)
    }
  }
})

it('still shows the deleted node in a deck that only names load-balancer', () => {
  expect(getScenesToPlay('load-balancer')).toEqual(['load-balancer', 'node-deleted'])
})
