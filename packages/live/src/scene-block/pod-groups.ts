/** Pods of one ReplicaSet, or of another owner and one image, form a group with its own colour. */
import type { ClusterState, PodState, WorkloadState } from '../record/cluster-state.ts'
import type { PlayedBlock } from './play-scene-block.ts'

export interface PodGroup {
  colour: number
  /** The image's tag if another group runs a different version, or its name if the workload changed its program. */
  tag?: string
  /** The workload's name, if it has no other group. */
  name?: string
  /** The UID of its ReplicaSet or other owner. */
  owner: string
  /** The step in which it appears. */
  firstStep: number
}

export interface PodGroups {
  /** The UIDs of all workloads of the scene, in order of appearance. */
  order: string[]
  /** The groups that get visitors at some point, in order of appearance. */
  serving: PodGroup[]
  /** These, and the other groups of their workloads, whose pods never become Ready. */
  candidates: PodGroup[]
  ofPod: (pod: PodState) => PodGroup | undefined
  ofWorkload: (id: string, image: string) => PodGroup | undefined
  /** Lists a Deployment's ReplicaSets in the whole scene. */
  listSets: (id: string) => string[]
}

const splitImage = (image: string) => /^(.*?)(?::([\w.-]+))?$/.exec(image)?.slice(1) ?? []

export function findPodGroups({ steps }: PlayedBlock): PodGroups {
  const states = steps.map(({ state }) => state)
  const workloads: ClusterState['workloads'] = Object.assign({}, ...states.map(state => state.workloads))
  const getGroupId = (id: string, image: string) => {
    const workload = workloads[id]
    return workload?.kind === 'ReplicaSet' ? id : `${workload?.owner ?? id} ${image}`
  }
  const members = new Map<string, { image: string; root?: WorkloadState; owner: string; firstStep: number }>()
  const addMember = (id: string, image: string, firstStep: number) => {
    const groupId = getGroupId(id, image)
    if (!members.has(groupId))
      members.set(groupId, { image, root: workloads[workloads[id]?.owner ?? id], owner: id, firstStep })
  }
  for (const [step, state] of states.entries()) {
    for (const [id, { kind, image }] of Object.entries(state.workloads))
      if (kind !== 'Deployment') addMember(id, image, step)
    for (const { owner, image } of Object.values(state.pods)) if (owner) addMember(owner, image, step)
  }

  const all = [...members.values()]
  const groups = new Map(
    [...members].map(([id, { image, root, owner, firstStep }], colour): [string, PodGroup] => {
      const [repository = '', version = 'latest'] = splitImage(image)
      const siblings = all.filter(other => other.root === root)
      const hasOtherVersion = all.some(other => other.image !== image && splitImage(other.image)[0] === repository)
      const hasOtherProgram = siblings.some(other => splitImage(other.image)[0] !== repository)
      const tag = hasOtherVersion ? version : hasOtherProgram ? repository.replace(/.*\//, '') : undefined
      return [id, { colour, name: siblings.length === 1 ? root?.name : undefined, tag, owner, firstStep }]
    }),
  )
  const ofWorkload = (id: string, image: string) => groups.get(getGroupId(id, image))
  const ofPod = ({ owner, image }: PodState) => (owner ? ofWorkload(owner, image) : undefined)
  const serving = states.flatMap(({ endpoints = {}, pods }) =>
    Object.keys(endpoints).flatMap(id => (pods[id] && ofPod(pods[id])) ?? []),
  )
  const servingRoots = new Set(serving.map(({ colour }) => all[colour]?.root))
  return {
    candidates: [...groups.values()].filter(({ colour }) => servingRoots.has(all[colour]?.root)),
    order: Object.keys(workloads),
    serving: [...new Set(serving)].sort((a, b) => a.colour - b.colour),
    ofPod,
    ofWorkload,
    listSets: id =>
      Object.keys(workloads).filter(set => workloads[set]?.owner === id && workloads[set].kind === 'ReplicaSet'),
  }
}
