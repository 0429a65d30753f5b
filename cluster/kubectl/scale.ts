/**
 * `kubectl scale`
 *
 * Models staging/src/k8s.io/kubectl/pkg/cmd/scale/scale.go
 */
import type { Call } from './call.ts'
import { ask } from './call.ts'
import { Complaint } from './complaint.ts'
import { objectsOf, pathOf, qualifiedKind } from './resources.ts'

export const scaleFlags = 'replicas= current-replicas= selector/l= all'

export async function scale(call: Call): Promise<void> {
  const { flags, print } = call
  const replicas = flags.number('replicas')
  const expected = flags.number('current-replicas')
  if (replicas === undefined)
    throw new Complaint('required flag(s) "replicas" not set')
  if (replicas < 0)
    throw new Complaint('The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0')
  for (const { resource, object: { metadata } } of await objectsOf(call)) {
    const path = pathOf(resource, metadata.namespace, metadata.name, 'scale')
    if (expected !== undefined) {
      const { spec, metadata: { resourceVersion } } = await ask(call, 'GET', path)
      if ((spec.replicas ?? 0) !== expected)
        throw new Complaint(`Expected replicas to be ${expected}, was ${spec.replicas ?? 0}`)
      await ask(call, 'PATCH', path, {
        type: 'application/merge-patch+json',
        body: { metadata: { resourceVersion }, spec: { replicas } },
      })
    }
    else {
      await ask(call, 'PATCH', path, { type: 'application/merge-patch+json', body: { spec: { replicas } } })
    }
    print(`${qualifiedKind(resource)}/${metadata.name} scaled`)
  }
}
