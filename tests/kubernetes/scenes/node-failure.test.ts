import type { StepDrawing } from '../../../packages/scenes/src/draw/drawing-pieces.ts'
import type { NodeFailureChart } from '../../../packages/scenes/src/frames/chart-types.ts'
import { expect, it } from 'vitest'
import { drawInEnglish, getArrivalTime, getStartTime } from '../../../packages/components/test/chart-timing.ts'
import { playScene } from '../../../packages/scenes/src/frames/play.ts'
import { getStepDuration } from '../../../packages/scenes/src/player/usePlayback.ts'
import { NIGHT_LOOPS } from '../../../talk/components/illustrations/night-house.ts'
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

it('has the times that the answer’s windows show', () => {
  const stages = ['tainted', 'endpoints', 'rules', 'evicted', 'created', 'scheduled', 'running'] as const
  const times = stages.map(stage => {
    const { timeOfDay, now } = charts[findStep(stage)]!
    return new Date(1000 * (timeOfDay! + now)).toISOString().slice(12, 19)
  })

  expect(NIGHT_LOOPS.map(({ at }) => at)).toEqual(times)
})

it('still reports the node as Ready while it has no power', () => {
  const { cards, nodes } = frames[findStep('silent')]!
  expect(cards!.find(({ id }) => id === 'Node/node-2')!.field).toBe('Ready')
  expect(nodes!.find(({ id }) => id === 'node-2')!.state).toBe('stopped')
})

/** Returns the text of the parts whose IDs start with `prefix`. */
function readText({ parts }: StepDrawing, prefix = ''): string {
  const marks = parts.filter(({ id }) => id.startsWith(prefix)).map(part => part.marks)
  const texts = [...marks.join('').matchAll(/<text[^>]*>([^<]*)/g)].map(([, text]) => text)

  return texts.join(' ').replaceAll('\u00A0', ' ')
}

const readPart = (stage: NodeFailureChart['stage'], prefix?: string) => readText(drawings[findStep(stage)]!, prefix)

it('fails one visitor in three until the rules change, long before the repair', () => {
  expect(charts.map(({ backends }) => backends!.join(''))).toEqual('ABC ABC ABC ABC AC AC AC AC AC ACN ACN'.split(' '))
  expect(readPart('silent', 'card/')).toBe('Node node-2 Ready Pod B Ready')
  expect(readPart('silent', 'visitors')).toBe('About 1 visitor in 3: no answer')
  expect(readPart('rules', 'wheel')).toBe('A C kernel rules')
})

it('drops the node from the load balancer long before the cluster notices', () => {
  expect(readPart('healthy', 'direct')).toBe('health check: passes')
  expect(readPart('silent', 'direct')).toBe('health check: fails')
  expect(readPart('silent', 'detour')).toBe('B C A other nodes')
  expect(readPart('silent', 'balancer')).toBe('load balancer 198.51.100.1')
  expect(readPart('repaired', 'balancer')).toBe('load balancer')
})

it('shows the simulated time on the stopwatches', () => {
  const silences = (['healthy', 'silent', 'tainted'] as const).map(stage => readPart(stage, 'silence/dial'))
  const countdown = (['tolerated', 'evicted'] as const).map(stage => readPart(stage, 'toleration/dial'))

  expect(silences).toEqual(['10 s of silence', '49 s of silence', '50 s of silence'])
  expect(countdown).toEqual(['120 s left', '0 s'])
  expect(readPart('repaired')).toMatch(/^about 50 s .* 300 s .* 2 s .* B 3:07 N 3:13$/)
})

it('counts a pod that isn’t ready, but not one that is Terminating', () => {
  expect(readPart('tolerated', 'card/B')).toBe('B not ready')
  expect(readPart('tolerated', 'sum')).toMatch(/^3 − 3 = 0 .* B still counts$/)
  expect(readPart('created', 'card/B')).toBe('B Terminating')
  expect(readPart('created', 'sum')).toMatch(/^3 − 2 = 1 .* 1 pod missing$/)
})

it('doesn’t give away the answer while the audience votes', () => {
  const drawing = drawings[findStep('tolerated')]!
  expect(`${readText(drawing)} ${drawing.caption} ${drawing.altText}`).not.toMatch(/evict|replace|Terminating|\bN\b/i)
})

it('runs the replacement in the only spare CPUs', () => {
  const { replacement, spare } = charts.at(-1)!
  expect(replacement).toEqual({ name: 'N', node: spare!.node })
  expect(readPart('scheduled', 'machine/')).toBe('node-1 full taint node-2 node-4 full node-5 fits')
  expect(readPart('scheduled', 'clue')).toBe('Clue 2 node-5 has 2 spare CPUs')
  expect(readPart('scheduled', 'pod/')).toBe('A B C')
  expect(readPart('running', 'pod/')).toBe('A B C N')
  expect(readPart('running', 'copies')).toBe('3 of 3 copies running')
})

it.each([
  ['tainted', 'lid', 'writes'],
  ['tainted', 'card/B', 'writes'],
  ['endpoints', 'card/slice', 'writes'],
  ['rules', 'wheel', 'writes'],
  ['tolerated', 'sum', 'wakes'],
  ['evicted', 'card/B', 'writes'],
  ['created', 'sum', 'wakes'],
  ['created', 'card/N', 'writes'],
  ['scheduled', 'card/N', 'writes'],
  ['running', 'pod/N', 'asks'],
  ['running', 'card/N', 'writes'],
] as const)('in the stage %s, changes %s only after the message that %s has arrived', (stage, id, kind) => {
  const message = frames[findStep(stage)]!.messages!.find(candidate => candidate.kind === kind)!
  const drawing = drawings[findStep(stage)]!
  const line = drawing.lines.find(candidate => candidate.id === message.id)!

  expect(getStartTime(drawing, id)).toBeGreaterThanOrEqual(getArrivalTime(line))
})

it('lets the pod crack before autoplay moves on', () => {
  const drawing = drawings[findStep('evicted')]!
  expect(getStepDuration(drawing)).toBeGreaterThan(getArrivalTime(drawing.parts.find(({ id }) => id === 'card/B')!))
})
