import { expect, it } from 'vitest'
import { loadScene } from '../../packages/kubernetes/src/scene-files/presenter-cues.ts'
import { playScene } from '../../packages/scenes/src/frames/play.ts'
import { listStepCandidates } from '../../packages/scenes/src/migrations/moved-steps.ts'
import sceneSteps from '../fixtures/released/scene-steps.json' with { type: 'json' }

/** The caption key of each step that a published site linked to, by scene. */
const publishedSteps = sceneSteps['9b7368f-scenes']

it.each(['deployment-life', 'first-visit', 'load-balancer', 'pod-starts', 'scheduler-decision'] as const)(
  'opens a cluster for the URL of each published step of %s',
  async scene => {
    const steps = publishedSteps[scene].split(' ').map((_, index) => `${scene}/${index}`)

    for (const candidate of steps.flatMap(listStepCandidates)) {
      const [name = '', index] = candidate.split('/')
      expect(playScene(await loadScene(name))[Number(index)]?.runs, candidate).toBe(true)
    }
  },
)
