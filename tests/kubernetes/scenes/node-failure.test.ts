import type { NodeFailureChart } from '../../../packages/scenes/src/frames/chart-types.ts'
import { expect, it } from 'vitest'
import { drawInEnglish, getArrivalTime, getStartTime } from '../../../packages/components/test/chart-timing.ts'
import { playScene } from '../../../packages/scenes/src/frames/play.ts'
import lost from '../../../talk/scenes/node-lost.ts'
import silent from '../../../talk/scenes/node-silent.ts'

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

const readPart = (stage: NodeFailureChart['stage'], id: string) =>
  drawings[findStep(stage)]!.parts.find(part => part.id === id)?.marks

it('fails one visitor in three until the rules change, long before the repair', () => {
  expect(charts.map(({ backends }) => backends!.join(''))).toEqual('ABC ABC ABC ABC AC AC AC AC AC ACN ACN'.split(' '))
  const failing = charts.filter(({ stage }) => readPart(stage, 'figure')!.includes('2 of 3'))
  expect(failing.map(({ stage }) => stage)).toEqual(['silent', 'tainted', 'endpoints'])
  expect(drawings.at(-1)!.caption).toBe('The repair took six minutes. Visitors noticed 50\u00A0seconds.')
})

it('runs the replacement in the spare CPUs once the kubelet has started it', () => {
  const { replacement, spare } = charts.at(-1)!
  expect(replacement).toEqual({ name: 'N', node: spare!.node })
  expect(spare).toEqual({ node: 'node-5', cpu: 2 })
  expect(readPart('created', 'node-5/neighbour')).toContain('shop')
  expect(readPart('created', 'node-5/pod')).toContain('2 CPUs')
  expect(readPart('scheduled', 'node-5/lane')).toBeUndefined()
  expect(readPart('running', 'actor')).toContain('kubelet, node-5')
  expect(readPart('running', 'node-5/lane')).toBeDefined()
})

it.each([
  ['tainted', 'api/state'],
  ['rules', 'service'],
  ['rules', 'figure'],
  ['evicted', 'node-2/pod'],
  ['scheduled', 'node-5/pod'],
  ['running', 'node-5/lane'],
] as const)('in the stage %s, shows %s only after the message has arrived', (stage, id) => {
  const drawing = drawings[findStep(stage)]!
  expect(getStartTime(drawing, id)).toBeGreaterThanOrEqual(getArrivalTime(drawing.lines[0]!))
})

it('starts the replacement before the kubelet reports it', () => {
  const drawing = drawings[findStep('running')]!
  expect(getStartTime(drawing, 'node-5/pod')).toBeLessThan(getArrivalTime(drawing.lines[0]!))
})

it('shows no failed visitor from before the power cut', () => {
  expect(readPart('silent', 'strip/past')).toBe(readPart('healthy', 'strip/healthy'))
})
