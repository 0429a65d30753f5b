/** The last caption, which compares the watched objects before and after, and says what hasn't changed. */
import type { Phrase } from '#scenes/frames'
import type { Finding } from './explain-lifecycle.ts'
import type { ObjectHistory } from './list-histories.ts'
import type { Revision } from './list-revisions.ts'
import type { StepContext } from './print-objects.ts'
import type { RecordedWrite } from './record-writes.ts'
import { resourceTypes } from '#cluster/apiserver'
import { describeConstancy } from './compare-object.ts'
import { explainAlike, explainChanges } from './explain-changes.ts'
import { createOutcome } from './explain-state.ts'
import { groupBy } from './group-by.ts'
import { listHistories, listLastWrites } from './list-histories.ts'
import { formatKind } from './name-objects.ts'
import { joinSentences, selectFitting } from './sentences.ts'
import { explainWatchers } from './watch-captions.ts'

export interface Outcome {
  phrase: Phrase
  /** The one whose row the caption is about. */
  revision?: Revision
}

const MAX_SENTENCES = 3
/** The findings that say most come first. */
const RANKS = [
  /\.(?:unschedulable|rejected|replica-failure)$/,
  /\.restarts$/,
  /\.(?:counted|surplus|rollout|same-name)$/,
  /^reasons\./,
  /./,
]
/** A caption calls these commands by their verb. */
const RE_COMMAND_VERB = /(?<= )(?:patch|label|annotate|cordon|taint)(?= )/

const getRank = ({ phrase }: Finding) => RANKS.findIndex(pattern => pattern.test(phrase.key))

/** Within a rank, the latest comes first. */
function compareFindings(a: Finding, b: Finding): number {
  return getRank(a) - getRank(b) || b.revision.number - a.revision.number
}

function changesKind(writes: readonly RecordedWrite[], kind: string): boolean {
  return writes.some(({ revisions }) => revisions.some(({ object }) => object.kind === kind))
}

/** A custom kind's name may come from a file, so it has the author's plural. */
function nameKind({ input, write }: StepContext, kind: string): string {
  const { resource } = input.watchers[write.watchers.findIndex(watcher => watcher.kind === kind)]!
  return resourceTypes.some(type => type.kind === kind) ? formatKind({ kind }) : resource
}

/** "The patch changed no pod", if the command before the last left alone the objects that the last one changes. */
function explainPreviousCommand(context: StepContext, histories: readonly ObjectHistory[]): Phrase[] {
  const { recording } = context.printer
  const writes = listLastWrites(recording.slice(0, -listLastWrites(recording).length))
  const kind = histories.find(({ before }) => before)?.after.kind
  const previous = writes[0]
  if (!kind || !previous || previous.action || previous.noRevision || changesKind(writes, kind)) return []

  const [verb] = RE_COMMAND_VERB.exec(previous.command) ?? []
  const isDistinct = verb && !listLastWrites(recording)[0]!.command.includes(` ${verb} `)
  return [createOutcome('untouched', { kind: nameKind(context, kind), verb: isDistinct ? verb : 'previous' })]
}

/** The watched kinds that no command has changed, and then those that only the last one has left alone. */
function explainIdleKinds(context: StepContext, hasContrast: boolean): Phrase[] {
  const { recording } = context.printer
  const kinds = [...new Set(context.write.watchers.map(({ kind }) => kind))]
  const idle = kinds.filter(kind => !changesKind(recording, kind))
  const resting = kinds.filter(kind => !idle.includes(kind) && !changesKind(listLastWrites(recording), kind))

  return [
    ...idle.map(kind => createOutcome('unchanged', { kind: nameKind(context, kind) })),
    ...(hasContrast ? [] : resting).map(kind =>
      createOutcome('untouched', { kind: nameKind(context, kind), verb: 'last' }),
    ),
  ]
}

/** A command's only revision is told by its events, unless it is just MODIFIED for all. */
function explainSoleRevision(context: StepContext, revisions: readonly Revision[]): Outcome | undefined {
  const phrases = revisions.length === 1 ? explainWatchers(context, revisions, false) : []
  if (phrases.every(({ key }) => key === 'reasons.modified')) return undefined

  const idle = explainIdleKinds(context, true)
  return { phrase: joinSentences(selectFitting([...phrases, ...idle])), revision: revisions[0] }
}

/** `context` is that of the last command. Returns undefined if the caption of its last step says it best. */
export function explainOutcome(context: StepContext): Outcome | undefined {
  const { input, write, printer } = context
  const writes = listLastWrites(printer.recording)
  const revisions = writes.flatMap(({ revisions }) => revisions)
  const isIdleAction = revisions.length === 0 && write.action?.verb !== 'sleep'
  if (input.hasCaptions || input.continues || isIdleAction) return undefined

  const sole = writes.length === 1 ? explainSoleRevision(context, revisions) : undefined
  if (sole) return sole

  // An Event only reports what another revision did.
  const histories = listHistories(printer).filter(({ after }) => after.kind !== 'Event')
  const [main = [], ...others] = groupBy(histories, ({ after }) => after.kind)
    .map(group => explainChanges(context, group).sort(compareFindings))
    .filter(({ length }) => length > 0)
    .sort((a, b) => compareFindings(a[0]!, b[0]!))
  if (main.length === 0 && write.watchers.some(({ kind }) => changesKind(writes, kind))) return undefined

  // Of the other kinds, pods say most, and then what came first.
  const getOrder = ({ revision, start }: Finding) => (revision.object.kind === 'Pod' ? 0 : start)
  const otherFindings = others.map(findings => findings[0]!).sort((a, b) => getOrder(a) - getOrder(b))

  const siblings = histories.filter(({ after }) => after.kind === main[0]?.revision.object.kind)
  const previous = explainPreviousCommand(context, siblings)
  const sentences = selectFitting([
    ...main.map(({ phrase }) => phrase),
    ...previous,
    ...explainIdleKinds(context, previous.length > 0),
    ...otherFindings.map(({ phrase }) => phrase),
    ...explainAlike(printer, siblings, describeConstancy).map(({ phrase }) => phrase),
  ]).slice(0, MAX_SENTENCES)

  // Changes are told in their order, unless one has a rank of its own. The first gets the highlight.
  const findings = [...main, ...otherFindings]
    .filter(({ phrase }) => sentences.includes(phrase))
    .sort((a, b) => getRank(a) - getRank(b) || a.start - b.start)
  const inOrder = new Set([...previous, ...findings.map(({ phrase }) => phrase), ...sentences])
  return {
    phrase: joinSentences([...inOrder].filter(phrase => sentences.includes(phrase))),
    revision: findings[0]?.revision,
  }
}
