import type { RenderedPart } from '../../../packages/scenes/src/draw/drawing-pieces.ts'
import type { ServiceRulesChart } from '../../../packages/scenes/src/frames/chart-types.ts'
import type { Scene } from '../../../packages/scenes/src/frames/scene.ts'
import { describe, expect, it } from 'vitest'
import schedulerDecision from '../../../packages/components/src/scheduler/scheduler-decision.ts'
import etcdWatch from '../../../packages/components/src/watch/etcd-watch.ts'
import { drawInEnglish, getArrivalTime } from '../../../packages/components/test/chart-timing.ts'
import { playScene } from '../../../packages/scenes/src/frames/play.ts'
import { planTweens } from '../../../packages/scenes/src/player/plan-tweens.ts'
import deploymentLife from '../../../talk/scenes/deployment-life.ts'
import firstVisit from '../../../talk/scenes/first-visit.ts'
import nodeLost from '../../../talk/scenes/node-lost.ts'
import nodeSilent from '../../../talk/scenes/node-silent.ts'
import replicaSetRollout from '../../../talk/scenes/replicaset-rollout.ts'
import { sceneVariants } from './all-scenes.ts'

const scenes = [
  ...[etcdWatch, schedulerDecision, deploymentLife, firstVisit, nodeSilent, nodeLost, replicaSetRollout].map(
    scene => [scene.name, scene as Scene] as const,
  ),
  ...sceneVariants,
]

/** The browser rejects keyframes that aren't in chronological order. */
function isChronological({ motion }: RenderedPart): boolean {
  const tweens = motion?.tweens ?? []
  return tweens.every(([property, , , start, end], at) => {
    const previous = tweens.slice(0, at).findLast(tween => tween[0] === property)
    return start >= (previous?.[4] ?? 0) && end >= start
  })
}

describe.each(scenes)('the motion of %s', (_, scene) => {
  const drawings = drawInEnglish(playScene(scene))

  it('has valid keyframes for parts with unique ids', () => {
    for (const { parts, lines } of drawings) {
      const all = [...parts, ...lines, ...parts.flatMap(({ motion }) => motion?.overlays ?? [])]
      expect(all.filter(part => !isChronological(part)).map(({ id }) => id)).toEqual([])
      expect(new Set(parts.map(({ id }) => id)).size).toBe(parts.length)
    }
  })

  it('leaves time to read the caption, then sends messages one turn after another', () => {
    for (const { lines } of drawings) {
      for (const line of lines) {
        const earliest = Math.max(400, ...lines.filter(({ turn }) => turn < line.turn).map(getArrivalTime))
        expect(line.motion!.tweens![0]![3], line.id).toBeGreaterThanOrEqual(earliest)
      }
    }
  })
})

it.each([[etcdWatch, ['etcd', 'API server']]] as [Scene, string[]][])(
  'names the components in every step of $0.name, even while idle',
  (scene, names) => {
    for (const { parts } of drawInEnglish(playScene(scene))) {
      const marks = parts.map(part => part.marks).join('')
      expect(names.filter(name => !marks.includes(`>${name}<`))).toEqual([])
    }
  },
)

it.each([nodeSilent, nodeLost])('$name names the API server in every step that has cards', scene => {
  for (const { parts } of drawInEnglish(playScene(scene))) {
    const hasCards = parts.some(({ id }) => id.startsWith('card/'))
    expect(parts.some(({ marks }) => marks.includes('>API server'))).toBe(hasCards)
  }
})

it.each([nodeSilent, nodeLost])('$name shows its cluster from the first frame', scene => {
  const [opening] = drawInEnglish(playScene(scene))
  const still = planTweens(undefined, opening!).filter(({ part }) =>
    /^(?:board|card|machine(?!.*lid)|pod|ring|visitors)/.test(part.id),
  )
  expect(still.length).toBeGreaterThanOrEqual(8)
  expect(still.filter(({ tweens }) => tweens.length > 0).map(({ part }) => part.id)).toEqual([])
})

it('fills only the pipes that carry an event', () => {
  const receivers = drawInEnglish(playScene(etcdWatch)).map(({ parts }) =>
    parts.filter(({ id }) => id.startsWith('flow/')).map(({ id }) => id.split('/')[1]),
  )

  const toScheduler = ['etcd', 'kube-scheduler']
  expect(receivers).toEqual([[], [], toScheduler, [], [...toScheduler, 'node-2'], ['etcd']])
})

it('counts each simulated visitor beside the pod that answered, with one spin each', () => {
  const frames = playScene(firstVisit)
  const { picks } = frames.at(-1)!.chart as ServiceRulesChart
  const { parts } = drawInEnglish(frames).at(-1)!
  const findPart = (id: string) => parts.find(part => part.id === id)!
  const counts = ['A', 'B', 'C'].map(pod => Number(/>(\d+)</.exec(findPart(`visits/${pod}`).marks)![1]))

  expect(counts).toEqual(['A', 'B', 'C'].map(pod => picks.filter(pick => pick === pod).length))
  expect(new Set(counts).size).toBeGreaterThan(1)
  expect(findPart('needle').motion!.tweens).toHaveLength(30)
})

it('sends the first three visitors one at a time: to the wheel, which spins, and then to a pod', () => {
  const { parts, lines } = drawInEnglish(playScene(firstVisit)).at(-1)!
  const findMotion = (id: string) => parts.find(part => part.id === id)!.motion!
  const trips = findMotion('visitor').overlays!.map(dot => dot.motion!.tweens!.at(-1)!)
  const spins = findMotion('needle').tweens!

  const sequence = [0, 1, 2].flatMap(visit => [trips[2 * visit]!, spins[visit]!, trips[2 * visit + 1]!])
  const times = [...sequence, lines[0]!.motion!.tweens![0]!].flatMap(([, , , start, end]) => [start, end])
  expect(times).toEqual(times.toSorted((a, b) => a - b))
})
