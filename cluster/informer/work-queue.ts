/**
 * A rate-limited queue of keys:
 * a key waits only once, is never worked on twice at a time, and comes again if it was added meanwhile.
 *
 * Models staging/src/k8s.io/client-go/util/workqueue (queue.go, delaying_queue.go, default_rate_limiters.go)
 */

/** Plain data. Times in ms of the virtual clock. */
export interface WorkQueue {
  /** What can be worked on now, in order. */
  ready: string[]
  /** Keys to be worked on: those in `ready`, and those that were added while somebody works on them. */
  dirty: Set<string>
  processing: Set<string>
  /** Keys that come later, and when. */
  waiting: Map<string, number>
  /** How often a key has failed in a row. */
  failures: Map<string, number>
  /** The bucket that all retries share: what was in it, and when. */
  bucket: { tokens: number, at: number }
}

/** How long a key waits after its nth failure, ms: 5 ms × 2ⁿ up to `most`. */
export interface RetryLimits { first: number, most: number }

const defaultRetries: RetryLimits = { first: 5, most: 1_000_000 }

/** Retries a second that all keys share, and how many may come at once. */
const rate = 10
const burst = 100

export function newWorkQueue(): WorkQueue {
  return {
    ready: [],
    dirty: new Set(),
    processing: new Set(),
    waiting: new Map(),
    failures: new Map(),
    bucket: { tokens: burst, at: 0 },
  }
}

export function add(queue: WorkQueue, key: string): void {
  if (queue.dirty.has(key))
    return
  queue.dirty.add(key)
  if (!queue.processing.has(key))
    queue.ready.push(key)
}

/** Adds a key at a time; the earlier of two times holds. */
export function addAt(queue: WorkQueue, key: string, at: number): void {
  queue.waiting.set(key, Math.min(at, queue.waiting.get(key) ?? Infinity))
}

/** The longer of the key's own delay and of what the shared bucket allows. */
export function addRateLimited(
  queue: WorkQueue,
  key: string,
  now: number,
  { first, most }: RetryLimits = defaultRetries,
): void {
  const failures = queue.failures.get(key) ?? 0
  queue.failures.set(key, failures + 1)
  const { bucket } = queue
  const tokens = Math.min(burst, bucket.tokens + (now - bucket.at) / 1000 * rate) - 1
  queue.bucket = { tokens, at: now }
  addAt(queue, key, now + Math.max(Math.min(first * 2 ** failures, most), tokens < 0 ? -tokens / rate * 1000 : 0))
}

/** The key went well: its next failure is its first. */
export function forget(queue: WorkQueue, key: string): void {
  queue.failures.delete(key)
}

/** The next key to work on of those that can be; undefined if there is none. `done` must follow. */
export function take(queue: WorkQueue, canStart: (key: string) => boolean = () => true): string | undefined {
  const at = queue.ready.findIndex(canStart)
  if (at < 0)
    return undefined
  const [key] = queue.ready.splice(at, 1)
  queue.dirty.delete(key!)
  queue.processing.add(key!)
  return key
}

export function done(queue: WorkQueue, key: string): void {
  queue.processing.delete(key)
  if (queue.dirty.has(key))
    queue.ready.push(key)
}

/** Adds the keys whose time has come; gives the time of the next one. */
export function addDue(queue: WorkQueue, now: number): number | undefined {
  let next: number | undefined
  for (const [key, at] of queue.waiting) {
    if (at <= now) {
      queue.waiting.delete(key)
      add(queue, key)
    }
    else {
      next = Math.min(at, next ?? Infinity)
    }
  }
  return next
}
