import type { SceneFrame } from '../../../packages/scenes/src/frames/frame.ts'
import { describe, expect, it } from 'vitest'
import scene from '../../../packages/components/src/scheduler/scheduler-decision.ts'
import { drawInEnglish, getArrivalTime } from '../../../packages/components/test/chart-timing.ts'
import {
  createAntiAffinity,
  createDeployment,
  createNode,
  createPod,
  createSpec,
  HOSTNAME,
} from '../../../packages/components/test/scheduler/scheduler-inputs.ts'
import { GPU } from '../../../packages/components/test/scheduler/scheduler-manifests.ts'
import { playScene } from '../../../packages/scenes/src/frames/play.ts'
import { getMaxSteps } from '../../../packages/scenes/src/frames/reactive-scenes.ts'
import { planTweens } from '../../../packages/scenes/src/player/plan-tweens.ts'
import { listTextBounds } from '../../../packages/scenes/test/measure-marks.ts'
import { createAffinity, createTerm } from './all-scenes.ts'

const getKey = ({ caption }: SceneFrame) => caption.key.split('.').at(-1)
const normalizeSpaces = (text: string) => text.replaceAll(/\s/g, ' ')

/** A step's caption, and the text of each of its parts by id. */
function readStep(frames: readonly SceneFrame[], key: string): Record<string, string> {
  const { caption, parts } = drawInEnglish(frames)[frames.findIndex(frame => getKey(frame) === key)]!
  const texts = parts.map(({ id, marks }) => [
    id,
    normalizeSpaces(
      listTextBounds(marks)
        .map(({ text }) => text)
        .join(' '),
    ),
  ])
  return { ...Object.fromEntries(texts), caption: normalizeSpaces(caption) }
}

describe('the filter step', () => {
  it('draws each node with the resource that it is short of', () => {
    const nodes = [
      createNode('a', { [GPU]: '1', memory: '4Gi' }),
      createNode('b'),
      createNode('c', { [GPU]: '1', pods: '0' }),
    ]
    const frames = playScene(scene, { nodes, pod: createPod('train', createSpec({ memory: '6Gi', [GPU]: '1' })) })

    expect(readStep(frames, 'pending')).toMatchObject({
      'a/labels': '4 GiB',
      'b/labels': '0 GPUs',
      'c/labels': '0 pods',
    })
    expect(readStep(frames, 'filter')).toMatchObject({
      'caption': 'Filter: a lacks memory; b lacks GPUs; c has too many pods.',
      'a/pod/train': 'train 6 GiB',
      'a/verdict': 'only 4 GiB of memory free',
      'b/verdict': 'no GPU',
      'c/verdict': 'no room for more pods',
    })
  })

  it('names the taint that blocks, and the toleration that admits', () => {
    const nodes = [
      { name: 'a', cpu: 8, memory: '8Gi', taints: ['gpu=yes:NoSchedule', 'repair=yes:NoSchedule'] },
      { name: 'b', cpu: 8, memory: '8Gi', taints: ['gpu=yes:NoSchedule'] },
    ]
    const frames = playScene(scene, { nodes, points: true, pod: { tolerations: [{ key: 'gpu', value: 'yes' }] } })

    expect(readStep(frames, 'filter')).toMatchObject({
      'a/lid/1': 'taint: repair=yes',
      'b/row/taints': 'gpu=yes tolerated',
      'pod': expect.stringContaining('tolerates gpu=yes'),
    })
  })
})

it('shows a toleration that matches nothing, and the effect that it misses', () => {
  const nodes = [{ name: 'a', cpu: 4, memory: '8Gi', taints: ['team=db:NoExecute'] }]
  const frames = playScene(scene, { nodes, pod: { tolerations: [{ key: 'team', value: 'db', effect: 'NoSchedule' }] } })

  expect(readStep(frames, 'filter')).toMatchObject({
    'pod': expect.stringContaining('tolerates team=db:NoSchedule'),
    'a/lid/0': 'NoExecute',
    'a/lid/1': 'taint: team=db',
  })
})

