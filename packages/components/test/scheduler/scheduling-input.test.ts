import { describe, expect, it } from 'vitest'
import { stringify } from 'yaml'
import { SceneInputError } from '#scenes/input'
import { readSchedulingInput } from '../../src/scheduler/input/scheduling-input.ts'
import {
  avoidPods,
  createContainer,
  createDeployment,
  createList,
  createNode,
  createPod,
  createStatefulSet,
  GPU,
  spreadOverZones,
} from './scheduler-manifests.ts'

const NODE = { name: 'a', cpu: 4, memory: '8Gi' }
const WEB = { matchLabels: { app: 'web' } }
const SPREAD = { maxSkew: 1, topologyKey: 'zone', whenUnsatisfiable: 'DoNotSchedule', labelSelector: WEB }

const listWarnings = (input: object) =>
  readSchedulingInput({ nodes: [NODE], ...input }).warnings.map(([path, message]) => `${path}: ${message}`)
const withSpec = (spec: object) => ({ pod: createPod('web', spec) })
const withResources = (resources: object) => withSpec({ containers: [createContainer({}, { resources })] })
const joinDocuments = (...documents: object[]) => documents.map(document => stringify(document)).join('---\n')

describe('the forms of a prop', () => {
  const nodes = [createNode('a'), createNode('b')]
  const readNodes = (value: unknown) => readSchedulingInput({ nodes: value }).nodes.map(({ object }) => object)

  it.each([
    ['a List', createList(...nodes)],
    ['the YAML of a List', stringify(createList(...nodes))],
    ['JSON', JSON.stringify(createList(...nodes))],
    ['a string per node', nodes.map(node => stringify(node))],
    ['documents with a BOM and CRLF', `\uFEFF---\n${joinDocuments(...nodes)}---\n`.replaceAll('\n', '\r\n')],
    ['indented documents', `\n${joinDocuments(...nodes)}`.replaceAll('\n', '\n    ')],
    ['a NodeList from the API', { kind: 'NodeList', items: nodes.map(node => ({ ...node, kind: undefined })) }],
  ])('reads %s like a list of objects', (_, value) => {
    expect(readNodes(value)).toEqual(readNodes(nodes))
  })

  it('reads a label without a value as empty', () => {
    const { pod } = readSchedulingInput({ pod: 'nodeSelector:\n  node-role.kubernetes.io/worker:' })
    expect(pod.spec.nodeSelector).toEqual({ 'node-role.kubernetes.io/worker': '' })
  })

  it('takes the priority from a PriorityClass, and passes over a Service', () => {
    const priorityClass = { kind: 'PriorityClass', metadata: { name: 'high' }, value: 7, preemptionPolicy: 'Never' }
    const deployment = createDeployment(1, { priorityClassName: 'high' })
    const { pod, warnings } = readSchedulingInput({
      pod: joinDocuments(priorityClass, deployment, { kind: 'Service' }),
    })

    expect(pod.spec).toMatchObject({ priority: 7, preemptionPolicy: 'Never' })
    expect(warnings).toEqual([])
  })

  it('gives replicas names that no running pod in their namespace has', () => {
    const pods = [{ name: 'web-2', node: 'node-1' }, createPod('web-1', { nodeName: 'node-1' }, { namespace: 'other' })]
    expect(readSchedulingInput({ pod: createDeployment(3), pods }).replicaNames).toEqual(['web-1', 'web-3', 'web-4'])
  })
})

