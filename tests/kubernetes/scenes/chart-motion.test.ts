import type { RenderedPart } from '../../../packages/scenes/src/draw/drawing-pieces.ts'
import type { Scene } from '../../../packages/scenes/src/frames/scene.ts'
import { describe, expect, it } from 'vitest'
import schedulerDecision from '../../../packages/components/src/scheduler/scheduler-decision.ts'
import etcdWatch from '../../../packages/components/src/watch/etcd-watch.ts'
import { drawInEnglish, getArrivalTime } from '../../../packages/components/test/chart-timing.ts'
import { playScene } from '../../../packages/scenes/src/frames/play.ts'
import { planTweens } from '../../../packages/scenes/src/player/plan-tweens.ts'
import nodeLost from '../../../talk/scenes/node-lost.ts'
import nodeSilent from '../../../talk/scenes/node-silent.ts'
import { sceneVariants } from './all-scenes.ts'

const scenes = [
  ...[etcdWatch, schedulerDecision, nodeSilent, nodeLost].map(scene => [scene.name, scene as Scene] as const),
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

it.each([
  [etcdWatch, ['etcd', 'kube-apiserver', 'kubelet']],
  [schedulerDecision, ['kube-apiserver', 'kube-scheduler']],
  [nodeSilent, ['kube-apiserver']],
  [nodeLost, ['kube-apiserver']],
] as [Scene, string[]][])('names the components in every step of $0.name, even while idle', (scene, names) => {
  for (const { parts } of drawInEnglish(playScene(scene))) {
    const marks = parts.map(part => part.marks).join('')
    expect(names.filter(name => !marks.includes(`>${name}<`))).toEqual([])
  }
})

it.each([nodeSilent, nodeLost])('$name shows its cluster from the first frame', scene => {
  const [opening] = drawInEnglish(playScene(scene))
  const still = planTweens(undefined, opening!).filter(({ part }) => /^(?:node-\d\/|figure|service)/.test(part.id))
  expect(still.length).toBeGreaterThan(8)
  expect(still.filter(({ tweens }) => tweens.length > 0).map(({ part }) => part.id)).toEqual([])
})

it('keeps a watch event out of the streams of those who don’t get it', () => {
  const { parts } = drawInEnglish(playScene(etcdWatch))[2]!
  const closed = parts.filter(({ id }) => id.startsWith('shutter/'))
  const tokens = parts.flatMap(({ motion }) => motion?.overlays ?? [])
  expect([closed.length, tokens.length]).toEqual([2, 2])
  for (const { x, y, w, h, motion } of tokens) {
    for (const [, , to] of motion!.tweens!.filter(([property]) => property === 'transform')) {
      const [dx = 0, dy = 0] = to.match(/-?[\d.]+/g)?.map(Number) ?? []
      const entered = closed.filter(box => x + dx + w > box.x + 20 && y + dy < box.y + box.h && y + dy + h > box.y)
      expect(entered.map(({ id }) => id)).toEqual([])
    }
  }
})
