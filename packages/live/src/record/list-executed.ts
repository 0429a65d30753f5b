/** Finds the objects after each command, by undoing the later revisions. */
import type {
  CoreEvent,
  HorizontalPodAutoscaler,
  KubernetesObject,
  PersistentVolumeClaim,
  Pod,
  StorageClass,
} from '#cluster/objects'
import type { Recorder } from './recorder.ts'
import type { CommandRecord, Revision } from './recording.ts'
import { list } from '#cluster/simulation'

/** A command that has run, and the cluster's objects afterwards. */
export interface ExecutedCommand {
  record: CommandRecord
  /** The audience doesn't see it. */
  isSetup: boolean
  pods: Pod[]
  nodes: KubernetesObject[]
  events: CoreEvent[]
  claims: PersistentVolumeClaim[]
  volumes: KubernetesObject[]
  storageClasses: StorageClass[]
  autoscalers: HorizontalPodAutoscaler[]
}

type Objects = Omit<ExecutedCommand, 'record' | 'isSetup'>

const RESOURCES: Readonly<Record<keyof Objects, string>> = {
  pods: 'pods',
  nodes: 'nodes',
  events: 'events',
  claims: 'persistentvolumeclaims',
  volumes: 'persistentvolumes',
  storageClasses: 'storageclasses',
  autoscalers: 'horizontalpodautoscalers',
}

function undo(objects: readonly KubernetesObject[], revisions: readonly Revision[]): KubernetesObject[] {
  const byUid = new Map(objects.map(object => [object.metadata.uid, object]))
  for (const { type, object, previous = object } of revisions.toReversed()) {
    if (type === 'ADDED') byUid.delete(object.metadata.uid)
    else byUid.set(object.metadata.uid, previous as KubernetesObject)
  }
  return [...byUid.values()]
}

export function listExecuted({ run, records }: Recorder, shown: readonly CommandRecord[]): ExecutedCommand[] {
  return records.map((record, index) => {
    const laterRevisions = records.slice(index + 1).flatMap(({ revisions }) => revisions)
    const listObjects = (name: string) =>
      undo(
        list(run.cluster, name),
        laterRevisions.filter(({ resource }) => resource === name),
      )

    const objects = Object.fromEntries(Object.entries(RESOURCES).map(([field, name]) => [field, listObjects(name)]))
    return { ...(objects as unknown as Objects), record, isSetup: !shown.includes(record) }
  })
}
