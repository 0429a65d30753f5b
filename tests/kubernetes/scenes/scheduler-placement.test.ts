// @module-tag slow
import type { SchedulingChart } from '../../../packages/scenes/src/frames/chart-types.ts'
import { describe, expect, it } from 'vitest'
import scene from '../../../packages/components/src/scheduler/scheduler-decision.ts'
import { drawInEnglish } from '../../../packages/components/test/chart-timing.ts'
import { playScene } from '../../../packages/scenes/src/frames/play.ts'
import { getMaxSteps } from '../../../packages/scenes/src/frames/reactive-scenes.ts'
import { SceneInputError } from '../../../packages/scenes/src/frames/scene.ts'
import { createAffinity, createTerm, LABELLED_NODES } from './all-scenes.ts'

const play = (pod: object) => playScene(scene, { nodes: LABELLED_NODES, pod })
const requireTerms = (...terms: object[]) => ({ affinity: createAffinity(terms) })

function getChart(pod: object, stage: SchedulingChart['stage']): SchedulingChart {
  return play(pod)
    .map(({ chart }) => chart as SchedulingChart)
    .find(chart => chart.stage === stage)!
}

describe('required labels', () => {
  it.each([
    [{ nodeSelector: { disk: 'ssd' } }, ['node-1', 'node-2', 'gpu-1']],
    [{ nodeSelector: { 'kubernetes.io/hostname': 'node-4' } }, ['node-4']],
    [{ nodeSelector: { disk: 'tape' } }, []],
    [requireTerms(createTerm('disk', 'NotIn', 'ssd')), ['node-3', 'node-4']],
    [requireTerms(createTerm('disk', 'DoesNotExist'), createTerm('gpus', 'Gt', '2')), ['node-4', 'gpu-1']],
    [{ nodeSelector: { disk: 'hdd' }, ...requireTerms(createTerm('disk', 'Exists')) }, ['node-3']],
    [requireTerms({ matchFields: [{ key: 'metadata.name', operator: 'In', values: ['node-1'] }] }), ['node-1']],
  ])('agree with the filter for %j', (placement, expected) => {
    const { nodes } = getChart({ ...placement, tolerations: [{ operator: 'Exists' }] }, 'required')
    expect(nodes.filter(({ requiredLabels }) => requiredLabels!.isMatch).map(({ name }) => name)).toEqual(expected)
    expect(nodes.filter(({ rejection }) => rejection?.plugin !== 'NodeAffinity').map(({ name }) => name)).toEqual(
      expected,
    )
  })

  it('blame only the label that fails', () => {
    const { nodes } = getChart({ nodeSelector: { disk: 'ssd', gpus: '4' } }, 'required')
    expect(nodes[0]!.requiredLabels!.labels).toEqual([
      { name: 'disk', value: 'ssd', isDeciding: false },
      { name: 'gpus', isDeciding: true },
    ])
  })
})

describe('preferred labels', () => {
  const pod = {
    affinity: createAffinity(undefined, [
      [20, createTerm('disk', 'DoesNotExist')],
      [80, createTerm('disk', 'In', 'hdd')],
    ]),
  }

  it('change the winner', () => {
    const { chosen, nodes } = getChart(pod, 'preferred')
    expect(nodes.map(({ score }) => score?.plugins.NodeAffinity)).toEqual([0, 0, 200, 50, undefined])
    expect(chosen).toBe('node-3')
    expect(getChart({}, 'bind').chosen).not.toBe('node-3')
  })

  it('aren’t credited when spreading sends the next replica elsewhere', () => {
    const nodes = ['hdd', 'hdd', 'ssd'].map((disk, index) => ({
      name: `n${index}`,
      cpu: index === 0 ? 64 : 8,
      memory: '8Gi',
      labels: { disk },
    }))
    const affinity = createAffinity(undefined, [[1, createTerm('disk', 'In', 'hdd')]])
    const frames = playScene(scene, { nodes, pod: { affinity, cpu: 4 }, shownReplicas: 2 })
    const { caption, parts } = drawInEnglish(frames).at(-1)!
    expect(caption).toContain('avoids B’s node')
    expect(parts.find(({ id }) => id === 'n0/verdict')!.marks).toContain('has B')
  })

  it('make the longest scene, for which the component reserves clicks', () => {
    const { length } = play({ ...pod, nodeSelector: { 'kubernetes.io/os': 'linux' } })
    expect(length).toBe(7)
    expect(length).toBeLessThanOrEqual(getMaxSteps('scheduler-decision'))
  })
})

it.each([
  ['api', 'api-2'],
  ['db-0', 'db-1'],
  ['web-01', 'web-02'],
])('calls the pod %s and the next replica %s', (name, next) => {
  const frames = playScene(scene, { nodes: LABELLED_NODES, pod: { name }, shownReplicas: 2 })

  expect(drawInEnglish(frames)[0]!.caption).toContain(`Pod ${name} is Pending`)
  expect(frames.at(-1)!.chart).toMatchObject({ stage: 'next', pod: { name: next } })
})

it.each([
  [{ nodeSelecter: {} }, 'pod.nodeSelecter: unknown field. Did you mean "nodeSelector"?'],
  [{ nodeSelector: 'disk=ssd' }, 'pod.nodeSelector: expected labels'],
  [{ nodeSelector: { gpu: true } }, 'pod.nodeSelector.gpu: expected a quoted string'],
  [{ nodeSelector: { 'my disk': 'ssd' } }, '"my disk" is not a label key'],
  [{ nodeSelector: { disk: 'very fast' } }, '"very fast" is not a label value'],
  [{ affinity: { nodeAffinity: { required: {} } } }, 'Did you mean "requiredDuringSchedulingIgnoredDuringExecution"?'],
  [requireTerms(), 'nodeSelectorTerms: expected 1 to 20 items'],
  [requireTerms({}), 'an empty term matches no node'],
  [requireTerms(createTerm('disk', 'notin', 'ssd')), 'Did you mean "NotIn"?'],
  [requireTerms(createTerm('disk', 'In')), 'In needs at least one value'],
  [requireTerms(createTerm('disk', 'Exists', 'ssd')), 'Exists takes no values'],
  [requireTerms(createTerm('gpus', 'Gt', '1', '2')), 'Gt needs one whole number'],
  [{ affinity: createAffinity(undefined, [[101, createTerm('disk', 'Exists')]]) }, 'from 1 to 100'],
  [{ cpu: -1 }, 'must be greater than or equal to 0'],
])('reports the pod %j', (pod, message) => {
  expect(() => play(pod)).toThrow(SceneInputError)
  expect(() => play(pod)).toThrow(message)
})

it.each([
  [{ name: 'Big' }, 'nodes[0]: the API server refuses this node'],
  [{ labels: { disk: 'very fast' } }, 'nodes[0].labels.disk: "very fast" is not a label value'],
])('reports a node with %j', (fields, message) => {
  const nodes = [{ ...LABELLED_NODES[1], ...fields }]
  expect(() => playScene(scene, { nodes })).toThrow(message)
})

it('keeps the caption key `weighted` for a pod with preferences', () => {
  const listCaptions = (pod: object) =>
    JSON.stringify(playScene(scene, { nodes: LABELLED_NODES, pod, points: true }).map(({ caption }) => caption))
  const preference = { weight: 100, preference: createTerm('disk', 'In', 'ssd') }
  const affinity = { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [preference] } }

  expect(listCaptions({})).toContain('captions.total')
  expect(listCaptions({ affinity })).toContain('captions.weighted')
})
