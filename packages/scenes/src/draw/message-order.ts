import type { Message } from '../frames/frame.ts'
import type { Writer } from '../frames/program-by-writer.ts'
import type { LocalizedFrame } from './drawing-pieces.ts'
import type { Localized } from './localize.ts'
import type { Hue } from './shapes.ts'
import { writers } from '../frames/program-by-writer.ts'

/** A message with its 1-based turn in the animation. */
export type TimedMessage = Omit<Localized<Message>, 'word'> & { turn: number; word?: string }

type Participants = Pick<Message, 'from' | 'to'>

/** Gives each message the turn after the previous one, unless the frame sets it. */
export function assignTurns(messages: LocalizedFrame['messages'] = []): TimedMessage[] {
  let turn = 0

  return messages.map(message => {
    turn = message.turn ?? turn + 1
    return { ...message, turn }
  })
}

export function toIdList(ids: string | readonly string[]): readonly string[] {
  return typeof ids === 'string' ? [ids] : ids
}

/** The IDs of a message's senders, then those of its receivers. */
export function listParticipants({ from, to }: Participants): string[] {
  return [...toIdList(from), ...toIdList(to)]
}

export function isSentBy(message: Participants, id: string): boolean {
  return toIdList(message.from).includes(id)
}

export function isSentTo(message: Participants, id: string): boolean {
  return toIdList(message.to).includes(id)
}

export function isSentToKubelet(message: Participants): boolean {
  return toIdList(message.to).some(id => id.endsWith('/kubelet'))
}

/**
 * The turn after which an element updates: when a message reaches it, or just before it first sends one. An object
 * written several times updates on the last write.
 */
export function getChangeTurn(ids: readonly string[], messages: readonly TimedMessage[]): number {
  const received = messages.filter(message => ids.some(id => isSentTo(message, id)))
  const arrivalTurns = received.map(message => message.turn)
  const isObject = ids[0]?.includes('/')
  if (isObject && received.length > 0) return Math.max(...arrivalTurns)

  const sent = messages.filter(message => ids.some(id => isSentBy(message, id)))
  const turns = [...arrivalTurns, ...sent.map(message => message.turn - 1)]
  return turns.length > 0 ? Math.min(...turns) : 0
}

/** Lists who writes, sends a request or is notified, in order. The last is the current writer. */
export function listActiveIds(messages: readonly TimedMessage[]): string[] {
  return [...new Set(messages.flatMap(listActiveParticipants))]
}

function listActiveParticipants({ kind, from, to }: TimedMessage): readonly string[] {
  if (kind === 'writes' || kind === 'asks') return toIdList(from)
  return kind === 'wakes' ? toIdList(to) : []
}

const RE_ETCD_ID = /^etcd\b/
const RE_WATCH_OR_OBJECT_ID = /^(?:watch\/|[A-Z])/

/** The colour of messages from this ID: its component's, or the API server's for objects and watches. */
export function getSenderHue(id: string): Hue {
  if (id in writers) return id as Writer
  if (RE_ETCD_ID.test(id)) return 'etcd'
  if (id === 'api' || RE_WATCH_OR_OBJECT_ID.test(id)) return 'kube-apiserver'
  if (id.endsWith('/kube-proxy')) return 'kube-proxy'
  if (id.endsWith('/containerd')) return 'container-runtime'

  // Users' copies, the cloud and the registry are outside Kubernetes.
  return id.includes('/') || id === 'cloud' || id === 'registry' ? 'ink' : 'kubelet'
}
