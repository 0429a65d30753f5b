/** Explains a step of a watch: what was written, and what each watcher got. It gives no cause that the trace lacks. */
import type { Statement } from '#live/narrate'
import type { Revision, ShownOutcome } from '#live/records'
import type { Phrase } from '#scenes/frames'
import type { Delivery } from './list-deliveries.ts'
import type { StepContext } from './print-objects.ts'
import type { WatchAction } from './recorded-write.ts'
import { listLatest } from './explain-state.ts'
import { explainFieldChange, explainWrite } from './explain-write.ts'
import { groupBy } from './group-by.ts'
import { listClients, listDeliveries } from './list-deliveries.ts'
import { createPhrase } from './phrases.ts'
import { API_SERVER } from './recorded-write.ts'
import { joinNames, nameObjects, nameWatchers, toStatement } from './sentences.ts'

/** The most surprising come first, because a caption may not have room for all. */
const REASONS = [
  'left',
  'entered',
  'converted',
  'offline',
  'deleted',
  'added',
  'modified',
  'received',
  'other-namespace',
  'unmatched',
]
/** These have their message with the scene's captions. */
const SCENE_REASONS = ['left', 'entered', 'deleted', 'added', 'modified', 'unmatched']
const RE_CONVERSION = /\.(?:left|entered|converted)$/

/** An event has another type than its revision when the object starts or stops matching the selector. */
function getReason(
  { events, missReason }: Delivery,
  isOneObject: boolean,
  isBrief: boolean,
): { reason: string; type: string } {
  const event = events.find(({ isConverted }) => isConverted) ?? events.at(-1)
  if (!event) return { reason: missReason === 'no-match' ? 'unmatched' : (missReason ?? ''), type: '' }

  const { type, isConverted } = event
  if (!isConverted) return { reason: isBrief || !isOneObject ? 'received' : type.toLowerCase(), type }
  if (!isOneObject) return { reason: 'converted', type }
  return { reason: type === 'ADDED' ? 'entered' : 'left', type }
}

/** One sentence for each group of clients that got the same. `isBrief` is set if they follow the write's sentence. */
function explainWatchers(context: StepContext, main: readonly Revision[], isBrief: boolean): Phrase[] {
  const clients = listClients(context)
  const objects = listLatest(main)
  const results = listDeliveries(context, main)
    .map((delivery, index) => ({ name: clients[index]!.name, ...getReason(delivery, objects.length === 1, isBrief) }))
    .filter(({ reason }) => reason)
    .sort((a, b) => REASONS.indexOf(a.reason) - REASONS.indexOf(b.reason))

  if (results.length === 0) {
    const resources = new Set(context.input.watchers.map(({ resource }) => resource))
    return [createPhrase('unwatched', { resources: joinNames([...resources]) })]
  }

  return groupBy(results, ({ reason, type }) => reason + type).map((group, index) => {
    const { type } = group[0]!
    // Beside the write, there is room to explain only one change of type.
    const reason = isBrief && index > 0 && type ? 'received' : group[0]!.reason
    const watchers = nameWatchers(group.map(({ name }) => name))
    const isNamed = isBrief || results.indexOf(group[0]!) > results.findIndex(result => result.type)
    const object = isNamed ? { key: 'same-object' } : nameObjects(context.printer, objects)

    if (SCENE_REASONS.includes(reason)) return { key: `reasons.${reason}`, params: { ...watchers, object, type } }
    return createPhrase(reason, { ...watchers, object: '', type })
  })
}

/** The parameters of the `stored` caption. */
export function explainStorage(context: StepContext, main: readonly Revision[]): NonNullable<Phrase['params']> {
  const { type, number } = main[0]!
  return { write: explainWrite(context, main), type, revision: String(number) }
}

/** For a step that only delivers a revision. If that is just MODIFIED for all, it also says what has changed. */
export function explainDelivery(context: StepContext, main: readonly Revision[]): Statement[] {
  const reasons = explainWatchers(context, main, false)
  if (reasons.some(({ key }) => key !== 'reasons.modified'))
    return reasons.map((reason, index) => toStatement(Math.min(index, 1), reason))

  const change = explainFieldChange(context.printer, main[0]!) ?? explainWrite(context, main)
  return [toStatement(0, change), ...explainWatchers(context, main, true).map(reason => toStatement(2, reason))]
}

/** For a step that writes and delivers. The write gives way to a conversion, since the chart shows it. */
export function explainStep(context: StepContext, main: readonly Revision[]): Statement[] {
  const reasons = explainWatchers(context, main, true).map((reason, index) =>
    toStatement(index === 0 && RE_CONVERSION.test(reason.key) ? 0 : 2, reason),
  )
  return [toStatement(1, explainWrite(context, main)), ...reasons]
}

export function explainAction({ verb, target }: WatchAction): Phrase {
  if (target === API_SERVER) return createPhrase(`actions.${verb}-server`)
  return createPhrase(`actions.${verb}`, verb === 'sleep' ? { seconds: Number(target) } : { target })
}

/** The picture has the error itself. */
export function explainNoRevision({ isFailure, request, status }: ShownOutcome): Phrase {
  if (!isFailure) return createPhrase(request ? 'unchanged' : 'not-sent')
  return status ? createPhrase('refused', { status, reason: status.split(' ')[1] ?? '' }) : createPhrase('failed')
}

export function explainResume(context: StepContext): Phrase {
  const clients = listClients(context).filter(({ watches }) => watches[0]!.resumes)
  const hasEvents = String(
    context.write.watchers.some(({ resumes, received }) => resumes && received.after > received.before),
  )
  const versions = [...new Set(clients.flatMap(({ watches }) => watches.map(({ offlineSince }) => offlineSince)))]

  return createPhrase('resumed', {
    ...nameWatchers(clients.map(({ name }) => name)),
    hasEvents,
    versions: versions.length,
    resourceVersion: String(versions[0]),
  })
}
