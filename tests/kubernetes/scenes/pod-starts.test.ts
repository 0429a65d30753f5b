import type { NodeDetailView } from '../../../packages/scenes/src/frames/detail-views.ts'
import { expect, it } from 'vitest'
import { playScene } from '../../../packages/scenes/src/frames/play.ts'
import scene from '../../../talk/scenes/pod-starts.ts'

const frames = playScene(scene)
const getNodeDetail = (caption: string) =>
  frames.find(({ caption: { key } }) => key.endsWith(`.${caption}`))!.inside as NodeDetailView

it('restarts a crashed container in the same pod, then reports it', () => {
  expect(getNodeDetail('ready').pod!.container!.state).toBe('running')
  expect(frames.at(-1)!.messages).toMatchObject([
    { from: 'node-2/containerd', to: 'node-2', word: { key: 'scenes.pod-starts.exited' } },
    { from: 'node-2', to: 'node-2/containerd', word: 'CRI: StartContainer' },
    { from: 'node-2', to: 'Pod/fvqk5' },
  ])
  expect(getNodeDetail('again').card.field).toMatchObject({ params: { count: 1 } })
  expect(getNodeDetail('again').pod).toEqual(getNodeDetail('ready').pod)
})

it('gives a pod its IP address before any container starts', () => {
  expect(getNodeDetail('woken').pod).toBeUndefined()
  expect(getNodeDetail('sandbox').pod).toEqual({ name: 'B', address: getNodeDetail('ready').pod!.address })
})