it.each([
  ['pending', []],
  ['filter', ['fits', 'fits', 'full', 'fits', 'tainted']],
  ['free', ['0% free', '50% free', 'full', '0% free', 'tainted']],
  ['total', ['0% free', '50% free', 'full', '0% free', 'tainted']],
  ['bound', ['full', 'tainted']],
  ['spread', ['alone', 'emptiest, but has B', 'full', 'alone', 'tainted']],
])('has the reasons above the jars in the talk’s step %s', (key, verdicts) => {
  const parts = Object.entries(readStep(playScene(scene), key))
  expect(parts.filter(([id]) => id.endsWith('/verdict')).map(([, text]) => text)).toEqual(verdicts)
})

it('draws memory where it decides', () => {
  const nodes = [createNode('a', { memory: '4Gi' }), createNode('b', { memory: '16Gi' })]
  expect(readStep(playScene(scene, { nodes }), 'free')).toMatchObject({ 'a/labels': '4 GiB', 'a/verdict': '75% free' })
})

describe('the last page', () => {
  it('has the pod that tolerates NoExecute, and names the evicted one', () => {
    const nodes = [createNode('a', {}, { taints: [{ key: 'repair', effect: 'NoExecute' }] }), createNode('b')]
    const spec = { ...createSpec({}), nodeName: 'a' }
    const pods = [createPod('logs', spec), createPod('agent', { ...spec, tolerations: [{ operator: 'Exists' }] })]
    const step = readStep(playScene(scene, { nodes, pods }), 'bound')

    expect(step).toMatchObject({
      'a/lid/0': 'NoExecute',
      'a/pod/agent': 'agent',
      'a/pod/logs': 'logs evicted',
    })
  })

  it('counts pods that are too many to draw', () => {
    const pods = Array.from({ length: 12 }, (_, index) => ({ name: `job-${index}`, node: 'a', cpu: '100m' }))
    expect(readStep(playScene(scene, { nodes: [createNode('a')], pods }), 'bound')['a/pod/']).toBe('12 pods 1200m')
  })

  it('blames an unbound claim, not the nodes', () => {
    const claim = { kind: 'PersistentVolumeClaim', metadata: { name: 'data' }, spec: { storageClassName: '' } }
    const pod = createPod('db', { ...createSpec({}), volumes: [{ persistentVolumeClaim: { claimName: 'data' } }] })

    expect(readStep(playScene(scene, { pod: [claim, pod] }), 'nothing-fits')).toMatchObject({
      caption: 'db stays Pending: the pod’s claim is unbound, because no volume matches it.',
      pod: expect.stringContaining('needs a bound volume claim'),
    })
  })
})

describe('the totals', () => {
  it('merge equal scores into one row with `points`', () => {
    const step = readStep(playScene(scene, { points: true }), 'total')

    expect(step).toMatchObject({
      'row/scores': 'Same for all',
      'node-2/row/scores': '500',
    })
    expect(step.caption).toBe('node-2 wins with 638: a larger free share than the others.')
    expect(step).not.toHaveProperty(['row/TaintToleration'])
  })

  it('explain why the node with the most room lost', () => {
    const nodes = [
      { name: 'spot', cpu: 16, memory: '64Gi', taints: ['spot:PreferNoSchedule'] },
      { name: 'large', cpu: 8, memory: '32Gi' },
      { name: 'small', cpu: 7, memory: '32Gi' },
    ]
    expect(readStep(playScene(scene, { nodes }), 'total').caption).toMatch(
      /^large wins: it has fewer taints to avoid than spot/,
    )
  })

  it('don’t credit a preference that every node meets', () => {
    const affinity = createAffinity(undefined, [[50, createTerm(HOSTNAME, 'Exists')]])
    const frames = playScene(scene, { pod: { affinity } })

    expect(readStep(frames, 'preferred').caption).toContain('none is preferred')
    expect(readStep(frames, 'weighted').caption).toContain('would stay emptier')
  })
})

