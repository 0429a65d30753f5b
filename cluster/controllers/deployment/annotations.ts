/**
 * What a Deployment notes on its ReplicaSets.
 * Models the annotations of pkg/controller/deployment/util/deployment_util.go
 */
import type { Deployment, ReplicaSet } from '../../objects.ts'
import { limits, replicasOf } from './strategy.ts'

const prefix = 'deployment.kubernetes.io/'
export const revisionAnnotation = `${prefix}revision`
const historyAnnotation = `${prefix}revision-history`
const desiredAnnotation = `${prefix}desired-replicas`
const maxAnnotation = `${prefix}max-replicas`
const notCopied = new Set([
  revisionAnnotation,
  historyAnnotation,
  desiredAnnotation,
  maxAnnotation,
  'kubectl.kubernetes.io/last-applied-configuration',
  'deprecated.deployment.rollback.to',
])

type Annotations = Record<string, string>

export const revisionOf = ({ metadata }: ReplicaSet): number => Number(metadata.annotations?.[revisionAnnotation] ?? 0)

/** What the Deployment asked for when it last scaled this ReplicaSet; undefined if it never did. */
export function noted({ metadata: { annotations = {} } }: ReplicaSet): { desired?: number, max?: number } {
  const number = (text: string | undefined) => text === undefined ? undefined : Number(text)
  return { desired: number(annotations[desiredAnnotation]), max: number(annotations[maxAnnotation]) }
}

/** The annotations that scaling leaves. */
export function sizeAnnotations(deployment: Deployment): Annotations {
  const replicas = replicasOf(deployment)
  return { [desiredAnnotation]: String(replicas), [maxAnnotation]: String(replicas + limits(deployment).surge) }
}

/** The annotations of the ReplicaSet that is (or becomes) the new one: the Deployment's own, and its revision. */
export function currentAnnotations({ metadata }: Deployment, before: Annotations, revision: number): Annotations {
  const copied = Object.entries(metadata.annotations ?? {}).filter(([name]) => !notCopied.has(name))
  const annotations = { ...before, ...Object.fromEntries(copied) }
  const old = before[revisionAnnotation]
  if (old !== undefined && Number(old) >= revision)
    return annotations
  const history = [before[historyAnnotation], old].filter(Boolean).join(',')
  return { ...annotations, [revisionAnnotation]: String(revision), ...(history && { [historyAnnotation]: history }) }
}
