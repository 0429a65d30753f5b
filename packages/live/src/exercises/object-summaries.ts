/** Summarizes the objects that an exercise is about, with the fields that matter for troubleshooting. */
import type { Simulation } from '#cluster/simulation'
import type { ShortNames } from '../short-names.ts'
import type { ObjectSummary } from './types.ts'
import { ExerciseError } from '#compiler/exercises'
import { findObjects, getValues } from './conditions.ts'

type Fields = Record<string, string>

const getTexts = (object: unknown, path: string): string[] =>
  getValues(object, path).flatMap(value => (value === undefined ? [] : [String(value)]))
const getText = (object: unknown, path: string): string => getTexts(object, path).join(', ')
const getItems = (object: unknown, path: string): unknown[] => getValues(object, `${path}.*`).filter(Boolean)
const getEntries = (object: unknown, path: string) => Object.entries(getValues(object, path)[0] ?? {})
const formatList = (items: readonly string[]): string => items.join(', ') || '<none>'

/** Labels that Kubernetes adds by itself would bury the ones that matter. */
const RE_SYSTEM_LABEL = /^(?:pod-template-hash$|topology\.kubernetes\.io\/)/

function formatLabels(object: unknown, path: string): string {
  const labels = getEntries(object, path).filter(([key]) => !RE_SYSTEM_LABEL.test(key))
  return formatList(labels.map(([key, value]) => `${key}=${value}`))
}

function getPodStatus(pod: unknown): string {
  if (getText(pod, 'metadata.deletionTimestamp')) return 'Terminating'
  const status = getText(pod, 'status.containerStatuses.*.state.waiting.reason') || getText(pod, 'status.phase')
  const isReady = getText(pod, 'status.conditions.Ready.status') === 'True'
  return status === 'Running' && !isReady ? 'Running, not ready' : status
}

function summarizePod(pod: unknown): Fields {
  const owners = getItems(pod, 'metadata.ownerReferences')
  return {
    status: getPodStatus(pod),
    node: getText(pod, 'spec.nodeName') || '<none>',
    labels: formatLabels(pod, 'metadata.labels'),
    owner: formatList(owners.map(owner => `${getText(owner, 'kind')}/${getText(owner, 'name')}`)),
  }
}

function summarizeWorkload(workload: unknown): Fields {
  const containers = 'spec.template.spec.containers.*'
  return {
    'ready': `${getText(workload, 'status.readyReplicas') || 0}/${getText(workload, 'spec.replicas')}`,
    'image': getText(workload, `${containers}.image`),
    'selector': formatLabels(workload, 'spec.selector.matchLabels'),
    'cpu request': getText(workload, `${containers}.resources.requests.cpu`),
    'probe port': getText(workload, `${containers}.readinessProbe.*.port`),
  }
}

function summarizeService(service: unknown, cluster: Simulation): Fields {
  const [name, namespace] = [getText(service, 'metadata.name'), getText(service, 'metadata.namespace')]
  const endpoints = findObjects(cluster, `endpointslices -n ${namespace} -l kubernetes.io/service-name=${name}`)
    .flatMap(slice => getItems(slice, 'endpoints'))
    .filter(endpoint => getText(endpoint, 'conditions.ready') !== 'false')
  const ports = getItems(service, 'spec.ports')
  return {
    selector: formatLabels(service, 'spec.selector'),
    ports: formatList(ports.map(port => `${getText(port, 'port')} → ${getText(port, 'targetPort')}`)),
    endpoints: formatList(endpoints.flatMap(endpoint => getTexts(endpoint, 'addresses.*'))),
  }
}

function formatTaint(taint: unknown): string {
  return `${[...getTexts(taint, 'key'), ...getTexts(taint, 'value')].join('=')}:${getText(taint, 'effect')}`
}

function summarizeNode(node: unknown): Fields {
  const status = getText(node, 'status.conditions.Ready.status') === 'True' ? 'Ready' : 'NotReady'
  return {
    status: getText(node, 'spec.unschedulable') === 'true' ? `${status},SchedulingDisabled` : status,
    cpu: getText(node, 'status.allocatable.cpu'),
    taints: formatList(getItems(node, 'spec.taints').map(formatTaint)),
  }
}

function summarizeQuota(quota: unknown): Fields {
  const used = new Map(getEntries(quota, 'status.used'))
  return Object.fromEntries(
    getEntries(quota, 'spec.hard').map(([resource, hard]) => [resource, `${used.get(resource) ?? '?'}/${hard}`]),
  )
}

const SUMMARIZERS: Readonly<Record<string, (object: unknown, cluster: Simulation) => Fields>> = {
  Pod: summarizePod,
  Deployment: summarizeWorkload,
  ReplicaSet: summarizeWorkload,
  Service: summarizeService,
  Node: summarizeNode,
  ResourceQuota: summarizeQuota,
}

function findShownObjects(cluster: Simulation, line: string) {
  try {
    return findObjects(cluster, line)
  } catch (error) {
    if (!(error instanceof ExerciseError)) throw error
    throw new ExerciseError(error.message.replace(/^solved:/, 'show:'), 'show')
  }
}

/** @throws {ExerciseError} if a line of `show` is invalid */
export function summarizeObjects(
  cluster: Simulation,
  show: readonly string[] = [],
  shortNames: ShortNames = new Map(),
  isInspected: (kind: string, name: string) => boolean = () => true,
): ObjectSummary[] {
  const letters = new Map([...shortNames].flatMap(([short, name]) => (/^[A-Z]+$/.test(short) ? [[name, short]] : [])))
  return [...new Set(show.flatMap(line => findShownObjects(cluster, line)))].map(object => {
    const { kind = '', metadata } = object
    const { name, namespace = 'default' } = metadata
    const letter = kind === 'Pod' ? letters.get(name) : undefined
    const heading = { kind, name, ...(letter && { letter }) }
    if (!isInspected(kind, name)) {
      const scope = namespace === 'default' ? '' : ` -n ${namespace}`
      return { ...heading, fields: [], inspectCommand: `kubectl describe ${kind.toLowerCase()} ${name}${scope}` }
    }
    const fields = SUMMARIZERS[kind]?.(object, cluster) ?? { labels: formatLabels(object, 'metadata.labels') }
    return { ...heading, fields: Object.entries(fields).filter(([, value]) => value) }
  })
}