describe('replicas', { tags: 'slow' }, () => {
  const nodes = [createNode('a'), createNode('b')]

  it('get one step each, and those that stay Pending share the last', () => {
    const pod = createDeployment('web', 5, { ...createSpec({}), ...createAntiAffinity('web', HOSTNAME) })
    const frames = playScene(scene, { nodes, pod })

    expect(frames.slice(-3).map(getKey)).toEqual(['bound', 'next-only', 'next-pending'])
    expect(readStep(frames, 'next-pending').caption).toBe(
      'Replica web-3 stays Pending, like 2 more: every node already has a pod with app=web.',
    )
    expect(frames.filter(frame => frame.isStill)).toEqual([frames.at(-1)])
  })

  it('show their node only after their binding has arrived, also if it is the last one’s', () => {
    const frames = playScene(scene, { nodes: [createNode('a')], pod: createDeployment('web', 2, createSpec({})) })
    const [before, next] = drawInEnglish(frames).slice(-2)
    const field = planTweens(before, next!).find(
      ({ version, part }) => version === 'current' && part.marks.includes('nodeName: a'),
    )

    expect(field!.tweens[0]![3]).toBeGreaterThanOrEqual(getArrivalTime(next!.lines[0]!))
  })

  it('of the short form show its anti-affinity', () => {
    const pod = { name: 'web', ...createAntiAffinity('web', HOSTNAME) }
    const frames = playScene(scene, { nodes, pod, shownReplicas: 2 })
    expect(readStep(frames, 'next-only')['a/verdict']).toBe('web is here')
  })

  it('make the longest scene', () => {
    const affinity = createAffinity([createTerm(HOSTNAME, 'Exists')], [[1, createTerm(HOSTNAME, 'In', 'a')]])
    const pod = createDeployment('web', 5, { ...createSpec({}), affinity })
    expect(playScene(scene, { nodes, pod })).toHaveLength(getMaxSteps('scheduler-decision'))
  })

  it('aren’t in the still of the short form', () => {
    expect(
      playScene(scene)
        .filter(frame => frame.isStill)
        .map(getKey),
    ).toEqual(['bound'])
  })
})

it('shows the victims of preemption in one step', () => {
  const pods = ['batch', 'logs'].map((name, index) =>
    createPod(name, { ...createSpec({ cpu: index ? '1' : '3' }), nodeName: 'a' }),
  )
  const frames = playScene(scene, {
    nodes: [createNode('a')],
    pods,
    pod: createPod('pay', { ...createSpec({ cpu: '2' }), priority: 10 }),
  })

  expect(frames.map(getKey)).toEqual(['pending', 'filter', 'preempt', 'bound'])
  expect(readStep(frames, 'preempt')).toMatchObject({
    'caption': 'Preemption: pay has higher priority (10), so batch must leave a.',
    'a/verdict': 'preempts batch',
    'a/pod/batch': 'batch priority 0',
  })
  expect(readStep(frames, 'bound')).toMatchObject({ 'a/pod/batch': 'batch · priority 0', 'a/pod/pay': 'pay' })
})

it('says why a pod without requests leaves less than everything free', () => {
  const pods = ['a', 'b'].map(node => ({ name: `db-${node}`, node, cpu: 1 }))
  const input = { nodes: [createNode('a'), createNode('b')], pods, pod: createPod('web', createSpec({})) }

  expect(readStep(playScene(scene, input), 'free-tied').pod).toBe('web counts as 100m CPU')
  expect(readStep(playScene(scene, { ...input, points: true }), 'free-tied')).toMatchObject({
    'row/free-cpu': 'CPU left (assumes 100m)',
    'row/free-memory': 'Memory left (assumes 200Mi)',
  })
})

