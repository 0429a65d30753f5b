import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { createPodInfo } from '../../src/scheduler/node-info.ts'
import { interleaveByZone } from '../../src/scheduler/node-tree.ts'
import { computePodRequests } from '../../src/scheduler/pod-requests.ts'
import { schedulePod } from '../../src/scheduler/schedule-pod.ts'
import { getNumFeasibleNodesToFind, selectHostIndex } from '../../src/scheduler/select-host.ts'
import { buildClusterSnapshot } from '../../src/scheduler/snapshot.ts'
import { getFilterResults, getVerdicts, makeContainer, makeNode, makePod, scheduleOn } from './helpers.ts'

const readProjectFile = (path: string) => readFileSync(new URL(`../../../../${path}`, import.meta.url), 'utf8')

describe('the article’s example: 2 CPUs and 1 GiB', () => {
  const { pod: web, ...cluster } = parse(
    readProjectFile('packages/cluster/test/fixtures/scheduler/two-cpus-one-gib.yaml'),
  )

  it('goes to the least allocated node that fits', () => {
    const decision = scheduleOn(web, cluster)
    expect(getFilterResults(decision)).toEqual({
      small: 'NodeResourcesFit UU: Insufficient cpu',
      busy: 'NodeResourcesFit U: Insufficient cpu',
      roomy: 'ok',
      empty: 'ok',
    })
    // Free afterwards: 2 of 8 CPUs and 5 of 8 GiB on roomy; 2 of 4 and 7 of 8 on empty.
    expect(getVerdicts(decision).roomy!.raw).toMatchObject({
      NodeResourcesFit: 43,
      NodeResourcesBalancedAllocation: 72,
    })
    expect(getVerdicts(decision).empty!.raw).toMatchObject({
      NodeResourcesFit: 68,
      NodeResourcesBalancedAllocation: 65,
    })
    expect(decision).toMatchObject({
      best: ['empty'],
      chosen: 'empty',
      bestScore: 433,
      request: { cpu: 2000, memory: 2 ** 30 },
    })
    expect(decision.amounts.busy).toMatchObject({ allocatable: { cpu: 4000 }, requested: { cpu: 3000, pods: 1 } })
  })

  it('goes to node-2 of the nodes on the slide', () => {
    const inputs: { name: string; cpu: number; memory: string; used?: object; taints?: string[] }[] = parse(
      readProjectFile('snippets/nodes.yaml'),
    )
    const nodes = inputs.map(({ name, cpu, memory, taints }) =>
      makeNode(name, {
        allocatable: { cpu: String(cpu), memory },
        taints: taints?.map(taint => ({ key: taint.split(':')[0]!, effect: 'NoSchedule' })),
      }),
    )
    const pods = inputs.flatMap(({ name, used }) =>
      used
        ? makePod(`on-${name}`, {
            nodeName: name,
            containers: [
              makeContainer(Object.fromEntries(Object.entries(used).map(([key, value]) => [key, String(value)]))),
            ],
          })
        : [],
    )
    const {
      spec: { template },
    } = parse(readProjectFile('snippets/web.yaml'))
    const decision = scheduleOn({ ...template, metadata: { ...template.metadata, name: 'web' } }, { nodes, pods })
    expect(decision.chosen).toBe('node-2')
  })
})

