// @module-tag slow
import type { StepDrawing } from '#scenes/shapes'
import { describe, expect, it } from 'vitest'
import { Document } from 'yaml'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { playScene } from '#scenes/play'
import { drawScene } from '../../src/draw-scene.ts'
import scene from '../../src/scheduler/scheduler-decision.ts'
import { drawInEnglish } from '../chart-timing.ts'
import { readPart } from './check-scheduling-chart.ts'
import { createNodes, PREFERRING_REPLICAS } from './course-inputs.ts'
import { createAntiAffinity, createDeployment, createPod, createSpec, HOSTNAME } from './scheduler-inputs.ts'
import { GPU } from './scheduler-manifests.ts'

const SSD = { labels: { disk: 'ssd' } }
const GPU_TAINT = { taints: ['gpu:NoSchedule'] }
const TOLERANT = { tolerations: [{ key: 'gpu', operator: 'Exists' }] }

/** The caption, and the text of each part by ID. */
function readPage(drawing: StepDrawing): Record<string, string> {
  const entries = [['caption', drawing.caption], ...drawing.parts.map(({ id }) => [id, readPart(drawing, id)!])]
  return Object.fromEntries(entries.map(([id, text]) => [id, text!.replaceAll(/\s/g, ' ')]))
}

function readLastPage(input?: object): Record<string, string> {
  return readPage(drawInEnglish(playScene(scene, input)).find(({ isStill }) => isStill)!)
}

describe('the last page', () => {
  it.each<[caption: string, input: object, parts: Record<string, string>]>([
    [
      'B goes to n2, the only node with disk=ssd.',
      { nodes: createNodes({}, SSD), pod: { nodeSelector: SSD.labels } },
      { 'n1/verdict': 'no disk label', 'n2/verdict': 'has disk=ssd' },
    ],
    [
      'Only n2 can run B: n1 lacks CPU; B tolerates n2’s taint.',
      { nodes: createNodes({ cpu: 1 }, GPU_TAINT), pod: TOLERANT },
      { 'n1/verdict': 'only 1 CPU free', 'n2/verdict': 'taint tolerated' },
    ],
    [
      'B goes to n3, which would stay emptier than n2. Filter: n1 lacks the labels.',
      { nodes: createNodes({}, SSD, { ...SSD, cpu: 8 }), pod: { nodeSelector: SSD.labels } },
      { 'n3/labels': 'disk=ssd', 'n2/verdict': '50% free with B', 'n3/verdict': '75% free' },
    ],
    [
      'B goes to n1, which would stay emptier than n2. B tolerates the node’s taint.',
      { nodes: createNodes({ ...GPU_TAINT, cpu: 8 }, {}), pod: TOLERANT },
      { 'n1/lid/0': 'taint: gpu' },
    ],
    [
      'B goes to n2, which has fewer taints to avoid than n1.',
      { nodes: createNodes({ cpu: 16, taints: ['spot:PreferNoSchedule'] }, {}) },
      { 'n1/verdict': 'emptier, but has a taint to avoid', 'n2/verdict': 'no taint to avoid' },
    ],
    [
      'B goes to n1: a random pick among 3 equal nodes.',
      { nodes: createNodes({}, {}, {}) },
      { 'n1/verdict': 'random pick', 'n3/verdict': 'just as good' },
    ],
    [
      'B goes to n3, the best of the nodes left: n1 already has a pod with app=db.',
      {
        nodes: createNodes({}, {}, { cpu: 8 }),
        pods: [{ name: 'db', node: 'n1' }],
        pod: createAntiAffinity('db', HOSTNAME),
      },
      { 'n1/verdict': 'db is here', 'n3/verdict': '75% free' },
    ],
    [
      'B fit nowhere, so it preempted batch on n1: its priority (10) is higher.',
      { nodes: createNodes({}), pods: [{ name: 'batch', node: 'n1', cpu: 3 }], pod: { priority: 10 } },
      { 'n1/verdict': 'preempts batch', 'n1/pod/batch': 'batch · priority 0' },
    ],
    [
      'Replica web-2 goes to n2: a random pick among the nodes with the fewest replicas.',
      { nodes: createNodes({}, {}, {}), pod: createDeployment('web', 2, createSpec({})) },
      { 'n1/verdict': 'has web-1', 'n2/verdict': 'random pick' },
    ],
  ])('says: %s', (caption, input, parts) => {
    expect(readLastPage(input)).toMatchObject({ caption, ...parts })
  })

  it('shows no share where no pod requests anything', () => {
    const pods = [{ name: 'db', node: 'n1' }]
    const page = readLastPage({ nodes: createNodes({}, {}), pods, pod: createPod('web', createSpec({})) })

    expect(page).toMatchObject({ 'n1/verdict': 'fuller', 'n2/verdict': 'emptiest' })
  })

  it('credits no toleration that a rejected node has too, and has a cell for each free GPU', () => {
    const nodes = createNodes({}, { ...GPU_TAINT, [GPU]: 1 }, { ...GPU_TAINT, [GPU]: 5 })
    const { parts } = drawInEnglish(playScene(scene, { nodes, pod: { ...TOLERANT, [GPU]: 2 } })).at(-1)!
    const findPart = (id: string) => parts.find(part => part.id === id)!

    expect(findPart('n3/verdict').marks).toContain('only one that fits')
    expect(['n1', 'n2', 'n3'].map(node => findPart(`${node}/free`).marks.split('<rect').length - 1)).toEqual([0, 1, 3])
    expect(findPart('n1').h).toBeLessThan(findPart('n2').h)
  })

  it('has the heaviest preference first', () => {
    const preferredDuringSchedulingIgnoredDuringExecution = [1, 50].map(weight => ({
      weight,
      preference: { matchExpressions: [{ key: `label-${weight}`, operator: 'In', values: ['yes'] }] },
    }))
    const pod = { affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution } } }

    expect(readLastPage({ nodes: createNodes({}, {}), pod }).pod).toMatch(/label-50=yes .* label-1=yes/)
  })

  it('names a preferred affinity that decided as much as the free room', () => {
    const podAffinityTerm = { topologyKey: 'zone', labelSelector: { matchLabels: { app: 'db' } } }
    const podAffinity = { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm }] }
    const nodes = createNodes(...['a', 'a', 'b'].map(zone => ({ labels: { zone } })))
    const pods = [{ name: 'db', node: 'n1', cpu: 2 }]

    expect(readLastPage({ nodes, pods, pod: { cpu: 1, affinity: { podAffinity } } }).caption).toBe(
      'B goes to n2, which is near more of the preferred pods than n3.',
    )
  })

  it('says that a gated pod would wait', () => {
    const pod = createPod('web', { ...createSpec({}), schedulingGates: [{ name: 'example.org/quota' }] })
    expect(readLastPage({ pod }).ignored).toBe('Ignored: schedulingGates. On a real cluster, a gated pod waits')
  })

  it('has whole GiB beside a request in MiB', () => {
    const nodes = createNodes({ memory: '1Gi' }, { memory: '16Gi' })
    expect(readLastPage({ nodes, pod: { memory: '512Mi' } })['n2/labels']).toBe('16 GiB')
  })

  it('says what a binding is in the talk’s example', () => {
    expect(readLastPage().caption).toBe('Bind: the scheduler writes one field. It starts nothing.')
    expect(readLastPage({ points: true }).caption).toBe(
      'Bind: one write sets spec.nodeName to node-2. Nothing runs yet.',
    )
  })

  it('has a user’s wording of `bound`', () => {
    const catalog = new Document(readMessages('en'))
    catalog.setIn(['scenes', 'scheduler-decision', 'captions', 'bound'], '{pod} is on {node}.')
    const drawings = drawScene(playScene(scene, { nodes: createNodes({}) }), createTranslator('en', catalog.toJS()))

    expect(readPage(drawings.at(-1)!).caption).toBe('B is on n1.')
  })

  it('has each running pod’s name and request on its block', () => {
    const pods = [
      { name: 'dns', node: 'n1', cpu: '275m' },
      { name: 'logs', node: 'n1', cpu: '200m' },
    ]
    const page = readLastPage({ nodes: createNodes({ cpu: 2 }), pods, pod: { cpu: 1 } })

    expect(page).toMatchObject({ 'n1/pod/dns': 'dns · 275m', 'n1/pod/logs': 'logs · 200m' })
  })

  it.each([4, 5])('says how little is free, among the scores of %i nodes', count => {
    const nodes = createNodes({}, { cpu: 11 }, { cpu: 14 }, {}, {}).slice(0, count)
    expect(readLastPage({ nodes, pod: { cpu: 10 } })['n1/verdict']).toBe('only 4 CPUs free')
  })
})

