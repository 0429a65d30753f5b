import type { Message } from '../../scenes/frame.ts'
import type { Writer } from '../../scenes/program-by-writer.ts'
import type { LocalizedFrame } from './drawing-pieces.ts'
import type { Localized } from './localize.ts'
import type { Hue } from './shapes.ts'
import { writers } from '../../scenes/program-by-writer.ts'

/** A message with its 1-based turn in the animation. */
export type TimedMessage = Omit<Localized<Message>, 'word'> & { turn: number; word?: string }

/** Gives each message the turn after the previous one, unless the frame sets it. */
export function assignTurns(messages: LocalizedFrame['messages'] = []): TimedMessage[] {
  let turn = 0
  return messages.map(message => ({ ...message, turn: (turn = message.turn ?? turn + 1) }))
}

export function toIdList(ends: string | readonly string[]): readonly string[] {
  return typeof ends === 'string' ? [ends] : ends
}

/**
 * The turn after which an element updates: when a message reaches it, or just before it first sends one. An object
 * written several times updates on the last write.
 */
export function getChangeTurn(ids: readonly string[], sent: readonly TimedMessage[]): number {
  const reached = sent.filter(({ to }) => toIdList(to).some(id => ids.includes(id))).map(({ turn }) => turn)
  const left = sent.filter(({ from }) => toIdList(from).some(id => ids.includes(id))).map(({ turn }) => turn - 1)
  if (ids[0]?.includes('/') && reached.length) return Math.max(...reached)
  const turns = [...reached, ...left]
  return turns.length ? Math.min(...turns) : 0
}

/** Lists who writes, sends a request or is notified, in order. The last is the current writer. */
export function listActiveIds(sent: readonly TimedMessage[]): string[] {
  return [
    ...new Set(
      sent.flatMap(({ kind, from, to }) =>
        kind === 'writes' || kind === 'asks' ? toIdList(from) : kind === 'wakes' ? toIdList(to) : [],
      ),
    ),
  ]
}

/** The colour of messages from this ID: its component's, or the API server's for objects and watches. */
export function getSenderHue(id: string): Hue {
  if (id in writers) return id as Writer
  if (/^etcd\b/.test(id)) return 'etcd'
  if (id === 'api' || /^(?:watch\/|[A-Z])/.test(id)) return 'kube-apiserver'
  if (id.endsWith('/kube-proxy')) return 'kube-proxy'
  if (id.endsWith('/containerd')) return 'container-runtime'
  // Users' copies, the cloud and the registry are outside Kubernetes.
  return id.includes('/') || id === 'cloud' || id === 'registry' ? 'ink' : 'kubelet'
}
