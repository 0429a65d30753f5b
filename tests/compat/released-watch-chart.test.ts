import type { FrameContent } from '../../packages/kubernetes/src/scenes/frame.ts'
import { expect, it } from 'vitest'
import { defineScene } from '../../packages/kubernetes/src/scenes/define-scene.ts'
import { playScene } from '../../packages/kubernetes/src/scenes/play.ts'
import { drawInEnglish } from '../../packages/kubernetes/test/scenes/chart-timing.ts'

it('draws the watch chart of a scene that was copied from 0.8.0', () => {
  const event = { type: 'MODIFIED', name: 'a', label: 'pod/a', revision: 81 }
  const chart = {
    type: 'command-watch',
    command: 'kubectl label pod a app-',
    revisions: [{ ...event, operation: 'PUT', isNew: true }],
    watchers: [
      { name: 'frontend', selectors: ['app=web'], event: { ...event, type: 'DELETED' }, eventCount: 3 },
      { name: 'backend', selectors: ['app=db'], eventCount: 0 },
    ],
  }
  const messages = [{ id: 'event-81-0', kind: 'delivers', from: 'api', to: 'watcher/frontend', turn: 1 }]
  const scene = defineScene({
    name: 'my-watch',
    example: null,
    read: () => null,
    captions: { en: { delivered: 'Delivered.' } },
    script: (_, show) => show('delivered', {}, { chart, messages } as unknown as FrameContent),
  })

  const { parts, lines } = drawInEnglish(playScene(scene))[0]!
  expect(parts.find(({ id }) => id === 'etcd/81')!.marks).toContain('PUT')
  expect(parts.find(({ id }) => id === 'shutter/backend')!.marks).toContain('no match')
  expect(lines[0]!.marks).toMatch(/DELETED.*pod\/a \+2/)
})