describe('a rule about other pods', { tags: 'slow' }, () => {
  const nodes = ['east', 'west', 'east'].map((zone, index) => createNode(`n${index}`, {}, {}, { zone }))
  const pods = [
    { name: 'tea-1', node: 'n0', labels: { app: 'tea' } },
    { name: 'other', node: 'n1', cpu: 1 },
  ]
  const labelSelector = { matchLabels: { app: 'tea' } }
  const topologySpreadConstraints = [
    { maxSkew: 1, topologyKey: 'zone', whenUnsatisfiable: 'DoNotSchedule', labelSelector },
  ]
  const pod = { name: 'tea-2', labels: { app: 'tea' } }

  it('is on the card from the first step, beside the matching pods in their zones', () => {
    const step = readStep(playScene(scene, { nodes, pods, pod: { ...pod, topologySpreadConstraints } }), 'pending')

    expect(step).toMatchObject({
      'pod': expect.stringContaining('spread: skew at most 1 per zone'),
      'group/n0/title': 'zone=east: 1 app=tea pod',
      'n0/pod/tea-1': 'tea-1',
    })
    expect(Object.keys(step).filter(id => id.endsWith('/name'))).toEqual(['n0/name', 'n2/name', 'n1/name'])
    expect(Object.keys(step).filter(id => /other/.test(id))).toEqual(['n1/pod/other'])
  })

  it('shows how the skew is computed', () => {
    expect(
      readStep(playScene(scene, { nodes, pods, points: true, pod: { ...pod, topologySpreadConstraints } }), 'filter'),
    ).toMatchObject({
      'caption': 'Filter: n0 and n2 would exceed maxSkew 1 per zone.',
      'n2/row/rule-0/count': '2',
      'n2/row/rule-0/min': '0',
      'n2/row/rule-0': '2 − 0 = 2',
      'n1/row/rule-0': '1 − 0 = 1',
    })
  })

  it('names the pod in the way, also on another node of the zone', () => {
    const frames = playScene(scene, { nodes, pods, pod: { ...pod, ...createAntiAffinity('tea', 'zone') } })

    expect(readStep(frames, 'filter')).toMatchObject({
      'caption': 'Filter: n0 and n2 already have a pod with app=tea in the same zone.',
      'n2/verdict': expect.stringMatching(/^tea-1/),
    })
  })

  it('needs one pod that matches all required affinity terms, in the right namespace', () => {
    const terms = ['tea', 'milk'].map(app => ({ topologyKey: HOSTNAME, labelSelector: { matchLabels: { app } } }))
    const playTerms = (required: object[], running: object[]) =>
      playScene(scene, {
        nodes,
        pods: running,
        pod: { affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: required } } },
      })
    const elsewhere = {
      ...createPod('tea', { ...createSpec({}), nodeName: 'n0' }),
      metadata: { name: 'tea', namespace: 'shop', labels: { app: 'tea' } },
    }

    expect(readStep(playTerms(terms, [...pods, { name: 'milk', node: 'n0' }]), 'filter').caption).toBe(
      'Filter: every node lacks a pod with app=tea,app=milk.',
    )
    expect(readStep(playTerms(terms.slice(0, 1), [elsewhere]), 'filter').caption).toContain('app=tea -n default')
  })

  it('can be the anti-affinity of a running pod', () => {
    const running = [{ name: 'db', node: 'n1', ...createAntiAffinity('tea', HOSTNAME) }]
    expect(readStep(playScene(scene, { nodes, pods: running, pod }), 'filter')['n1/verdict']).toBe('refused by db')
  })
})

it('shows why preemption prefers one node', () => {
  const frames = playScene(scene, {
    nodes: ['a', 'b', 'c'].map(name => createNode(name)),
    pods: [500, 10, 2000].map((priority, index) => ({ name: `p${index}`, node: 'abc'[index], cpu: 3, priority })),
    pod: { name: 'tea', cpu: 2, priority: 1000 },
  })

  expect(readStep(frames, 'preempt')).toMatchObject({
    'a/verdict': 'would preempt a pod of priority 500',
    'b/verdict': 'preempts p1',
    'c/verdict': 'only 1 CPU free, no lower-priority pod to preempt',
  })
})

it('draws the winner, the runner-up and a node for each reason out of 50, and counts the rest', () => {
  const exceptions: Record<number, object> = {
    17: { cpu: 1 },
    23: { cpu: 1 },
    29: { taints: ['infra:NoSchedule'] },
    31: { cpu: 16 },
    37: { memory: '512Mi' },
    43: { cpu: 32 },
  }
  const nodes = Array.from({ length: 50 }, (_, index) => ({
    name: `n${index}`,
    cpu: 4,
    memory: '8Gi',
    ...exceptions[index],
  }))
  const step = readStep(
    playScene(scene, { nodes, pod: createPod('web', createSpec({ cpu: '2', memory: '1Gi' })) }),
    'filter',
  )

  expect(
    Object.keys(step)
      .filter(id => id.endsWith('/name'))
      .map(id => step[id]),
  ).toEqual(['n17', 'n29', 'n31', 'n37', 'n43'])
  expect(step.summary).toBe('Not drawn: 45 more nodes, 1 ruled out')
})
