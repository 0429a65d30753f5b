/**
 * The templates that a DaemonSet or StatefulSet has had, kept as objects.
 * Models constructHistory of pkg/controller/daemon/update.go
 */
import type { ControllerRevision, DaemonSet, StatefulSet } from '../../objects.ts'
import type { Sync } from '../controller.ts'
import { creating, deleting, send, sendAll, updating } from '../controller.ts'
import { templateHash } from '../deployment/template-hash.ts'
import { claim, controllerReference } from '../owners.ts'

export const revisionLabel = 'controller-revision-hash'

/**
 * The hash of the template that is wanted now;
 * its revision is made if there is none, and becomes the newest if it is an old one.
 */
export function* currentRevision(set: DaemonSet | StatefulSet): Sync<string> {
  const { kind, metadata: { name, namespace }, spec: { template, revisionHistoryLimit = 10 } } = set
  const hash = templateHash(template)
  // Those of a set that was deleted without its pods are taken in again.
  const revisions = (yield* claim<ControllerRevision>('controllerrevisions', `${kind!.toLowerCase()}s`, set)).sort(
    (a, b) => a.revision - b.revision,
  )
  const newest = (revisions.at(-1)?.revision ?? 0)
  const known = revisions.find(({ metadata }) => metadata.labels?.[revisionLabel] === hash)
  if (known) {
    if (known.revision < newest)
      yield* send(updating('controllerrevisions', { ...known, revision: newest + 1 } as ControllerRevision))
    return hash
  }
  yield* send(creating('controllerrevisions', {
    apiVersion: 'apps/v1',
    kind: 'ControllerRevision',
    metadata: {
      name: `${name}-${hash}`,
      namespace,
      labels: { ...template.metadata?.labels, [revisionLabel]: hash },
      ownerReferences: [controllerReference(set)],
    },
    data: { spec: { template: { ...template, $patch: 'replace' } } },
    revision: newest + 1,
  } as ControllerRevision))
  yield* sendAll(
    revisions
      .slice(0, Math.max(0, revisions.length - revisionHistoryLimit))
      .map(each => deleting('controllerrevisions', each)),
  )
  return hash
}
