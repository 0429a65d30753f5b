import type { StepDrawing } from '../../packages/scenes/src/draw/drawing-pieces.ts'
import type { FrameContent } from '../../packages/scenes/src/frames/frame.ts'
import { expect, it } from 'vitest'
import { drawInEnglish } from '../../packages/components/test/chart-timing.ts'
import { defineScene } from '../../packages/scenes/src/frames/define-scene.ts'
import { playScene } from '../../packages/scenes/src/frames/play.ts'

function drawReleasedChart(chart: object, messages: object[]): StepDrawing {
  const scene = defineScene({
    name: 'my-watch',
    example: null,
    read: () => null,
    captions: { en: { delivered: 'Delivered.' } },
    script: (_, show) => show('delivered', {}, { chart, messages } as unknown as FrameContent),
  })

  return drawInEnglish(playScene(scene))[0]!
}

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

  const { altText, parts } = drawReleasedChart(chart, messages)
  expect(altText!.split('\n').slice(1)).toEqual([
    'etcd: revision 81, pod/a, MODIFIED.',
    'frontend (app=web): … 2 more. DELETED pod/a.',
    'backend (app=db): no events.',
  ])
  expect(parts.map(({ id }) => id)).toContain('event/0/81-DELETED')
})

it('draws the offline and resuming watchers of a scene that was copied from 0.9.0', () => {
  const chart = {
    type: 'command-watch',
    command: '',
    request: { senders: [{ name: 'audit', count: 0 }], text: 'from 95' },
    history: [],
    watchers: [
      { name: 'audit', selectors: ['pods'], resumesFrom: 95 },
      { name: 'backup', selectors: ['pods'], missReason: 'offline' },
    ],
  }

  const { altText } = drawReleasedChart(chart, [{ id: 'resume', kind: 'asks', from: 'watcher/audit', to: 'api' }])
  expect(altText).toBe('audit (pods): resumed after revision 95.\nbackup (pods): offline.')
})
