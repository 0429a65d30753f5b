/** The last caption, which compares the first state of the watched objects with the last, and says what hasn't changed. */
import type { Phrase } from '#scenes/frames'
import type { Finding } from './explain-lifecycle.ts'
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
import { joinSentences, nameWatchers, selectFitting } from './sentences.ts'
import { explainWatchers } from './watch-captions.ts'

interface Outcome {
  phrase: Phrase
  /** Those whose rows it is about. The first gets the highlight. */
  revisions: Revision[]
}

const MAX_SENTENCES = 3
/** The findings that say most come first. */
const RANKS = [
  /\.(?:unschedulable|rejected|replica-failure)$/,
  /\.restarts$/,
  /\.(?:counted|surplus|rollout|same-name)$/,
  /^conversion$/,
  /./,
]
/** A caption calls these commands by their verb. */
const RE_COMMAND_VERB = /(?<= )(?:patch|label|annotate|cordon|taint)(?= )/

const getRank = ({ phrase, isConversion }: Finding) =>
  RANKS.findIndex(pattern => pattern.test(isConversion ? 'conversion' : phrase.key))

function changesKind(writes: readonly RecordedWrite[], kind: string): boolean {
  return writes.some(({ revisions }) => revisions.some(({ object }) => object.kind === kind))
}

/** A custom kind's name may come from a file, so it has the author's plural. */
function nameKind({ input, write }: StepContext, kind: string): string {
  const { resource } = input.watchers[write.watchers.findIndex(watcher => watcher.kind === kind)]!
  return resourceTypes.some(type => type.kind === kind) ? formatKind({ kind }) : resource
}

/** "The patch changed no pod", if the command before the last left alone the objects that the last one changes. */
function explainPreviousCommand(context: StepContext, kind: string | undefined): Phrase[] {
  const { recording } = context.printer
  const writes = listLastWrites(recording.slice(0, -listLastWrites(recording).length))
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
  const resting = kinds.filter(
    kind => !hasContrast && !idle.includes(kind) && !changesKind(listLastWrites(recording), kind),
  )

  return [
    ...idle.map(kind => createOutcome('unchanged', { kind: nameKind(context, kind) })),
    ...resting.map(kind => createOutcome('untouched', { kind: nameKind(context, kind), verb: 'last' })),
  ]
}

/** Names the watchers that got the events of some commands only when they resumed. */
function explainCatchUp({ input, printer }: StepContext): Phrase[] {
  const names = printer.recording.flatMap(({ watchers }) =>
    watchers.flatMap(({ resumes, isExpired, received }, index) =>
      resumes && !isExpired && received.after > received.before ? input.watchers[index]!.name : [],
    ),
  )
  return names.length > 0 ? [createOutcome('caught-up', nameWatchers([...new Set(names)]))] : []
}

/** A command's only revision is described by its events, unless it is just MODIFIED for all. */
function explainSoleRevision(context: StepContext, revisions: readonly Revision[]): Finding[] {
  const phrases = revisions.length === 1 ? explainWatchers(context, revisions, false) : []
  if (phrases.every(({ key }) => key === 'reasons.modified')) return []

  return phrases.map(phrase => ({ phrase, revision: revisions[0]!, start: revisions[0]!.number }))
}

/** `context` is that of the last command. Returns undefined if the caption of its last step says it best. */
export function explainOutcome(context: StepContext): Outcome | undefined {
  const { input, write, printer } = context
  const writes = listLastWrites(printer.recording)
  const revisions = writes.flatMap(({ revisions }) => revisions)
  const isIdleAction = revisions.length === 0 && write.action?.verb !== 'sleep'
  if (input.hasCaptions || input.continues || isIdleAction) return undefined

  const sole = writes.length === 1 ? explainSoleRevision(context, revisions) : []
  const isEarlier = ({ revision }: Finding) => revision.number < (revisions[0]?.number ?? 0)
  const compare = (a: Finding, b: Finding) =>
    Number(isEarlier(a)) - Number(isEarlier(b)) || getRank(a) - getRank(b) || b.revision.number - a.revision.number

  // An Event only reports what another revision did.
  const histories = listHistories(printer).filter(
    ({ after, revisions }) => after.kind !== 'Event' && !sole.some(({ revision }) => revisions.includes(revision)),
  )
  const groups = groupBy(histories, ({ group }) => group)
    .map(group => explainChanges(context, group).sort(compare))
    .filter(({ length }) => length > 0)
    .sort((a, b) => compare(a[0]!, b[0]!))
  const [main = [], ...others] = sole.length > 0 ? [sole, ...groups] : groups
  const isUntold = main.every(isEarlier) && write.watchers.some(({ kind }) => changesKind(writes, kind))
  if (isUntold) return undefined

  // Of the other kinds, pods say most, and then what came first.
  const getOrder = ({ revision, start }: Finding) => (revision.object.kind === 'Pod' ? 0 : start)
  // A rollout's result is its new ReplicaSet, and not the empty one.
  const pickFinding = (findings: Finding[]) =>
    findings.find(({ phrase }) => phrase.params?.desired !== 0) ?? findings[0]!
  const otherFindings = others.map(pickFinding).sort((a, b) => getOrder(a) - getOrder(b))

  const kind = sole.length > 0 ? undefined : main[0]?.revision.object.kind
  const siblings = histories.filter(({ after }) => after.kind === kind)
  const previous = explainPreviousCommand(context, siblings.some(({ before }) => before) ? kind : undefined)
  const sentences = selectFitting([
    ...main.slice(0, 1).map(({ phrase }) => phrase),
    ...explainCatchUp(context),
    ...main.slice(1).map(({ phrase }) => phrase),
    ...previous,
    ...explainIdleKinds(context, previous.length + sole.length > 0),
    ...otherFindings.map(({ phrase }) => phrase),
    ...explainAlike(printer, siblings, describeConstancy).map(({ phrase }) => phrase),
  ]).slice(0, MAX_SENTENCES)

  // Changes are listed in their order, unless one has a rank of its own. The last command's first gets the highlight.
  const findings = [...main, ...otherFindings]
    .filter(({ phrase }) => sentences.includes(phrase))
    .sort((a, b) => getRank(a) - getRank(b) || a.start - b.start)
  const earlier = findings.filter(isEarlier).map(({ phrase }) => phrase)
  const inOrder = new Set([...earlier, ...previous, ...findings.map(({ phrase }) => phrase), ...sentences])
  return {
    phrase: joinSentences([...inOrder].filter(phrase => sentences.includes(phrase))),
    revisions: findings.sort((a, b) => Number(isEarlier(a)) - Number(isEarlier(b))).map(({ revision }) => revision),
  }
}
