import type { Unstructured } from '#cluster/apiserver'

/** `target` is `RESOURCE/NAME[/SUBRESOURCE]`. */
export function createEvent(second: number, verb: string, target: string, fields: Unstructured = {}): Unstructured {
  const [resource, name, subresource] = target.split('/')
  return {
    auditID: `id-${second}`,
    stage: 'ResponseComplete',
    stageTimestamp: new Date(Date.UTC(2026, 11, 22, 3, 0, second)).toISOString(),
    verb,
    user: { username: 'ada' },
    objectRef: { resource, name, subresource, ...(resource !== 'nodes' && { namespace: 'default' }) },
    responseStatus: { code: 200 },
    ...fields,
  }
}
