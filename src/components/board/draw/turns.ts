import type { Message } from '../../../scenes/board.ts'
import type { Writer } from '../../../scenes/writers.ts'
import type { Frame } from './drawing.ts'
import type { Said } from './said.ts'
import type { Hue } from './shapes.ts'
import { writers } from '../../../scenes/writers.ts'

/** A message with the turn in which it travels, counted from 1. */
export type Sent = Omit<Said<Message>, 'word'> & { turn: number, word?: string }

/**
 * Cause before effect: each message in its turn, after the one before it unless the frame says that they go together.
 */
export function inTurns(messages: Frame['messages'] = []): Sent[] {
  let turn = 0
  return messages.map(message => ({ ...message, turn: turn = message.turn ?? turn + 1 }))
}

export function idsOf(ends: string | readonly string[]): readonly string[] {
  return typeof ends === 'string' ? [ends] : ends
}

/**
 * After which turn a thing takes its new look: when a message has reached it, or just before the first one that it
 * sends itself. A card that is written on several times shows the last word.
 */
export function turnOf(ids: readonly string[], sent: readonly Sent[]): number {
  const reached = sent.filter(({ to }) => idsOf(to).some(id => ids.includes(id))).map(({ turn }) => turn)
  const left = sent.filter(({ from }) => idsOf(from).some(id => ids.includes(id))).map(({ turn }) => turn - 1)
  if (ids[0]?.includes('/') && reached.length)
    return Math.max(...reached)
  return Math.min(...reached, ...left, Infinity) === Infinity ? 0 : Math.min(...reached, ...left)
}

/** Who acts in a step, in order: whoever writes or asks, and whoever is woken. The last one is who writes now. */
export function actingIn(sent: readonly Sent[]): string[] {
  return [
    ...new Set(
      sent.flatMap(({ kind, from, to }) =>
        kind === 'writes' || kind === 'asks' ? idsOf(from) : kind === 'wakes' ? idsOf(to) : []),
    ),
  ]
}

/**
 * Whose colour a message has that leaves from here:
 * one who works, a node's kubelet or kube-proxy, the API server for all that is in it.
 */
export function hueFrom(id: string): Hue {
  if (id in writers)
    return id as Writer
  if (/^etcd\b/.test(id))
    return 'etcd'
  if (id === 'api' || /^(?:watch\/|[A-Z])/.test(id))
    return 'kube-apiserver'
  if (id.endsWith('/kube-proxy'))
    return 'kube-proxy'
  if (id.endsWith('/containerd'))
    return 'container-runtime'
  // What somebody holds, the cloud and the registry are no parts of Kubernetes.
  return id.includes('/') || id === 'cloud' || id === 'registry' ? 'ink' : 'kubelet'
}
