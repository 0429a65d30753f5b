import { describe, expect, it } from 'vitest'
import { readSchedulingInput } from '../../src/scheduler/input/scheduling-input.ts'
import { stripSchedulerInput } from '../../src/scheduler/input/strip-scheduler-prop.ts'
import { createContainer, createDeployment, createPod, createStatefulSet, record } from './scheduler-manifests.ts'

const A = { name: 'a', cpu: 4, memory: '8Gi' }
const B = { ...A, name: 'b' }
const labels = { app: 'web' }

const listNames = (pods: { name: string }[]) => pods.map(({ name }) => name)

describe('a NoExecute taint', () => {
  const TEAM = 'team=db:NoExecute'
  const UNREACHABLE = 'node.kubernetes.io/unreachable'
  const nodes = [{ ...A, taints: [TEAM] }, B]
  const spec = { nodeName: 'a', containers: [createContainer({ cpu: 1 })] }

  it.each([
    [[TEAM], [], true],
    [[TEAM], [{ key: 'team', value: 'db' }], false],
    [[TEAM], [{ key: 'team', value: 'private' }, { key: 'private' }], true],
    [[TEAM], [{ key: '', operator: 'Exists' }], false],
    [[TEAM], [{ operator: 'Exists', effect: 'NoSchedule' }], true],
    [[TEAM], [{ operator: 'Exists', tolerationSeconds: 0 }, { operator: 'Exists' }], true],
    [[TEAM], [null, 'private', { key: { private: 1 } }], true],
    [[TEAM, 'spot:NoExecute'], [{ key: 'spot' }], true],
    [['spot=true:NoExecute'], [{ key: 'spot', value: true }], false],
    [['spot:NoSchedule'], [], false],
    [[`${UNREACHABLE}:NoExecute`], [], false],
    [[`${UNREACHABLE}:NoExecute`], [{ key: UNREACHABLE, operator: 'Exists', tolerationSeconds: 0 }], true],
  ])('%j evicts a pod that tolerates %j: %s', (taints, tolerations, isEvicted) => {
    const input = { nodes: [{ ...A, taints }], pods: [createPod('db', { ...spec, tolerations })] }
    const published = JSON.stringify(stripSchedulerInput(input))

    expect(readSchedulingInput(input).evictedPods).toHaveLength(isEvicted ? 1 : 0)
    expect(readSchedulingInput(JSON.parse(published))).toEqual(readSchedulingInput(input))
    expect(published).not.toContain('private')
  })

  it('frees the resources of the pods that it evicts, and keeps the others through the scene', () => {
    const tolerations = [{ key: 'team', value: 'db', effect: 'NoExecute', tolerationSeconds: 1 }]
    const { pods, warnings } = record({
      nodes: [{ ...nodes[0], requested: { cpu: 1 } }, B],
      pods: [
        createPod('plain', spec, { deletionTimestamp: '2026' }),
        createPod('tolerant', { ...spec, tolerations }),
        createPod('mirror', spec, { annotations: { 'kubernetes.io/config.mirror': '1' } }),
        { name: 'short', node: 'a' },
      ],
      shownReplicas: 2,
    })

    expect(pods.map(({ evictedPods }) => listNames(evictedPods))).toEqual([['plain'], ['plain']])
    expect(listNames(pods[1]!.runningPods)).toEqual(['job-a', 'tolerant', 'mirror', 'short', 'B'])
    expect(pods[1]!.decision.amounts.a!.requested.cpu).toBe(3000)
    expect(warnings).toEqual([])
  })

  it.each([
    ['web-1', 'web-2', createDeployment(1)],
    ['web-0', 'web-0', createStatefulSet(1)],
    ['web-1', 'web-2', { ...createDeployment(1), kind: 'DaemonSet' }],
  ])('makes a listed workload replace %s with %s (%#)', (evicted, name, workload) => {
    const { pods } = record({ nodes, pod: createPod('db'), pods: [workload, createPod(evicted, spec, { labels })] })
    expect(pods[0]!.runningPods).toMatchObject([{ name, nodeName: 'b' }])
  })

  it('makes the scheduled StatefulSet create its pod again', () => {
    const { pods, warnings } = record({ nodes, pod: createStatefulSet(1), pods: createPod('web-0', spec, { labels }) })

    expect(pods).toMatchObject([{ name: 'web-0', nodeName: 'b' }])
    expect(warnings).toEqual([])
  })
})

describe('listed replicas', () => {
  const replicas = [0, 1, 2, 3].map(index => ({ name: `web-${index}`, node: 'b', labels: { ...labels, tier: 'x' } }))
  const others = [{ name: 'db', node: 'a' }, createPod('far', { nodeName: 'a' }, { labels, namespace: 'other' })]
  const cluster = { nodes: [A, B], pods: [...replicas, ...others] }
  const pod = { name: 'web-4', cpu: '250m', memory: '256Mi', labels }

  it.each([
    { pod, shownReplicas: 2 },
    { pod: createStatefulSet(6) },
    { pod: { ...createDeployment(6), kind: 'ReplicaSet' } },
  ])('are marked, and count for default spreading (%#)', props => {
    const { pods } = record({ ...cluster, ...props })
    const marked = pods[1]!.runningPods.filter(({ isReplica }) => isReplica)

    expect(pods.map(({ nodeName }) => nodeName)).toEqual(['a', 'a'])
    expect(listNames(marked)).toEqual([...listNames(replicas), 'web-4'])
  })

  it.each([createDeployment(1), createPod('web', {}, { labels })])('are not those of a new $kind', manifest => {
    const { runningPods } = record({ ...cluster, pod: manifest }).pods[0]!
    expect(runningPods.filter(({ isReplica }) => isReplica)).toEqual([])
  })
})
