/** The caption of a command's last step, which the PDF prints: the narrator's summary, and what only a watch shows. */
import type { Statement } from '#live/narrate'
import type { Revision } from '#live/records'
import type { StepContext } from './print-objects.ts'
import type { RecordedWrite } from './recorded-write.ts'
import { resourceTypes } from '#cluster/apiserver'
import { MASK } from '#cluster/privacy'
import { narrate } from '#live/narrate'
import { isDirect } from './classify-command.ts'
import { isResize, startsTerminating } from './classify-revision.ts'
import { countReplicas } from './count-replicas.ts'
import { createOutcome, explainEndpoints, listLatest } from './explain-state.ts'
import { explainWrite } from './explain-write.ts'
import { groupBy } from './group-by.ts'
import { formatKind, listVersions } from './name-objects.ts'
import { isConverted } from './rank-revisions.ts'
import { nameObjects, toStatement } from './sentences.ts'
import { explainDelivery } from './watch-captions.ts'

interface Outcome {
  statements: Statement[]
  /** The row that it is about, if that isn't the step's own. */
  revision?: Revision
}

/** What the step would say by itself, and about which revisions. */
interface LastStep {
  statements: readonly Statement[]
  main: readonly Revision[]
}

const REPLICA_SET_CONTROLLER = 'replicaset-controller'
/** The kinds that the narrator follows. */
const RE_NARRATED_KIND = /^(?:Pod|Node|Deployment|(?:Replica|Stateful|Daemon)Set|(?:Cron)?Job|HorizontalPodAutoscaler)$/
/** What a step says about a selector or an obstacle matters more than a summary. */
const RE_KEPT_KEY = /\.(?:left|entered|converted|unschedulable|rejected|replica-failure)$/
/** A caption calls these commands by their verb. */
const RE_COMMAND_VERB = /(?<= )(?:patch|label|annotate|cordon|taint)(?= )/

const changesKind = ({ revisions }: RecordedWrite, kind: string) => revisions.some(({ object }) => object.kind === kind)

/** A custom kind's name may come from a file, so it has the author's plural. */
function nameKind({ input, write }: StepContext, kind: string): string {
  const { resource } = input.watchers[write.watchers.findIndex(watcher => watcher.kind === kind)]!
  return resourceTypes.some(type => type.kind === kind) ? formatKind({ kind }) : resource
}

/** "The patch changed no pod", if this command changes a kind that the write before it left alone. */
function explainContrast(context: StepContext): Statement[] {
  const { write, printer } = context
  const previous = printer.recording[printer.recording.indexOf(write) - 1]
  const [verb] = RE_COMMAND_VERB.exec(previous?.command ?? '') ?? []
  if (!previous || !verb || previous.noRevision || write.command.includes(` ${verb} `)) return []

  const watcher = write.watchers.find(({ kind }) => changesKind(write, kind) && !changesKind(previous, kind))
  return watcher ? [toStatement(0, createOutcome('untouched', { kind: nameKind(context, watcher.kind), verb }))] : []
}

/** The watched kinds that no command so far has changed, or that this write leaves alone. */
function explainIdleKinds(context: StepContext): Statement[] {
  const { write, printer } = context
  const earlier = printer.recording.slice(0, printer.recording.indexOf(write))
  const kinds = [...new Set(write.watchers.map(({ kind }) => kind))].filter(kind => !changesKind(write, kind))

  return kinds.flatMap(kind => {
    const params = { kind: nameKind(context, kind), verb: 'other' }
    if (!earlier.some(other => changesKind(other, kind))) return toStatement(1, createOutcome('unchanged', params))
    return write.action ? [] : toStatement(2, createOutcome('untouched', params))
  })
}

/** Gives the count in the ReplicaSet controller's panel as the reason, if it accounts for all of that controller's pods. */
function explainCount({ input, write, printer }: StepContext): Outcome | undefined {
  const writes = write.revisions.filter(
    revision =>
      revision.object.kind === 'Pod' &&
      revision.request.by === REPLICA_SET_CONTROLLER &&
      (revision.type === 'ADDED' || startsTerminating(revision)),
  )
  const [first] = writes
  const count = first && countReplicas(input, printer.recording, first.number - 1)
  const isCreation = first?.type === 'ADDED'
  if (!count || count.desired !== count.current + (isCreation ? writes.length : -writes.length)) return undefined

  const objects = nameObjects(printer, listLatest(writes), { isBare: true })
  const row = write.revisions
    .filter(({ number }) => number < first.number)
    .findLast(revision => revision.object.kind === 'Pod' || isResize(revision) || isDirect(revision))
  // A controller that was stopped has its count from a list.
  const isMissed = row?.object.kind === 'Pod' && !write.watchers.some(({ events }) => events.has(row.number))

  return {
    statements: [toStatement(0, createOutcome(isCreation ? 'counted' : 'surplus', { ...count, objects }))],
    revision: row && !isMissed ? row : first,
  }
}