describe('warnings', () => {
  const claim = { name: 'data', persistentVolumeClaim: { claimName: 'data' } }
  const hugePages = createContainer({}, { resources: { limits: { 'hugepages-2Mi': '4Mi' } } })
  const running = createPod('db', { nodeName: 'a' })

  it.each([
    [withSpec({ nodeName: 'b' }), 'pod: its nodeName b is not in "nodes"'],
    [withSpec({ schedulerName: 'volcano' }), 'pod.spec.schedulerName: volcano'],
    [withSpec({ schedulingGates: [{ name: 'quota' }] }), 'pod.spec.schedulingGates: '],
    [withSpec({ runtimeClassName: 'kata' }), 'pod.spec.runtimeClassName: '],
    [withSpec({ resourceClaims: [{ name: 'gpu' }] }), 'pod.spec.resourceClaims: '],
    [withSpec({ priorityClassName: 'high' }), 'pod.spec.priorityClassName: the value of high is unknown'],
    [withSpec({ volumes: [{ name: 'tmp', emptyDir: {} }, claim] }), 'pod.spec.volumes[1].persistentVolumeClaim: '],
    [withSpec({ containers: [hugePages] }), 'pod.spec.containers[0].resources.limits.hugepages-2Mi: '],
    [{ pod: createDeployment(1, { volumes: [claim] }) }, 'pod.spec.template.spec.volumes[0].persistentVolumeClaim: '],
    [withResources({ requests: { [GPU]: 1 } }), `requests.${GPU}: the API server refuses this manifest`],
    [withResources({ requests: { [GPU]: 1 }, limits: { [GPU]: 2 } }), `Set "${GPU}: 1" in limits`],
    [
      { pod: createStatefulSet(1, {}, { volumeClaimTemplates: [{}] }) },
      "volumeClaimTemplates: these volumes aren't modelled",
    ],
    [{ pod: createStatefulSet(1, {}, { ordinals: { start: 3 } }) }, 'pod.spec.ordinals.start: '],
    [{ pod: createStatefulSet(1), pods: [{ name: 'web-0', node: 'a', labels: WEB.matchLabels }] }, 'already in "pods"'],
    [{ pod: [createStatefulSet(1), createDeployment(1)] }, 'pod[0]: the StatefulSet is ignored'],
    [{ pod: createDeployment(6) }, 'pod.spec.replicas: only the first 5 of 6'],
    [{ pod: createDeployment(0) }, 'pod.spec.replicas: with 0 replicas'],
    [{ pod: [createPod('web'), { kind: 'LimitRange' }] }, 'pod[1]: the LimitRange is ignored'],
    [
      { pod: [createPod('web', {}, { labels: WEB.matchLabels }), { kind: 'Service' }], pods: [createDeployment(1)] },
      'pod[1]: the Service is ignored',
    ],
    [{ pod: spreadOverZones() }, 'pod.topologySpreadConstraints[0].labelSelector: is missing'],
    [{ pod: spreadOverZones(WEB, { matchLabelKeys: ['v'] }) }, '[0].matchLabelKeys: '],
    [{ pod: avoidPods() }, 'Execution[0].labelSelector: is missing'],
    [{ pods: [{ name: 'db', node: 'b' }] }, 'pods[0]: the pod db is left out, because its node b is not in "nodes"'],
    [{ pods: createList(running, createPod('x'), createPod('y')) }, 'pods.items[1]: the pod x is left out, because it'],
    [{ pods: [createPod('db', { nodeName: 'a' }, { deletionTimestamp: 'now' })] }, 'the pod db is terminating'],
    [{ pod: createPod('db'), pods: [running] }, 'pods[0]: the pod db is left out, because it is the one to schedule'],
  ])('has one for input %#', (input, message) => {
    expect(listWarnings(input)).toEqual([expect.stringContaining(message)])
  })

  it.each([
    withResources({ limits: { [GPU]: 1 } }),
    withResources({ requests: { [GPU]: '1000m' }, limits: { [GPU]: 1 } }),
    { pod: { [GPU]: 1 } },
  ])('has none for a valid GPU request (%#)', input => {
    expect(listWarnings(input)).toEqual([])
  })

  it('has none for the defaults that a cluster adds, or for finished pods', () => {
    const pod = createPod('web', {
      schedulerName: 'default-scheduler',
      priority: 2_000_000_000,
      priorityClassName: 'system-cluster-critical',
      volumes: [{ name: 'kube-api-access', projected: { sources: [] } }],
    })
    const finished = createPod('job', { nodeName: 'gone' }, {}, { phase: 'Succeeded' })

    expect(listWarnings({ pod, pods: [finished] })).toEqual([])
  })
})

