/** Each client of etcd, with the events that it receives and those that it misses. */
import type { Text } from '#scenes/frames'
import type { StoryPanel, StoryRow } from '../script/watch-story.ts'
import type { EtcdWatcher } from './etcd-input.ts'
import type { EtcdDelivery, EtcdStep } from './recording-types.ts'
import { PRIORITY } from '../script/fold-items.ts'
import { createPhrase as createWatchPhrase } from '../script/phrases.ts'
import { createNotice, createPanelPhrase, createSilence } from '../script/watch-story.ts'
import { formatValue } from './describe-action.ts'
import { createPhrase } from './phrases.ts'

/** For the actions that aren't named after their command. */
const COMMANDS: Readonly<Record<string, string>> = {
  'grant': 'lease grant',
  'keep-alive': 'lease keep-alive',
  'revoke': 'lease revoke',
  'expire': 'sleep',
}

function describeWatch({ key, isPrefix }: EtcdWatcher): Text {
  return key
    ? createPhrase('watched', { scope: createPhrase(isPrefix ? 'prefix' : 'key'), name: key })
    : createPhrase('all-keys')
}

/** A replayed event may have no card, so then the rows have their revisions. */
function listEvents(deliveries: readonly EtcdDelivery[], step: number, hasRevisions: boolean): StoryRow[] {
  const events = deliveries.flatMap(({ events, request }) =>
    events.map(event => ({ ...event, isResponse: request !== undefined })),
  )

  return events
    .sort((a, b) => a.revision - b.revision)
    .map(({ type, revision, change: { key, value }, isResponse }) => {
      const valueCell = { text: value === undefined ? '' : formatValue(value), isChanged: true }
      const cells = hasRevisions ? [valueCell, { text: String(revision), unit: '(rev)' }] : [valueCell]
      return { kind: 'event', step, priority: PRIORITY.essential, label: type, text: key, cells, revision, isResponse }
    })
}

function listRequests(deliveries: readonly EtcdDelivery[], step: number): StoryRow[] {
  const requests = deliveries.flatMap(({ request, error }) => (request ? [{ ...request, error }] : []))

  return requests
    .filter((request, index) => requests.findIndex(other => other.startRevision === request.startRevision) === index)
    .map(({ startRevision, isResume, error }) => {
      const label = error ? 'canceled' : isResume ? 'resumed' : 'opened'
      const text = createPanelPhrase(error ? 'is-compacted' : 'from', { revision: String(startRevision) })
      return createNotice(step, createPanelPhrase(label), text, { kind: error ? 'error' : 'notice', isResponse: true })
    })
}

function listStepRows(
  etcdStep: EtcdStep,
  deliveries: readonly EtcdDelivery[],
  step: number,
  hasRevisions: boolean,
): StoryRow[] {
  const { action, revision, changes } = etcdStep
  const rows = [...listRequests(deliveries, step), ...listEvents(deliveries, step, hasRevisions)]
  if (rows.length > 0 || action.type === 'watch' || deliveries.every(({ state }) => state === 'canceled')) return rows

  if (
    deliveries.some(({ state, isMatch }) => state === 'offline' && isMatch) ||
    deliveries.every(({ state }) => state !== 'open')
  ) {
    const items = deliveries.some(({ isMatch }) => isMatch) ? [String(revision)] : []
    return [createNotice(step, createPanelPhrase('offline'), '', { run: { key: 'missed', items } })]
  }

  const verb = action.type === 'failure' ? action.verb : (COMMANDS[action.type] ?? action.type)
  const command = changes.length === 1 && verb === action.type ? `${verb} ${changes[0]!.key}` : verb
  return [{ ...createSilence(step, command), priority: PRIORITY.change }]
}

export function listKeyPanels(watchers: readonly EtcdWatcher[], steps: readonly EtcdStep[]): StoryPanel[] {
  const hasRevisions = steps.some(({ action }) => action.type === 'watch')

  return Array.from(new Set(watchers.map(({ name }) => name)), name => {
    const isOwn = (_: unknown, index: number) => watchers[index]!.name === name
    const subject = watchers
      .filter(isOwn)
      .map(describeWatch)
      .reduce((first, last) => createWatchPhrase('parts', { first, last }))
    const rows = steps.flatMap((step, index) => listStepRows(step, step.deliveries.filter(isOwn), index, hasRevisions))
    const headers = ['KEY', 'VALUE', ...(hasRevisions ? ['REVISION'] : [])]

    return {
      name,
      watches: subject,
      headers: rows.some(({ kind }) => kind === 'event') ? headers : [],
      rows,
      isOffline: steps.map(({ deliveries }) => deliveries.filter(isOwn).every(({ state }) => state !== 'open')),
    }
  })
}
