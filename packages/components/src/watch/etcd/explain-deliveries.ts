import type { Phrase } from '#scenes/frames'
import type { EtcdWatcher } from './etcd-input.ts'
import type { EtcdDelivery, EtcdStep } from './recording-types.ts'
import { nameWatchers } from '../script/sentences.ts'
import { createPhrase } from './phrases.ts'

/** The most surprising first, because a caption has room for only a few. */
const REASONS = [
  'compacted',
  'resumed',
  'replayed',
  'caught-up',
  'future',
  'canceled',
  'offline',
  'notified',
  'other-key',
  'other-prefix',
] as const

type Reason = (typeof REASONS)[number]

function findReason(step: EtcdStep, watcher: EtcdWatcher, delivery: EtcdDelivery): Reason | undefined {
  const { state, events, isMatch, request, error } = delivery
  if (error) return 'compacted'
  if (request && events.length > 0) return request.isResume ? 'resumed' : 'replayed'
  if (request) return !request.isResume && request.startRevision > step.revision ? 'future' : 'caught-up'

  if (step.changes.length === 0) return undefined
  if (state !== 'open') return isMatch ? state : undefined
  if (!isMatch) return watcher.isPrefix ? 'other-prefix' : 'other-key'
  return events.length > 0 ? 'notified' : 'future'
}

/** Says why each client gets events or not. Those with the same reason share a sentence. */
export function explainDeliveries(step: EtcdStep, watchers: readonly EtcdWatcher[]): Phrase[] {
  const explained = watchers.map((watcher, index) => {
    const delivery = step.deliveries[index]!
    const reason = findReason(step, watcher, delivery)
    const scope = watcher.key === '' ? 'all' : watcher.isPrefix ? 'prefix' : 'key'
    const from = delivery.request?.startRevision ?? (reason === 'future' ? watcher.fromRevision! : 0)
    return { name: watcher.name, reason, scope, from, message: delivery.error ?? '' }
  })

  const ranked = REASONS.flatMap(reason => explained.filter(item => item.reason === reason))
  const clients = ranked.filter(item => item === ranked.find(({ name }) => name === item.name))

  return clients.flatMap(client => {
    const { reason, scope, from, message } = client
    const group = clients.filter(other => other.reason === reason && other.from === from)
    if (group[0] !== client) return []

    const names = nameWatchers(group.map(({ name }) => name))
    return createPhrase(`reasons.${reason}`, { ...names, scope, from, message })
  })
}
