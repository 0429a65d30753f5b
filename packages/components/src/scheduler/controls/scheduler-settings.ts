/** The changes are `cpu=1`, `memory=4Gi`, `replicas=2`, and the toggles `cordon=NODE`, `tolerate=KEY` and `points`. */
import type { ControlState, SchedulerOptions } from '#scenes/slide'

export interface SchedulerSettings {
  cpu: string
  memory: string
  replicas: number
  cordoned: string[]
  isTolerating: boolean
  hasPoints: boolean
}

/** A cordoned node has this taint, and the scene reads it as `spec.unschedulable`. */
export const CORDON_TAINT = 'node.kubernetes.io/unschedulable:NoSchedule'

const MAX_TAINT_LENGTH = 16

export function parseChange(change: string): { name: string; value: string } {
  const [name = '', value = ''] = change.split('=')
  return { name, value }
}

export function getSettings({ input, taint }: SchedulerOptions, state: ControlState): SchedulerSettings {
  const changes = state.map(parseChange)
  const findValue = (setting: string) => changes.findLast(({ name }) => name === setting)?.value
  const isToggled = (toggle: string) => state.filter(change => change === toggle).length % 2 === 1

  return {
    cpu: findValue('cpu') ?? input.pod.cpu,
    memory: findValue('memory') ?? input.pod.memory,
    replicas: Number(findValue('replicas') ?? 1),
    cordoned: input.nodes
      .filter(({ name, taints = [] }) => taints.includes(CORDON_TAINT) !== isToggled(`cordon=${name}`))
      .map(({ name }) => name),
    isTolerating: isToggled(`tolerate=${taint}`),
    hasPoints: (input.points === true) !== isToggled('points'),
  }
}

/** Returns a taint's key as people say it: `GPU` for `nvidia.com/gpu`. */
export function formatTaintKey(key: string): string {
  const name = key.split('/').at(-1)!
  if (name === 'gpu') return 'GPU'
  return name.length > MAX_TAINT_LENGTH ? `${name.slice(0, MAX_TAINT_LENGTH - 1)}…` : name
}
