import type { NodeFailureChart } from '../../../src/kubernetes/scenes/chart-types.ts'
import { expect, it } from 'vitest'
import { playScene } from '../../../src/kubernetes/scenes/play.ts'
import lost from '../../../talk/scenes/node-lost.ts'
import silent from '../../../talk/scenes/node-silent.ts'
import { drawInEnglish, getArrivalTime, getStartTime } from './chart-timing.ts'

const frames = [...playScene(silent), ...playScene(lost)]
const charts = frames.map(({ chart }) => chart as NodeFailureChart)
const drawings = drawInEnglish(frames)
const findStep = (stage: NodeFailureChart['stage']) => charts.findIndex(chart => chart.stage === stage)

it('follows Kubernetes’ default timeouts', () => {
  const { period, unknownAt, tolerationSeconds, evictedAt, unreachable } = charts.at(-1)!
  expect([period, unknownAt, tolerationSeconds, evictedAt]).toEqual([10, 50, 300, 350])
  expect(unreachable).toEqual({ status: 'Unknown', taint: 'node.kubernetes.io/unreachable', effect: 'NoExecute' })
  expect(charts[findStep('tainted')]!.now).toBe(unknownAt)
})

it('still reports the node as Ready while it has no power', () => {
  const { cards, nodes } = frames[findStep('silent')]!
  expect(cards!.find(({ id }) => id === 'Node/node-2')!.field).toBe('Ready')
  expect(nodes!.find(({ id }) => id === 'node-2')!.state).toBe('stopped')
})

it('stops sending traffic to the pod, and runs its replacement on another node', () => {
  expect(charts[findStep('endpoints')]!.endpoints).toEqual({ before: 'A, B, C', after: 'A, C' })
  expect(charts.at(-1)!.replacement).toEqual({ name: 'N', node: 'node-5' })
  expect(drawings.findIndex(({ parts }) => parts.some(({ id }) => id === 'node-5/pod'))).toBe(findStep('scheduled'))
})

it.each([
  ['tainted', 'Node/unreachable'],
  ['tainted', 'node-2/taint'],
  ['endpoints', 'EndpointSlice/after'],
  ['evicted', 'Pod/terminating'],
  ['created', 'replacement/state'],
  ['scheduled', 'node-5/pod'],
  ['back', 'Node/back'],
] as const)('in the stage %s, shows %s only after the write has arrived', (stage, id) => {
  const drawing = drawings[findStep(stage)]!
  expect(getStartTime(drawing, id)).toBeGreaterThanOrEqual(getArrivalTime(drawing.lines[0]!))
})