describe('the PDF', () => {
  const listPages = (input?: object) => drawInEnglish(playScene(scene, input)).filter(({ isPrinted }) => isPrinted)

  it.each([{}, { hasCaptions: true }, { points: true }])('ends with the only pod that was written: %j', options => {
    const nodes = createNodes({ ...GPU_TAINT, requested: { cpu: 2 } }, {})
    const input = { nodes, pod: { name: 'train', cpu: 1, ...TOLERANT }, ...options }
    const steps = drawInEnglish(playScene(scene, input))

    expect(JSON.stringify(steps)).not.toContain('train-2')
    expect(listPages(input)).toEqual([steps.at(-1)])
    expect(readPage(steps.at(-1)!).caption).toContain('train goes to n2')
  })

  it('has a page for each replica', () => {
    const pod = createDeployment('web', 3, createSpec({ cpu: 3 }))
    const captions = listPages({ nodes: createNodes({}, {}), pod }).map(page => readPage(page).caption)

    expect(captions).toEqual(
      [/web-1 goes/, /web-2 goes/, /web-3 stays Pending/].map(text => expect.stringMatching(text)),
    )
  })

  it('has the victim on a preemption’s only page', () => {
    const input = { nodes: createNodes({}), pods: [{ name: 'batch', node: 'n1', cpu: 3 }], pod: { priority: 10 } }
    expect(listPages(input).map(readPage)).toMatchObject([{ 'n1/pod/batch': 'batch · priority 0' }])
  })

  it('has all six steps of the talk’s example', () => {
    expect(listPages()).toHaveLength(6)
  })
})

describe('replicas with preferred labels', () => {
  const readReplica = (index: number) => readPage(drawInEnglish(playScene(scene, PREFERRING_REPLICAS)).at(index)!)

  it('say when spreading outweighs the preference, whose rules are whole', () => {
    expect(readReplica(-2)).toMatchObject({
      caption: 'Spreading sends replica shop-2 to n2, although n1 matches the preferred labels better.',
      pod: expect.stringContaining(
        'prefers server-location=north (weight 80) prefers storage-class=fast-flash (weight 20)',
      ),
    })
  })

  it('compare the winner with the runner-up', () => {
    expect(readReplica(-1)).toMatchObject({
      'caption': 'Replica shop-3 goes to n1: it matches the preferred labels better than n2.',
      'n1/verdict': expect.stringMatching(/^server-location= ?north/),
    })
  })
})
