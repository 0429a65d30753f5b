/** Recovers the names that the API server generated. Below level RequestResponse, a create doesn't show them. */
import type { Unstructured } from '#cluster/apiserver'
import type { AuditWrite } from './parse-audit-log.ts'
import { getAuditWriter } from './parse-audit-log.ts'

const SUFFIX_LENGTH = 5
const MAX_PREFIX_LENGTH = 58

/** Creates FIFO queues by key. `take` runs in constant time, unlike `Array.shift` on a large array. */
export function createQueues<T>() {
  const queues = new Map<string, { items: T[]; next: number }>()
  return {
    add(key: string, item: T): void {
      const queue = queues.get(key) ?? { items: [], next: 0 }
      queue.items.push(item)
      queues.set(key, queue)
    },
    take(key: string): T | undefined {
      const queue = queues.get(key)
      return queue && queue.next < queue.items.length ? queue.items[queue.next++] : undefined
    },
  }
}

/** Separates new pods from older ones with the same prefix: the scheduler writes to a new pod first. */
function getQueueKey(
  { objectRef: { resource, namespace } }: Unstructured,
  prefix: string,
  isScheduled: boolean,
): string {
  return `${resource}/${namespace}/${prefix}/${resource === 'pods' && isScheduled}`
}

/** Gives each create with `generateName` the next new name in the log that has its prefix. */
export function resolveGeneratedNames(writes: readonly AuditWrite[]): AuditWrite[] {
  const result = [...writes]
  const unnamed = createQueues<number>()
  const seen = new Set<string>()
  for (const [index, { event }] of writes.entries()) {
    const {
      verb,
      objectRef: { resource, subresource, namespace, name },
      requestObject,
    } = event
    const prefix = requestObject?.metadata?.generateName
    if (!name && verb === 'create' && typeof prefix === 'string')
      unnamed.add(getQueueKey(event, prefix.slice(0, MAX_PREFIX_LENGTH), !requestObject.spec?.nodeName), index)
    const id = `${resource}/${namespace}/${name}`
    if (!name || seen.has(id)) continue
    seen.add(id)
    if (verb === 'create' && !subresource) continue
    const isScheduled = subresource === 'binding' || getAuditWriter(event) === 'kube-scheduler'
    const createIndex = unnamed.take(getQueueKey(event, name.slice(0, -SUFFIX_LENGTH), isScheduled))
    if (createIndex !== undefined) {
      const { time, event: create } = writes[createIndex]!
      result[createIndex] = { time, event: { ...create, objectRef: { ...create.objectRef, name } } }
    }
  }
  return result
}
