// @module-tag slow
import type { IllustrationFrame } from '#kubernetes/drawing'
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { parseSceneBlock } from '#compiler'
import config from '../../deck.config.ts'
import { loadScene } from '../../packages/kubernetes/src/scene-files/presenter-cues.ts'
import { loadBlockFrames } from '../../packages/live/src/scene-block/load-scene-block.ts'
import { playScene } from '../../packages/scenes/src/frames/play.ts'
import { POD_B_IP } from '../../talk/components/illustrations/addresses.ts'
import { QUESTION_STEPS } from '../../talk/components/illustrations/night-question.ts'
import { getIllustrationFrames } from './illustration-frames.ts'

const STORY = ['A on node-1', 'B on node-2', 'C on node-4']

const RE_SCENE_BLOCK = /(?<=^```scene\n)[\s\S]*?(?=\n```$)/gm

function filterStoryPods(placements: string[]): string[] {
  return [...new Set(placements)].filter(placement => /^[ABC] /.test(placement)).sort()
}

/** Pairs each label with the horizontally closest one that matches `anchor`. */
function readPlacements({ parts }: IllustrationFrame, anchor: RegExp): string[] {
  const labels = parts.flatMap(({ shapes, at = [0, 0] }) =>
    shapes.flat().flatMap(shape => (shape.is === 'text' ? [{ text: shape.text, x: shape.x + at[0] }] : [])),
  )
  const anchors = labels.filter(({ text }) => anchor.test(text))

  return labels
    .filter(({ text }) => /^[A-Z]$/.test(text))
    .map(({ text, x }) => `${text} on ${anchors.toSorted((a, b) => Math.abs(a.x - x) - Math.abs(b.x - x))[0]!.text}`)
}

it.each(['deployment-life', 'first-visit', 'node-silent', 'node-lost'])(
  'the scene %s follows the story',
  async name => {
    const nodes = playScene(await loadScene(name)).flatMap(frame => frame.nodes ?? [])
    const placements = nodes.flatMap(({ id, pods = [] }) => pods.map(pod => `${pod.name} on ${id}`))

    expect(filterStoryPods(placements)).toEqual(STORY)
  },
)

it.each([
  ['NodeJars', { tells: 'no-room' }],
  ['CloudControllers', {}],
  ['ControlPlaneOutage', {}],
])('the illustration %s follows the story', (component, props) => {
  const frames = getIllustrationFrames(component, props, 'en')!

  expect(filterStoryPods(frames.flatMap(frame => readPlacements(frame, /^node-\d$/)))).toEqual(STORY)
})

it('a scene has pods on node-3, which is full in the story, only on the test cluster', async () => {
  const kickers: Record<string, unknown> = {}
  for (const [id, { scene, kicker }] of Object.entries(config.decks[0]!.slides!)) {
    const nodes = scene ? playScene(await loadScene(scene)).flatMap(frame => frame.nodes ?? []) : []
    if (nodes.some(node => node.id === 'node-3' && node.pods?.length)) kickers[id] = kicker
  }

  const label = { en: 'Test cluster · kube-scheduler', fr: 'Cluster de test · kube-scheduler' }
  expect(kickers).toEqual({ 'twelve-pods': label, 'preemption': label })
})

it.each(['deployment-life', 'first-visit'])('the scene %s leaves out node-3, which would look empty', async name => {
  const nodes = playScene(await loadScene(name)).flatMap(frame => frame.nodes ?? [])

  expect(nodes.map(({ id }) => id)).not.toContain('node-3')
})

it('the street follows the story', () => {
  const nodes = ['node-1', 'node-2', 'node-4', 'node-5']
  const placements = QUESTION_STEPS.flatMap(({ pods }) =>
    pods.map(({ letter }, index) => `${letter} on ${nodes[index]}`),
  )

  expect(filterStoryPods(placements)).toEqual(STORY)
})

it('pod B has an IP address of its node', () => {
  expect(STORY).toContain(`B on node-${POD_B_IP.split('.')[2]}`)
})

// A scene block has its own cluster, whose nodes aren't full, so its pods must not pass for the story's.
it.each(config.decks)(
  'the rollouts use other pods and applications than the story ($language)',
  async ({ article }) => {
    for (const block of readFileSync(resolveProjectPath(article), 'utf8').match(RE_SCENE_BLOCK)!) {
      const { played } = await loadBlockFrames(parseSceneBlock(block), 'en')
      const pods = Object.values(played.labels)

      expect(pods.map(({ label }) => label).join('')).toMatch(/^PQRS[T-Z]*$/)
      expect(pods.filter(({ name }) => /^(?:web|shop)-/.test(name))).toEqual([])
    }
  },
)