/** Compares each watched EndpointSlice before the command and after it. */
function explainEndpointChanges({ write, printer }: StepContext): Statement[] {
  const received = write.revisions.filter(({ number }) => write.watchers.some(({ events }) => events.has(number)))

  return groupBy(received, ({ key }) => key).flatMap(revisions => {
    const { type, object } = revisions.at(-1)!
    const phrase = type === 'DELETED' ? undefined : explainEndpoints(printer, revisions[0]!.previous, object)
    return phrase ? toStatement(0, phrase) : []
  })
}

/** In a watch, who has written a pod matters more than where it runs, and the command is in the picture anyway. */
function rankStatement(statement: Statement): Statement {
  const { key, params } = statement
  if (key.startsWith('placed')) return { ...statement, priority: Math.max(statement.priority, 1) }
  // No card has room for its bounds and its target.
  if (key === 'create-autoscaler') return { ...statement, priority: 0 }
  if (params.actor && params.pods) return { ...statement, priority: 1 }

  return params.actor === 'kubectl' ? { ...statement, priority: 2 } : statement
}

/** Leaves out what it says about pods that the picture doesn't name. */
function narrateCommand({ write, printer }: StepContext): Statement[] {
  const { record, revisions, watchers } = write
  if (!revisions.some(revision => !isDirect(revision) && RE_NARRATED_KIND.test(revision.object.kind))) return []

  const pods = watchers.some(({ kind }) => kind === 'Pod') ? listVersions(printer.recording) : []
  const labels = new Map(pods.map(pod => [pod.metadata.uid, printer.getShortName(pod)]))
  const statements = narrate({
    record,
    before: record.states[0],
    after: record.states.at(-1)!,
    getLabel: uid => labels.get(uid) ?? MASK,
    isPublic: printer.isPublicWord,
  })
  return statements.filter(statement => !JSON.stringify(statement).includes(MASK)).map(rankStatement)
}

/** The command's own revision, if it takes an object into a selector or out of it. */
function explainConversion(context: StepContext): Outcome | undefined {
  const { write } = context
  const revision = write.revisions.findLast(item => isDirect(item) && isConverted(item, write))
  return revision && { statements: explainDelivery(context, [revision]), revision }
}

function summarizeWrite(context: StepContext, { statements: own, main }: LastStep): Outcome {
  const count = explainCount(context)
  const isOutdated = ({ key, number }: Revision) =>
    context.write.revisions.some(later => later.key === key && later.number > number)
  if (!count && !main.some(isOutdated) && own.some(({ key }) => RE_KEPT_KEY.test(key))) return { statements: [...own] }

  const told = narrateCommand(context).filter(({ params }) => !count || params.actor !== REPLICA_SET_CONTROLLER)
  const acts = told.filter(({ params }) => params.actor === 'kubectl')
  const effects = [
    ...(count?.statements ?? []),
    ...told.filter(statement => !acts.includes(statement)),
    ...explainEndpointChanges(context),
  ]

  const conversion = explainConversion(context)
  if (conversion) return { ...conversion, statements: [...conversion.statements, ...effects] }
  if (effects.length === 0) return { statements: [...acts, ...own] }

  const direct = context.write.revisions.filter(isDirect)
  const cause = told.length === 0 && direct.length > 0 ? [toStatement(2, explainWrite(context, direct))] : acts
  return { statements: [...cause, ...effects], revision: count?.revision }
}

/** No revision shows a load, so its own step has to name it. */
export function explainLoad({ write: { record }, printer }: StepContext): Statement[] {
  if (!record.facts.some(({ type }) => type === 'load-set')) return []

  const states = { before: record.states[0], after: record.states.at(-1)! }
  const statements = narrate({ record, ...states, getLabel: () => MASK, isPublic: printer.isPublicWord })
  return statements.filter(({ key }) => key.startsWith('load'))
}

export function explainOutcome(context: StepContext, step: LastStep): Outcome {
  const { statements, revision } = summarizeWrite(context, step)
  return { statements: [...explainContrast(context), ...statements, ...explainIdleKinds(context)], revision }
}
