/** Fault injection: stops, starts, disconnects and reconnects control plane components and whole nodes. */
import type { Operation, Simulation } from '#cluster/simulation'
import { cutNode, getNodeActors, switchNode } from '#cluster/kubelet'

export const SWITCH_VERBS = ['stop', 'start', 'cut', 'heal'] as const
export type SwitchVerb = (typeof SWITCH_VERBS)[number]

/** Stops, starts, disconnects (`cut`) or reconnects (`heal`) the named target. */
export interface SwitchCommand {
  verb: SwitchVerb
  id: string
}

export interface ComponentSwitch {
  /** For example `node-2` or `scheduler`. */
  id: string
  isNode: boolean
  /** `unknown`: in a diagnostic exercise, the learner hasn't inspected it. */
  state: 'on' | 'off' | 'cut' | 'unknown'
}

/** Actor names by switch ID. All controllers share one switch. */
const CONTROL_PLANE_ACTORS: Readonly<Record<string, string>> = {
  'controllers': 'kube-controller-manager',
  'scheduler': 'kube-scheduler',
  'api-server': 'kube-apiserver',
}

/** Also accepts a component's real name, such as `kube-scheduler`. */
export const resolveSwitchId = (name: string): string =>
  Object.keys(CONTROL_PLANE_ACTORS).find(id => CONTROL_PLANE_ACTORS[id] === name) ?? name

function getNodeNames({ actors }: Simulation) {
  return Object.keys(actors).flatMap(name => (name.startsWith('kubelet/') ? [name.slice('kubelet/'.length)] : []))
}

export function getSwitches(cluster: Simulation): ComponentSwitch[] {
  const isDown = (actor: string) => cluster.actors[actor]?.condition === 'down'
  return [
    ...Object.entries(CONTROL_PLANE_ACTORS).map(([id, actor]): ComponentSwitch => ({
      id,
      isNode: false,
      state: isDown(actor) ? 'off' : 'on',
    })),
    ...getNodeNames(cluster).map((id): ComponentSwitch => ({
      id,
      isNode: true,
      state: isDown(getNodeActors(cluster, id)[0]!)
        ? 'off'
        : cluster.cuts[`kubelet/${id}>kube-apiserver`]
          ? 'cut'
          : 'on',
    })),
  ]
}

/** Returns the simulator operations for a command, or undefined if the target is unknown or can't be disconnected. */
export function getSwitchOperations(cluster: Simulation, { verb, id }: SwitchCommand): Operation[] | undefined {
  const isCut = verb === 'cut' || verb === 'heal'
  if (getNodeNames(cluster).includes(id)) return isCut ? cutNode(cluster, id, verb) : switchNode(cluster, id, verb)
  const actor = CONTROL_PLANE_ACTORS[id]
  return actor && !isCut ? [{ op: verb, actor }] : undefined
}
