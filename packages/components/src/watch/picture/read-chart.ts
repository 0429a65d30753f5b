/** What the talk's watch chart draws in one step. */
import type { Localized } from '#scenes/draw'
import type { WatchChart, Writer } from '#scenes/frames'
import type { LocalizedFrame } from '#scenes/shapes'

export type CloseUp = NonNullable<Localized<WatchChart>['closeUp']>

/** The event on a token. */
export interface TokenEvent {
  type: string
  revision: number
  /** The pod's letter. */
  pod: string
}

/** A card in etcd. One without a pod stands for another object's revision. */
export interface StoredRevision {
  number: number
  pod?: string
  node?: string
}

export interface Watcher {
  /** In the frame's messages, and in the IDs of its parts. */
  id: string
  name: string
  /** It gives the colour and the symbol. */
  program: Writer
  selector?: string
  /** A kubelet's node. Its stream has a gate, which only that node's pods open. */
  node?: string
  event?: TokenEvent
  /** Its selector gave the event another type than it has in the cache. */
  isConverted?: boolean
  /** The label of the request that it sends in this step. */
  request?: string
}

export interface WatchStep extends Pick<WatchChart, 'fanOut'> {
  stored: readonly StoredRevision[]
  /** `idle` if the step's write hasn't reached the watch cache. */
  cacheState: 'empty' | 'idle' | 'current'
  closeUp?: CloseUp
  watchers: readonly Watcher[]
}

function getCacheState({ cache, revisions }: Localized<WatchChart>): WatchStep['cacheState'] {
  if (cache.length === 0) return 'empty'
  return cache.at(-1)!.revision === revisions.at(-1)?.number ? 'current' : 'idle'
}

export function readWatchStep({ chart, messages = [] }: LocalizedFrame): WatchStep | undefined {
  if (chart?.type !== 'watch') return undefined

  const { pod, revisions, cache, watchers, fanOut, closeUp } = chart
  return {
    fanOut,
    closeUp,
    stored: revisions.map(({ number, node }, index) =>
      node && index === revisions.length - 1 ? { number, node, pod } : { number },
    ),
    cacheState: getCacheState(chart),
    watchers: watchers.map(({ id, program, selector, event }) => ({
      id,
      name: program === 'kubelet' ? `${program} ${id}` : program,
      program,
      selector: program === 'kubelet' && event ? selector : undefined,
      node: program === 'kubelet' ? id : undefined,
      event: event && { ...event, pod },
      isConverted: event && event.type !== cache.at(-1)?.type,
      request: messages.find(({ from }) => from === id)?.word,
    })),
  }
}
