/** Explains a custom watch: what etcd stored, and why each watcher got its event. */
import type { CommandWatcher, ObjectEvent } from '../../src/kubernetes/scenes/chart-types.ts'
import type { Phrase, Text } from '../../src/kubernetes/scenes/text-types.ts'
import type { RecordedWrite } from './record-writes.ts'

/** Watchers whose events have the same object and reason. */
interface WatcherGroup {
  reason: string
  object: string
  names: string[]
}

/** The most surprising come first, because a caption may not have room for all. */
const REASONS = ['left', 'entered', 'deleted', 'added', 'modified', 'unmatched']

/** In characters: a caption's two lines, a reason without its names, a name, and "the object". */
const MAX_LENGTH = { caption: 140, reason: 40, name: 32, sameObject: 10 }

function shorten(name: string): string {
  const half = MAX_LENGTH.name / 2
  return name.length > MAX_LENGTH.name ? `${name.slice(0, half)}…${name.slice(1 - half)}` : name
}

const formatObject = ({ label, name }: ObjectEvent) => (label.length > MAX_LENGTH.name ? shorten(name) : label)

function formatNames(names: readonly string[]): Text {
  if (names.length === 1) return names[0]!
  return { key: 'and', params: { first: names.slice(0, -1).join(', '), last: names.at(-1)! } }
}

/** An event has another type than its revision when the object starts or stops matching the selector. */
function findReason(event: ObjectEvent | undefined, changes: readonly ObjectEvent[]): string {
  if (!event) return 'unmatched'

  const change = changes.find(({ revision }) => revision === event.revision)!
  if (event.type === change.type) return event.type.toLowerCase()
  return event.type === 'ADDED' ? 'entered' : 'left'
}

/** Returns the parameters of the `stored` caption. */
export function explainWrite({ isDirect, changes }: RecordedWrite, change: ObjectEvent): NonNullable<Phrase['params']> {
  return {
    writer: isDirect ? 'kubectl' : 'cluster',
    type: change.type,
    object: formatObject(change),
    revision: String(change.revision),
    revisions: changes.length,
    objects: new Set(changes.map(({ name }) => name)).size,
  }
}

function groupWatchers(watchers: readonly CommandWatcher[], changes: readonly ObjectEvent[]): WatcherGroup[] {
  const groups: WatcherGroup[] = []

  for (const { name, event } of watchers) {
    const reason = findReason(event, changes)
    const object = event ? formatObject(event) : ''
    const group = groups.find(other => other.reason === reason && other.object === object)
    if (group) group.names.push(shorten(name))
    else groups.push({ reason, object, names: [shorten(name)] })
  }

  return groups.sort((a, b) => REASONS.indexOf(a.reason) - REASONS.indexOf(b.reason))
}

/** Returns a group's sentence, and an estimate of its length once translated. */
function explainGroup(
  { reason, object, names }: WatcherGroup,
  previous?: WatcherGroup,
): { sentence: Phrase; length: number } {
  const count = names.length
  const namesLength = names.join(' and ').length
  const subject = namesLength > MAX_LENGTH.name ? { key: 'watchers', params: { count } } : formatNames(names)

  const isRepeated = object === previous?.object
  const objectText = isRepeated ? { key: 'same-object' } : object
  const objectLength = isRepeated ? MAX_LENGTH.sameObject : object.length

  return {
    sentence: { key: `reasons.${reason}`, params: { subject, count, object: objectText } },
    length: MAX_LENGTH.reason + objectLength + Math.min(namesLength, MAX_LENGTH.name),
  }
}

/** Returns one sentence for each group of watchers, as far as the caption has room. */
export function explainDelivery({ changes }: RecordedWrite, watchers: readonly CommandWatcher[]): Phrase {
  const groups = groupWatchers(watchers, changes)

  const sentences: Phrase[] = []
  let captionLength = 0
  for (const [index, group] of groups.entries()) {
    const { sentence, length } = explainGroup(group, groups[index - 1])
    captionLength += length
    if (captionLength > MAX_LENGTH.caption) break
    sentences.push(sentence)
  }

  return sentences.reduce((first, last) => ({ key: 'sentences', params: { first, last } }))
}