describe('errors', () => {
  const createMany = (count: number, create: (name: string) => object) =>
    createList(...Array.from({ length: count }, (_, index) => create(`n${index}`)))

  it.each([
    [{ replicas: 5 }, 'replicas: unknown field. To schedule several replicas, pass a Deployment'],
    [{ pod: { replicas: 5 } }, 'pod.replicas: unknown field. To schedule several replicas, pass a Deployment'],
    [{ pod: 'web.yaml' }, 'pod: expected YAML with "key: value" lines'],
    [{ pod: 'a: 1\nb: [' }, 'pod: invalid YAML in line 2 of the string'],
    [{ pod: '&a [*a]' }, 'expected a manifest'],
    [{ pod: { kind: 'Job' } }, 'pod: expected a Pod, a Deployment, a ReplicaSet, a StatefulSet or a DaemonSet'],
    [{ pod: { ...createStatefulSet(1), metadata: { name: 'a.b' } } }, 'pod.metadata.name: its pods would be invalid'],
    [
      { pod: createStatefulSet(2), pods: [{ name: 'web-0', node: 'node-1' }] },
      'pods[0]: web-0 is the name of a replica',
    ],
    [{ pod: [createPod('a'), createPod('b')] }, 'pod[1]: only one workload'],
    [{ pod: { kind: 'Pod', metadata: { name: 'a' } } }, 'pod.spec.containers: expected a list'],
    [withSpec({ nodeSelecter: { a: 'b' } }), 'pod.spec.nodeSelecter: unknown field. Check its spelling'],
    [withSpec({ containers: [createContainer({}, { tolerations: [] })] }), 'containers[0].tolerations: unknown field'],
    [withSpec({ containers: [createContainer({ cpu: '1 core' })] }), 'requests.cpu: "1 core" is not a quantity'],
    [withSpec({ tolerations: [{ operator: 'Equal' }] }), 'pod.spec.tolerations[0]: add a key'],
    [withSpec({ priority: 1.5 }), 'pod.spec.priority: expected a whole number'],
    [{ pod: spreadOverZones(WEB, { maxSkew: 0 }) }, 'pod.topologySpreadConstraints[0].maxSkew: '],
    [{ pod: { priority: '1000' } }, 'pod.priority: expected a whole number'],
    [{ pod: { tolerations: [{ key: 'a', efect: 'NoSchedule' }] } }, 'pod.tolerations[0].efect: unknown field'],
    [{ nodes: [{ kind: 'Node', metadata: { name: 'a' } }] }, 'nodes[0].status: add allocatable'],
    [{ nodes: 'NAME   STATUS\nworker   Ready' }, 'Use kubectl get -o yaml'],
    [{ nodes: [{ ...createNode('a'), taints: [] }] }, 'nodes[0].taints: unknown field'],
    [{ nodes: [createNode('a', { unscheduleable: true })] }, 'nodes[0].spec.unscheduleable: unknown field'],
    [{ pod: createPod('web', {}, { lables: { app: 'web' } }) }, 'pod.metadata.lables: unknown field'],
    [{ pod: { ...createDeployment(1), replicas: 3 } }, 'pod.replicas: unknown field'],
    [{ pod: { topologySpreadConstraints: [SPREAD, SPREAD] } }, 'two constraints have the same topologyKey'],
    [{ nodes: [NODE, createNode('a')] }, 'nodes: two nodes are called a'],
    [{ pods: [{ name: 'db' }] }, 'pods[0].node: name the node'],
    [{ nodes: createMany(51, createNode) }, 'nodes: expected 1 to 50 nodes, but got 51. Name the ones'],
    [{ pods: createMany(301, name => createPod(name, { nodeName: 'node-1' })) }, 'pods: expected at most 300'],
    [{ pods: '#'.repeat(2_000_001) }, 'pods: the YAML is larger than 2 MB'],
  ])('has a path and a fix for input %#', (input, message) => {
    const read = () => readSchedulingInput(input)

    expect(read).toThrow(SceneInputError)
    expect(read).toThrow(message)
  })
})
