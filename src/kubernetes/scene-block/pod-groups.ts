/** Pods of one ReplicaSet, or of another owner and one image, form a group with its own colour. */
import type { ClusterState, PodState, WorkloadState } from './cluster-state.ts'
import type { PlayedBlock } from './play-scene-block.ts'

export interface PodGroup {
  colour: number
  /** The image tag, if it is short and another group runs a different version. */
  tag?: string
  /** The workload's name, if it has no other group. */
  name?: string
}

export interface PodGroups {
  /** The UIDs of all workloads of the scene, in order of appearance. */
  order: string[]
  /** The groups that get visitors at some point, in order of appearance. */
  serving: PodGroup[]
  ofPod: (pod: PodState) => PodGroup | undefined
  ofWorkload: (id: string, image: string) => PodGroup | undefined
  /** Lists a Deployment's ReplicaSets in the whole scene. */
  listSets: (id: string) => string[]
}

const MAX_TAG_LENGTH = 4

const splitImage = (image: string) => /^(.*?)(?::([\w.-]+))?$/.exec(image)?.slice(1) ?? []

export function findPodGroups({ steps }: PlayedBlock): PodGroups {
  const states = steps.map(({ state }) => state)
  const workloads: ClusterState['workloads'] = Object.assign({}, ...states.map(state => state.workloads))
  const getGroupId = (id: string, image: string) => {
    const workload = workloads[id]
    return workload?.kind === 'ReplicaSet' ? id : `${workload?.owner ?? id} ${image}`
  }
  const members = new Map<string, { image: string; root?: WorkloadState }>()
  const addMember = (id: string, image: string) => {
    const groupId = getGroupId(id, image)
    if (!members.has(groupId)) members.set(groupId, { image, root: workloads[workloads[id]?.owner ?? id] })
  }
  for (const state of states) {
    for (const [id, { kind, image }] of Object.entries(state.workloads)) if (kind !== 'Deployment') addMember(id, image)
    for (const { owner, image } of Object.values(state.pods)) if (owner) addMember(owner, image)
  }

  const all = [...members.values()]
  const groups = new Map(
    [...members].map(([id, { image, root }], colour): [string, PodGroup] => {
      const [repository, tag = ''] = splitImage(image)
      const hasOtherVersion = all.some(other => other.image !== image && splitImage(other.image)[0] === repository)
      const isTagged = hasOtherVersion && tag !== '' && tag.length <= MAX_TAG_LENGTH
      const name = all.filter(other => other.root === root).length === 1 ? root?.name : undefined
      return [id, { colour, name, tag: isTagged ? tag : undefined }]
    }),
  )
  const ofWorkload = (id: string, image: string) => groups.get(getGroupId(id, image))
  const ofPod = ({ owner, image }: PodState) => (owner ? ofWorkload(owner, image) : undefined)
  const serving = states.flatMap(({ endpoints = {}, pods }) =>
    Object.keys(endpoints).flatMap(id => (pods[id] && ofPod(pods[id])) ?? []),
  )
  return {
    order: Object.keys(workloads),
    serving: [...new Set(serving)].sort((a, b) => a.colour - b.colour),
    ofPod,
    ofWorkload,
    listSets: id =>
      Object.keys(workloads).filter(set => workloads[set]?.owner === id && workloads[set].kind === 'ReplicaSet'),
  }
}
