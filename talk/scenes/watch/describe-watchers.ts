/** Describes the watchers in one step of a custom watch: what each selects and receives. */
import type { CommandWatcher, EventGroup } from '../../../src/kubernetes/scenes/command-watch-types.ts'
import type { Text } from '../../../src/kubernetes/scenes/text-types.ts'
import type { ObjectLabeller } from './label-objects.ts'
import type { Revision } from './list-revisions.ts'
import type { RecordedWatcher, RecordedWrite } from './record-writes.ts'
import type { Watcher, WatchInput } from './watch-input.ts'
import { groupBy } from './group-by.ts'
import { ALL_NAMESPACES } from './watch-input.ts'

/** What the steps of all commands share. */
export interface WatchStory {
  input: WatchInput
  allRevisions: readonly Revision[]
  label: ObjectLabeller
  shortLabel: ObjectLabeller
  /** The groups of the steps so far. */
  history: EventGroup[]
}

const LIFECYCLE = ['ADDED', 'MODIFIED', 'DELETED']

export function groupEvents({ label, shortLabel }: WatchStory, revisions: readonly Revision[]): EventGroup {
  const counts = groupBy(revisions, ({ type }) => type).map(group => ({ type: group[0]!.type, count: group.length }))
  const isOneObject = revisions.every(({ key }) => key === revisions[0]!.key)

  return {
    counts: isOneObject ? counts : counts.sort((a, b) => LIFECYCLE.indexOf(a.type) - LIFECYCLE.indexOf(b.type)),
    firstRevision: revisions[0]!.number,
    lastRevision: revisions.at(-1)!.number,
    label: label(revisions),
    shortLabel: shortLabel(revisions),
  }
}

/** Names the resource and the namespace where they tell the watchers apart. */
function listSelectors(watcher: Watcher, watchers: readonly Watcher[], isNamespaced: boolean): Text[] {
  const { resource, namespace, labelSelector, fieldSelector } = watcher
  const selectors = [labelSelector, fieldSelector].filter(Boolean)

  if (watchers.some(other => other.namespace !== 'default') && isNamespaced)
    return [`${resource} ${namespace === ALL_NAMESPACES ? '-A' : `-n ${namespace}`}`, ...selectors]
  if (selectors.length === 0) return [{ key: 'all', params: { resource } }]
  return watchers.some(other => other.resource !== resource) ? [resource, ...selectors] : selectors
}

export function listIdleWatchers({ input }: WatchStory, write: RecordedWrite): CommandWatcher[] {
  return input.watchers.map((watcher, index) => ({
    name: watcher.name,
    selectors: listSelectors(watcher, input.watchers, write.watchers[index]!.isNamespaced),
    missReason: write.watchers[index]!.offlineSince === undefined ? undefined : 'offline',
  }))
}

/** What a watcher received of these revisions, with the types that it saw. */
export function getEvents(
  story: WatchStory,
  { events }: RecordedWatcher,
  revisions: readonly Revision[],
): CommandWatcher['events'] {
  const matching = revisions.filter(({ number }) => events.has(number))
  if (matching.length === 0) return undefined

  const received = matching.map(revision => ({ ...revision, type: events.get(revision.number)! }))
  const isConverted = matching.every(({ type }, index) => type !== received[index]!.type)
  return { ...groupEvents(story, received), isConverted }
}

function getMissReason(
  { namespace }: Watcher,
  { kind }: RecordedWatcher,
  revisions: readonly Revision[],
): CommandWatcher['missReason'] {
  const objects = revisions.map(({ object }) => object).filter(object => object.kind === kind)
  if (objects.length === 0) return undefined

  const isInScope = objects.some(({ metadata }) => (metadata.namespace ?? namespace) === namespace)
  return isInScope || namespace === ALL_NAMESPACES ? 'no-match' : 'other-namespace'
}

export function deliverRevisions(
  story: WatchStory,
  write: RecordedWrite,
  revisions: readonly Revision[],
): CommandWatcher[] {
  return listIdleWatchers(story, write).map((watcher, index) => {
    const recorded = write.watchers[index]!
    const { offlineSince = Infinity } = recorded
    const liveRevisions = revisions.filter(({ number }) => number <= offlineSince)

    const events = getEvents(story, recorded, liveRevisions)
    const missReason = watcher.missReason ?? getMissReason(story.input.watchers[index]!, recorded, revisions)
    return { ...watcher, events, missReason: events ? undefined : missReason }
  })
}
