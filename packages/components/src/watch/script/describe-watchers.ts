/** Describes the watchers in one step of the talk's controls: what each selects and receives. */
import type { KubernetesObject } from '#cluster/objects'
import type { CommandWatchChart, CommandWatcher, EventGroup, StepEvents } from '#scenes/frames'
import type { WatchInput } from '../input/watch-input.ts'
import type { Fold } from './fold-revisions.ts'
import type { ObjectLabeller } from './label-objects.ts'
import type { Revision } from './list-revisions.ts'
import type { RecordedWatcher, RecordedWrite } from './record-writes.ts'
import { getShortName } from '#scene'
import { getPodLetter } from '#scenes/frames'
import { groupBy } from './group-by.ts'

/** What the steps of all commands share. */
export interface WatchStory {
  input: WatchInput
  allRevisions: readonly Revision[]
  /** For the current command. */
  label: ObjectLabeller
  /** The groups of the steps so far. */
  history: Omit<CommandWatchChart['history'][number], 'isNew'>[]
}

const LIFECYCLE = ['ADDED', 'MODIFIED', 'DELETED']

function groupEvents(story: WatchStory, revisions: readonly Revision[]): EventGroup {
  const { label, shortLabel } = story.label(revisions)
  const counts = groupBy(revisions, ({ type }) => type).map(group => ({ type: group[0]!.type, count: group.length }))
  const isOneObject = revisions.every(({ key }) => key === revisions[0]!.key)

  return {
    counts: isOneObject ? counts : counts.sort((a, b) => LIFECYCLE.indexOf(a.type) - LIFECYCLE.indexOf(b.type)),
    firstRevision: revisions[0]!.number,
    lastRevision: revisions.at(-1)!.number,
    label,
    shortLabel,
  }
}

/** `isMain` selects the events that are drawn. The others are only counted. */
export function groupStepEvents(
  story: WatchStory,
  revisions: readonly Revision[],
  isMain: (revision: Revision) => boolean,
): StepEvents {
  const main = revisions.filter(isMain)
  const hasOthers = main.length > 0 && main.length < revisions.length

  return { ...groupEvents(story, revisions), main: hasOthers ? groupEvents(story, main) : undefined }
}

/** Of an object's main revisions, the last says most. */
export function isLastMain({ main }: Pick<Fold, 'main'>, { key, number }: Revision): boolean {
  return main.findLast(revision => revision.key === key)?.number === number
}

export function listIdleWatchers({ input }: WatchStory, write: RecordedWrite): CommandWatcher[] {
  return input.watchers.map(({ name }, index) => {
    const { program, selector } = write.watchers[index]!.component!
    return { name, program, selectors: [selector] }
  })
}

/** What a watcher received of these revisions, with the types that it saw. An ADDED or a DELETED is always drawn. */
function getEvents(
  story: WatchStory,
  { events }: RecordedWatcher,
  { revisions, main }: Pick<Fold, 'revisions' | 'main'>,
): CommandWatcher['events'] {
  const matching = revisions.filter(({ number }) => events.has(number))
  if (matching.length === 0) return undefined

  const isMain = (revision: Revision) => events.get(revision.number) !== 'MODIFIED' || isLastMain({ main }, revision)
  const drawn = matching.filter(isMain)
  const isConverted = drawn.length > 0 && drawn.every(({ number, type }) => type !== events.get(number))

  const received = matching.map(revision => ({ ...revision, type: events.get(revision.number)! }))
  return { ...groupStepEvents(story, received, isMain), isConverted }
}

/** The letter of the one pod that the talk's kubelet hears of, unless it is gone. */
function findPodLetter({ component, events }: RecordedWatcher, revisions: readonly Revision[]): string | undefined {
  const last = revisions.findLast(({ number }) => events.has(number))
  if (component?.program !== 'kubelet' || !last || events.get(last.number) === 'DELETED') return undefined

  const name = getShortName(last.object as KubernetesObject)
  return getPodLetter(name) === name ? undefined : getPodLetter(name)
}

export function deliverRevisions(story: WatchStory, write: RecordedWrite, { revisions, main }: Fold): CommandWatcher[] {
  return listIdleWatchers(story, write).map((watcher, index) => {
    const recorded = write.watchers[index]!
    const events = getEvents(story, recorded, { revisions, main })
    const isMiss = !events && revisions.some(({ object }) => object.kind === recorded.kind)

    return { ...watcher, events, pod: findPodLetter(recorded, revisions), missReason: isMiss ? 'no-match' : undefined }
  })
}
