/** Builds manifests for the tests of `<SchedulerDecision>`, and records an input with its warnings. */
import type { RecordedPod } from '../../src/scheduler/script/record-scheduling.ts'
import { readSchedulingInput } from '../../src/scheduler/input/scheduling-input.ts'
import { recordScheduling } from '../../src/scheduler/script/record-scheduling.ts'

export const ZONE = 'topology.kubernetes.io/zone'
export const GPU = 'nvidia.com/gpu'

export function record(input: object): { pods: RecordedPod[]; warnings: string[] } {
  const warnings: string[] = []
  const pods = recordScheduling(readSchedulingInput(input), (path, message) => warnings.push(`${path}: ${message}`))
  return { pods, warnings }
}

export function createNode(name: string, spec: object = {}, status: object = {}): object {
  const allocatable = { 'cpu': '4', 'memory': '8Gi', 'hugepages-2Mi': '0' }
  return { apiVersion: 'v1', kind: 'Node', metadata: { name }, spec, status: { allocatable, ...status } }
}

export function createContainer(requests: object = {}, fields: object = {}): object {
  return { name: 'app', image: 'nginx', resources: { requests }, ...fields }
}

export function createPod(name: string, spec: object = {}, metadata: object = {}, status?: object): object {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, ...metadata },
    spec: { containers: [createContainer()], ...spec },
    status,
  }
}

export function createDeployment(replicas: number, spec: object = {}, namespace = 'default'): object {
  const labels = { app: 'web' }
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web', namespace },
    spec: {
      replicas,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [createContainer()], ...spec } },
    },
  }
}

export function createStatefulSet(replicas: number, spec: object = {}, fields: object = {}): object {
  const deployment = createDeployment(replicas, spec) as { spec: object }
  return { ...deployment, kind: 'StatefulSet', spec: { ...deployment.spec, ...fields } }
}

export function createList(...items: object[]): object {
  return { apiVersion: 'v1', kind: 'List', items, metadata: { resourceVersion: '' } }
}

export function avoidPods(labelSelector?: object): object {
  const term = { labelSelector, topologyKey: 'kubernetes.io/hostname' }
  return { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } }
}

export function spreadOverZones(labelSelector?: object, fields: object = {}): object {
  const constraint = { maxSkew: 1, topologyKey: ZONE, whenUnsatisfiable: 'DoNotSchedule', labelSelector, ...fields }
  return { topologySpreadConstraints: [constraint] }
}
