import type { LocalizedFrame } from './drawing-pieces.ts'
import type { TimedMessage } from './message-order.ts'
import { getChangeTurn, isSentBy, isSentTo } from './message-order.ts'

/** The turn after which an element of the cluster view updates, so that an effect never precedes its cause. */
export function getUpdateTurn(id: string, frame: LocalizedFrame, messages: readonly TimedMessage[]): number {
  // The status message follows its objects, and the desired state the last write.
  if (id === 'message') return Math.max(...frame.message!.cards.map(cardId => getChangeTurn([cardId], messages)))
  if (id === 'wanted') return getLastTurn(messages.filter(message => message.kind === 'writes'))

  // A pod under a card appears or disappears when a message reaches it.
  const ownerIds = listOwnerIds(id, frame)
  const isUnderCard = ownerIds.some(ownerId => ownerId.includes('/'))
  const received = messages.filter(message => isSentTo(message, id))
  if (isUnderCard && received.length > 0) return getLastTurn(received)

  // A pod or a node also waits for another component's write to its object, such as the scheduler's binding.
  const ownIds = [id, ...ownerIds]
  const externalWrite = messages
    .filter(message => isSentTo(message, `Pod/${id}`) || isSentTo(message, `Node/${id}`))
    .find(message => !ownIds.some(ownId => isSentBy(message, ownId)))

  return Math.max(getChangeTurn(ownIds, messages), externalWrite?.turn ?? 0)
}

function getLastTurn(messages: readonly TimedMessage[]): number {
  return Math.max(0, ...messages.map(message => message.turn))
}

/** Other IDs whose messages update an element, such as a pod's node or parent object. */
function listOwnerIds(id: string, { nodes = [], cards = [] }: LocalizedFrame): string[] {
  if (id === 'kubelets') return nodes.map(node => node.id)
  if (id === 'load-balancer' || id === 'address') return ['cloud']
  if (id === 'verdicts') return ['kube-scheduler']

  return [...nodes, ...cards].filter(({ pods = [] }) => pods.some(pod => pod.id === id)).map(owner => owner.id)
}
