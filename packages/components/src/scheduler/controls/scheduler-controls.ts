import type { ControlButton, ControlGroup, SceneControls, SchedulerOptions } from '#scenes/slide'
import type { SchedulerSettings } from './scheduler-settings.ts'
import { shortenNames } from '#scenes/frames'
import { CORDON_TAINT, formatTaintKey, getSettings } from './scheduler-settings.ts'

const MAX_NAME_LENGTH = 20

function createRequestGroup(
  { requests }: SchedulerOptions,
  settings: SchedulerSettings,
  resource: 'cpu' | 'memory',
): ControlGroup {
  const request = settings[resource]
  const move = (offset: number) => {
    const value = requests[resource][requests[resource].indexOf(request) + offset]
    return value && `${resource}=${value}`
  }

  return {
    label: resource,
    items: [
      { label: `less-${resource}`, text: '−', change: move(-1) },
      request,
      { label: `more-${resource}`, text: '+', change: move(1) },
    ],
  }
}

/** Returns a short label for each node, by its name. */
function labelNodes({ input }: SchedulerOptions): Map<string, string> {
  const names = input.nodes.map(({ name }) => name)
  return new Map(shortenNames(names, MAX_NAME_LENGTH).map((label, index) => [names[index]!, label]))
}

function listGroups(options: SchedulerOptions, settings: SchedulerSettings): ControlGroup[] {
  const cordons = [...labelNodes(options)].map(([name, text]) => ({
    text,
    isPressed: settings.cordoned.includes(name),
    change: `cordon=${name}`,
  }))

  return [
    createRequestGroup(options, settings, 'cpu'),
    createRequestGroup(options, settings, 'memory'),
    { label: 'cordon', items: cordons },
  ]
}

function listActions({ taint, maxReplicas }: SchedulerOptions, settings: SchedulerSettings): ControlButton[] {
  const { replicas, isTolerating, hasPoints } = settings
  const addReplica = { label: 'add-replica', change: replicas < maxReplicas ? `replicas=${replicas + 1}` : undefined }
  const actions = [addReplica, { label: 'points', isPressed: hasPoints, change: 'points' }]
  if (!taint) return actions

  const params = { taint: formatTaintKey(taint) }
  return [{ label: 'tolerate', params, isPressed: isTolerating, change: `tolerate=${taint}` }, ...actions]
}

function buildInput({ input, taint }: SchedulerOptions, settings: SchedulerSettings): object {
  const { cpu, memory, replicas, cordoned, isTolerating, hasPoints } = settings
  const nodes = input.nodes.map(node => {
    const taints = (node.taints ?? []).filter(other => other !== CORDON_TAINT)
    return { ...node, taints: cordoned.includes(node.name) ? [...taints, CORDON_TAINT] : taints }
  })

  const pod = { ...input.pod, cpu, memory }
  if (isTolerating) pod.tolerations = [...(pod.tolerations ?? []), { key: taint, operator: 'Exists' }]

  const points = hasPoints || (input.points === false ? false : undefined)
  return { ...input, nodes, pod, points, ...(replicas > 1 && { shownReplicas: replicas }) }
}

/** Changes the pod's requests, its toleration and its replicas, cordons nodes, and shows all scores. */
export function createSchedulerControls(options: SchedulerOptions): SceneControls {
  return {
    options,
    listGroups: state => listGroups(options, getSettings(options, state)),
    listActions: state => listActions(options, getSettings(options, state)),
    getInput: state => buildInput(options, getSettings(options, state)),
  }
}