describe('schedulePod', () => {
  it('returns serializable data', () => {
    const decision = scheduleOn(makePod('p'), { nodes: [makeNode('a'), makeNode('b')] })
    expect(JSON.parse(JSON.stringify(decision))).toEqual(decision)
    expect(structuredClone(decision)).toEqual(decision)
  })

  it('does not mutate the snapshot', () => {
    const snapshot = buildClusterSnapshot({
      nodes: [makeNode('a')],
      pods: [makePod('r', { nodeName: 'a', containers: [makeContainer({ cpu: '4' })] })],
    })
    const before = structuredClone(snapshot)
    schedulePod(makePod('p', { priority: 5, containers: [makeContainer({ cpu: '4' })] }), snapshot)
    expect(snapshot).toEqual(before)
  })

  it('reports a cluster without nodes', () => {
    expect(scheduleOn(makePod('p'), { nodes: [] })).toMatchObject({
      schedulable: false,
      message: 'no nodes available to schedule pods',
      nodes: [],
      best: [],
    })
  })

  it('accepts null for an empty list, as Go serializes it', () => {
    const empty = {
      pods: null,
      services: null,
      replicaSets: null,
      statefulSets: null,
      replicationControllers: null,
      podDisruptionBudgets: null,
      namespaces: null,
    }
    expect(scheduleOn(makePod('p'), { nodes: [makeNode('a')], ...empty } as never).chosen).toBe('a')
    expect(scheduleOn(makePod('p'), { nodes: null } as never).message).toBe('no nodes available to schedule pods')
  })

  it('names the invalid field in errors', () => {
    expect(() => scheduleOn(makePod('p', { containers: [makeContainer({ cpu: '1 CPU' })] }), { nodes: [] })).toThrow(
      'spec.containers[0].resources.requests.cpu: Invalid value: "1 CPU"',
    )
    expect(() => scheduleOn(makePod('p', { overhead: { memory: 'x' } }), { nodes: [] })).toThrow('spec.overhead.memory')
    expect(() => scheduleOn(makePod('p'), { nodes: [makeNode('a', { allocatable: { cpu: 'four' } })] })).toThrow(
      'status.allocatable.cpu',
    )
    expect(() =>
      scheduleOn(
        makePod('p', {
          affinity: {
            podAffinity: {
              requiredDuringSchedulingIgnoredDuringExecution: [
                { topologyKey: 'z', labelSelector: { matchExpressions: [{ key: 'a', operator: 'Near' }] } },
              ],
            },
          },
        }),
        { nodes: [] },
      ),
    ).toThrow(
      'spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].labelSelector.matchExpressions[0].operator',
    )
  })

  it('searches from the start index and stops at enough feasible nodes', () => {
    const nodes = Array.from({ length: 400 }, (_, index) => makeNode(`n${index}`))
    const decision = schedulePod(makePod('p'), buildClusterSnapshot({ nodes }), { percentageOfNodesToScore: 25 }, 350)
    expect(decision.search).toEqual({ start: 350, tried: 100, nodesToFind: 100 })
    expect(decision.feasibleCount).toBe(100)
    expect(decision.chosen).toBe('n350')
    expect(getVerdicts(decision).n349).toEqual({ name: 'n349', feasible: false, untried: true })
    expect(getVerdicts(decision).n49!.feasible).toBe(true)
  })

  it('tries the nominated node first', () => {
    const nominated = { ...makePod('p'), status: { nominatedNodeName: 'b' } }
    expect(scheduleOn(nominated, { nodes: [makeNode('a'), makeNode('b')] })).toMatchObject({
      chosen: 'b',
      feasibleCount: 1,
    })
    expect(scheduleOn(nominated, { nodes: [makeNode('a'), makeNode('b', { unschedulable: true })] })).toMatchObject({
      chosen: 'a',
    })
  })

  it('reserves resources for nominated pods of equal or higher priority', () => {
    const snapshot = buildClusterSnapshot({ nodes: [makeNode('a')] })
    const waiting = { metadata: { name: 'w' }, spec: { priority: 10, containers: [makeContainer({ cpu: '3' })] } }
    const incoming = (priority: number) => makePod('p', { priority, containers: [makeContainer({ cpu: '2' })] })
    const nominating = { ...snapshot, nominated: new Map([['a', [createPodInfo(waiting)]]]) }
    expect(schedulePod(incoming(5), nominating).schedulable).toBe(false)
    expect(schedulePod(incoming(10), nominating).schedulable).toBe(false)
    expect(schedulePod(incoming(11), nominating).schedulable).toBe(true)
    expect(schedulePod(waiting, nominating).schedulable).toBe(true)
  })
})

