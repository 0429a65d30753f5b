import type { Show, Warn } from '#scenes/input'
import type { WatchInput } from '../input/watch-input.ts'
import type { RecordedWrite } from './recorded-write.ts'
import { ALL_NAMESPACES } from '../input/watch-input.ts'
import { OFFLINE_NOTICE, SILENCE_NOTICE, STALL_NOTICES } from '../input/watch-notices.ts'
import { findSendingWatcher, findSwitchId } from './identify-clients.ts'
import { showPanels } from './show-panels.ts'

/** Says where the watched objects are, if they change and no watcher hears of it. */
function explainSilence({ watchers }: WatchInput, recording: readonly RecordedWrite[]): string | undefined {
  const clients = recording[0]!.watchers
  const objects = recording
    .flatMap(({ revisions }) => revisions.map(({ object }) => object))
    .filter(object => clients.some(({ kind }) => kind === object.kind))
  const wasOffline = recording.some(write => write.watchers.some(({ offlineSince }) => offlineSince !== undefined))
  if (objects.length === 0 || wasOffline || clients.some(({ events }) => events.size > 0)) return undefined

  const nodes = new Set(objects.flatMap(({ spec }) => spec?.nodeName ?? []))
  if (nodes.size > 0 && watchers.some(({ fieldSelector }) => fieldSelector.includes('spec.nodeName')))
    return `the pods are on ${[...nodes].join(' and ')}`

  const namespaces = new Set(objects.flatMap(({ metadata }) => metadata.namespace ?? []))
  const isElsewhere = watchers.every(({ namespace }) => namespace !== ALL_NAMESPACES && !namespaces.has(namespace))
  if (namespaces.size > 0 && isElsewhere) return `the changes are in the namespace ${[...namespaces].join(' and ')}`

  return 'no changed object matches'
}

/** Returns the index of a watcher whose component writes while that watcher is `offline`, or -1. */
function findOfflineWriter({ watchers }: WatchInput, recording: readonly RecordedWrite[]): number {
  return watchers.findIndex(({ name, offline }) => {
    const revisions = offline.flatMap(position => recording[position - 1]!.revisions)
    return (
      findSwitchId(name, watchers) && revisions.some(({ request }) => findSendingWatcher(request, watchers) === name)
    )
  })
}

function reportNotices(input: WatchInput, recording: readonly RecordedWrite[], warn: Warn): void {
  for (const stall of new Set(recording.flatMap(({ stalls }) => stalls ?? []))) {
    const index = recording.findIndex(({ stalls }) => stalls?.includes(stall))
    warn(`writes[${index}]`, STALL_NOTICES[stall])
  }

  const silence = explainSilence(input, recording)
  if (silence) warn('watchers', `${silence}, ${SILENCE_NOTICE}`)

  const offlineWriter = findOfflineWriter(input, recording)
  if (offlineWriter >= 0) warn(`watchers[${offlineWriter}].offline`, OFFLINE_NOTICE)
}

export function showWrites(input: WatchInput, recording: readonly RecordedWrite[], show: Show, warn?: Warn): void {
  for (const { path, message } of recording.flatMap(({ warnings }) => warnings ?? [])) warn?.(path, message)

  if (warn && !input.continues) reportNotices(input, recording, warn)
  showPanels(input, recording, show)
}
