import type { Toleration } from '#cluster/objects'
import type { ControlsOptions, SchedulerOptions } from '#scenes/slide'
import { parseQuantity } from '#cluster/quantity'
import { toleratesTaint } from '#cluster/scheduler'
import { isObject } from '#scenes/input'
import { readDefaultNodes, readDefaultPod } from '#snippets'
import { CORDON_TAINT } from '../scheduler/controls/scheduler-settings.ts'
import { parseTaint } from '../scheduler/input/parse-taint.ts'
import { MAX_REPLICAS } from '../scheduler/input/scheduling-fields.ts'

/** The largest fit on none of the talk's nodes. */
const REQUESTS = { cpu: ['500m', '1', '2', '3', '6', '8'], memory: ['512Mi', '1Gi', '4Gi', '8Gi', '12Gi', '16Gi'] }

/** As in the short form of `pod`. */
const DEFAULT_REQUESTS = { cpu: '2', memory: '1Gi' }

function isShortForm(value: unknown): value is Record<string, unknown> {
  return isObject(value) && value.kind === undefined
}

function findUntoleratedTaint({ nodes, pod }: SchedulerOptions['input']): string | undefined {
  const tolerations = (pod.tolerations ?? []) as Toleration[]
  const taints = nodes.flatMap(node => node.taints ?? []).filter(taint => taint !== CORDON_TAINT)

  return taints.map(parseTaint).find(taint => !tolerations.some(toleration => toleratesTaint(toleration, taint)))?.key
}

function insertRequest(requests: readonly string[], request: string): string[] {
  const { nano } = parseQuantity(request)
  const smaller = requests.filter(other => parseQuantity(other).nano < nano)
  const larger = requests.filter(other => parseQuantity(other).nano > nano)
  return [...smaller, request, ...larger]
}

function resolveSchedulerOptions({ hasCaptions, ...input }: Record<string, unknown>): SchedulerOptions | undefined {
  if (input.commands || input.prebuilt) return undefined

  const nodes = input.nodes ?? readDefaultNodes()
  const pod = input.pod ?? readDefaultPod()
  if (!Array.isArray(nodes) || !nodes.every(isShortForm) || !isShortForm(pod)) return undefined

  const cpu = String(pod.cpu ?? DEFAULT_REQUESTS.cpu)
  const memory = String(pod.memory ?? DEFAULT_REQUESTS.memory)
  const fullInput = {
    points: hasCaptions ? true : undefined,
    ...input,
    nodes: nodes as SchedulerOptions['input']['nodes'],
    pod: { ...pod, cpu, memory },
  }

  return {
    scene: 'scheduler-decision',
    input: fullInput,
    requests: { cpu: insertRequest(REQUESTS.cpu, cpu), memory: insertRequest(REQUESTS.memory, memory) },
    maxReplicas: MAX_REPLICAS,
    taint: findUntoleratedTaint(fullInput),
  }
}

/**
 * Runs in Node. Returns undefined if a scene has no controls, as with manifests or an author's own watch.
 * @param name the scene's name
 * @param input an input that the scene has played without a problem
 */
export function resolveControlsOptions(name: string, input: unknown): ControlsOptions | undefined {
  const fields = isObject(input) ? input : {}
  if (name === 'scheduler-decision') return resolveSchedulerOptions(fields)

  const isExample = Object.keys(fields).every(field => field === 'part' || field === 'hasCaptions')
  return name === 'etcd-watch' && isExample ? { scene: name } : undefined
}