describe('computePodRequests', () => {
  const getRequests = (spec: object) => computePodRequests({ containers: [], ...spec })

  it('sums containers and overhead, and defaults requests to limits', () => {
    expect(
      getRequests({
        containers: [makeContainer({ cpu: '100m' }), makeContainer({ cpu: '1', memory: '1Ki' })],
        overhead: { cpu: '50m' },
      }).real,
    ).toEqual({ cpu: 1150, memory: 1024 })
    expect(
      getRequests({
        containers: [{ name: 'c', resources: { limits: { cpu: '2', memory: '1Ki' }, requests: { cpu: '1' } } }],
      }).real,
    ).toEqual({ cpu: 1000, memory: 1024 })
  })

  it('rounds up the sum, not its parts', () => {
    expect(
      getRequests({ containers: [makeContainer({ cpu: '0.0005' }), makeContainer({ cpu: '0.0005' })] }).real,
    ).toEqual({
      cpu: 1,
    })
    expect(
      getRequests({ containers: [makeContainer({ cpu: '0.0005' }), makeContainer({ cpu: '0.0006' })] }).real,
    ).toEqual({
      cpu: 2,
    })
  })

  it('uses the peak of init containers plus the sidecars started before them', () => {
    const sidecar = makeContainer({ cpu: '2' }, { restartPolicy: 'Always' })
    expect(
      getRequests({ containers: [makeContainer({ cpu: '1' })], initContainers: [makeContainer({ cpu: '5' })] }).real,
    ).toEqual({ cpu: 5000 })
    expect(getRequests({ containers: [makeContainer({ cpu: '1' })], initContainers: [sidecar] }).real).toEqual({
      cpu: 3000,
    })
    expect(
      getRequests({ containers: [makeContainer({ cpu: '1' })], initContainers: [sidecar, makeContainer({ cpu: '5' })] })
        .real,
    ).toEqual({ cpu: 7000 })
    expect(
      getRequests({ containers: [makeContainer({ cpu: '1' })], initContainers: [makeContainer({ cpu: '5' }), sidecar] })
        .real,
    ).toEqual({ cpu: 5000 })
    expect(getRequests({ containers: [], initContainers: [sidecar, sidecar] }).real).toEqual({ cpu: 4000 })
  })

  it('lets pod-level requests override container requests', () => {
    const spec = {
      containers: [makeContainer({ 'cpu': '1', 'memory': '1Ki', 'example.com/x': '1' })],
      resources: { requests: { 'cpu': '3', 'hugepages-2Mi': '2Mi', 'example.com/x': '9' } },
    }
    expect(getRequests(spec)).toEqual({
      real: { 'cpu': 3000, 'memory': 1024, 'hugepages-2Mi': 2 ** 21, 'example.com/x': 1 },
      nonZero: { 'cpu': 3000, 'memory': 1024, 'hugepages-2Mi': 2 ** 21, 'example.com/x': 1 },
      incoming: { 'cpu': 1000, 'memory': 1024, 'example.com/x': 1 },
    })
  })

  it('defaults pod-level requests from the containers, then from the limits', () => {
    const limits = { cpu: '4', memory: '1Gi' }
    expect(getRequests({ containers: [makeContainer({ cpu: '1' })], resources: { limits } }).real).toEqual({
      cpu: 1000,
      memory: 2 ** 30,
    })
    expect(
      getRequests({ containers: [makeContainer()], resources: { limits: { 'hugepages-2Mi': '2Mi' } } }).real,
    ).toEqual({
      'hugepages-2Mi': 2 ** 21,
    })
  })

  it('fills in unset requests per container for scoring', () => {
    expect(getRequests({ containers: [makeContainer({ cpu: '1' }), makeContainer({ memory: '0' })] }).nonZero).toEqual({
      cpu: 1100,
      memory: 200 * 2 ** 20,
    })
    expect(getRequests({ containers: [makeContainer()], resources: { requests: { cpu: '1' } } }).nonZero).toEqual({
      cpu: 1000,
      memory: 200 * 2 ** 20,
    })
    expect(
      getRequests({
        containers: [makeContainer({ memory: '1Ki' }), makeContainer()],
        resources: { requests: { cpu: '1' } },
      }).nonZero,
    ).toEqual({ cpu: 1000, memory: 1024 })
  })
})

describe('selecting a node', () => {
  it.each([
    [[1], 0],
    [[1, 1], 0],
    [[1, 2], 1],
    [[5, 5, 5, 5], 0],
    [[1, 1, 2, 2, 2], 3],
    [[1, 2, 2], 1],
    [[3, 1, 2, 4], 3],
  ])('among totals %j selects index %i', (totals, place) => {
    expect(selectHostIndex(totals)).toBe(place)
  })

  it.each([
    [99, 0, 99],
    [100, 0, 100],
    [1000, 0, 420],
    [5000, 0, 500],
    [6000, 0, 300],
    [1000, 5, 100],
    [1000, 50, 500],
    [1000, 100, 1000],
  ])('with %i nodes at %i %% looks for %i feasible ones', (nodes, percentage, enough) => {
    expect(getNumFeasibleNodesToFind(nodes, percentage)).toBe(enough)
  })

  it('alternates between zones', () => {
    const makeZonedNode = (name: string, zone?: string, region?: string) => ({
      name,
      labels: {
        ...(zone && { 'topology.kubernetes.io/zone': zone }),
        ...(region && { 'topology.kubernetes.io/region': region }),
      },
    })
    const order = interleaveByZone([
      makeZonedNode('a', '1'),
      makeZonedNode('b', '1'),
      makeZonedNode('c', '1'),
      makeZonedNode('d', '2'),
      makeZonedNode('e'),
      makeZonedNode('f'),
      makeZonedNode('g', '1', 'x'),
    ])
    expect(order.map(({ name }) => name).join('')).toBe('adegbfc')
  })

  it('prefers the deprecated zone labels', () => {
    const makeZonedNode = (name: string, zone: string) => ({
      name,
      labels: { 'failure-domain.beta.kubernetes.io/zone': zone, 'topology.kubernetes.io/zone': name },
    })
    expect(
      interleaveByZone([makeZonedNode('a', '1'), makeZonedNode('b', '1'), makeZonedNode('c', '2')])
        .map(({ name }) => name)
        .join(''),
    ).toBe('acb')
  })
})
