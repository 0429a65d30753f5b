import type { Scene } from '../../../src/kubernetes/scenes/scene.ts'
import type { RenderedPart } from '../../../src/kubernetes/view/draw/drawing-pieces.ts'
import { describe, expect, it } from 'vitest'
import { playScene } from '../../../src/kubernetes/scenes/play.ts'
import etcdWatch from '../../../talk/scenes/etcd-watch.ts'
import nodeLost from '../../../talk/scenes/node-lost.ts'
import nodeSilent from '../../../talk/scenes/node-silent.ts'
import schedulerDecision from '../../../talk/scenes/scheduler-decision.ts'
import { sceneVariants } from './all-scenes.ts'
import { drawInEnglish, getArrivalTime } from './chart-timing.ts'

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
