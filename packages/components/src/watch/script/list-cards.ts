/** The cards in etcd's column, for a watch on the API server. */
import type { Revision, ShownOutcome, WriteRequest } from '#live/records'
import type { WatchCard } from '#scenes/frames'
import type { WatchInput } from '../input/watch-input.ts'
import type { WatchStep } from './list-steps.ts'
import type { StepContext } from './print-objects.ts'
import type { StoryCard } from './watch-story.ts'
import { describeCard } from './describe-card.ts'
import { describeWriter } from './describe-revisions.ts'
import { addTriggers } from './find-trigger.ts'
import { PRIORITY } from './fold-items.ts'
import { groupBy } from './group-by.ts'
import { findSendingWatcher } from './identify-clients.ts'
import { findRevisionStep } from './list-steps.ts'
import { createPhrase } from './phrases.ts'
import { API_SERVER } from './recorded-write.ts'
import { BEFORE, createPanelPhrase } from './watch-story.ts'

/** In characters. More or longer names are counted. */
const MAX_NAMES_LENGTH = 12
const MAX_DETAILS = 2
const RE_DIRECTORY = /(?<=\s)\/\S+\/(?=\S)/g
const RE_CAUSE =
  /exceeded quota|disruption budget|already exists|not found|has been modified|already has a value|immutable|violates PodSecurity|may not change|connection to the server was refused|cannot \w+(?= resource)/

function findWriter({ watchers }: WatchInput, request: WriteRequest): WatchCard['writer'] {
  if (request.client === 'etcd') return undefined

  const sender = findSendingWatcher(request, watchers)
  const names = [...new Set(watchers.map(({ name }) => name))]
  return { ...describeWriter(request), panel: sender === undefined ? undefined : names.indexOf(sender) }
}

/** `pod A`, `pod A, B` or `5 pods`. */
function describeObjects({ printer }: StepContext, revisions: readonly Revision[]): string {
  const [first, ...others] = revisions.map(({ object }) => object)
  const names = others.map(printer.getShortName)
  const isListed =
    !names.includes(undefined) &&
    !names.includes(printer.getShortName(first!)) &&
    names.join(', ').length <= MAX_NAMES_LENGTH

  return isListed ? [printer.getSubject(first!), ...names].join(', ') : `${revisions.length} ${revisions[0]!.resource}`
}

/** `revisions` have the same request. */
function createRevisionCard(
  context: StepContext,
  revisions: readonly Revision[],
  step: number,
  priority: number,
): StoryCard {
  const changes = revisions.map(revision => describeCard(context, revision))
  const details = groupBy(changes, change => JSON.stringify(change)).map(([change]) => change!)

  return {
    kind: 'revision',
    step,
    priority,
    revisions: revisions.map(({ number }) => number),
    subject: describeObjects(context, revisions),
    details:
      details.length > MAX_DETAILS
        ? [details[0]!, createPanelPhrase('folded', { count: details.length - 1 })]
        : details,
    writer: findWriter(context.input, revisions[0]!.request),
  }
}

function describeNoRevision({ input, write }: StepContext, noRevision: ShownOutcome) {
  const { isFailure, request, status, message = '' } = noRevision
  const cause = RE_CAUSE.exec(message)?.[0] ?? message
  const sender = { client: 'kubectl', user: write.record.shown.user, verb: '', resource: '' }

  return {
    kind: isFailure ? 'failure' : 'command',
    subject: status ?? request?.split(' ')[1] ?? 'kubectl',
    details: [cause || createPhrase(isFailure ? 'cards.failed' : 'cards.unchanged')],
    writer: request ? findWriter(input, sender) : undefined,
  } as const
}

/** The command line shows a `sleep` or a read, and the API server itself whether it runs. */
function createCommandCard({ context, topic }: WatchStep, step: number): StoryCard[] {
  const { action, noRevision } = context.write
  const card = { step, priority: PRIORITY.essential, revisions: [] }
  if (topic === 'no-revision' && (noRevision!.isFailure || noRevision!.request))
    return [{ ...card, ...describeNoRevision(context, noRevision!) }]
  if (topic !== 'action' || ['sleep', 'other'].includes(action!.verb) || action!.target === API_SERVER) return []

  const subject = `$ ${`${action!.verb} ${action!.target}`.replace(RE_DIRECTORY, '')}`
  return [{ ...card, kind: 'command', subject, details: [] }]
}

/** Each command's own revision stays longest, then what has led to the last step and what makes objects come or go. */
export function listCards(steps: readonly WatchStep[]): StoryCard[] {
  const { context: first } = steps[0]!
  const { context: last, main } = steps.at(-1)!
  const isLifecycle = ({ number }: Revision) =>
    last.write.watchers.some(({ events }) => ['ADDED', 'DELETED'].includes(events.get(number) ?? ''))
  const { revisions: all } = last.write
  const causes = addTriggers([...main, ...all.filter(item => item.type === 'DELETED' && isLifecycle(item))], all)

  function getPriority({ context }: WatchStep, revisions: readonly Revision[]): number {
    const own = context.write.revisions.find(({ request }) => request.client === 'kubectl')
    if (own && revisions.includes(own)) return PRIORITY.essential

    return revisions.some(item => causes.has(item) || isLifecycle(item)) ? PRIORITY.outcome : PRIORITY.change
  }

  const earlier = first.write.earlierRevisions ?? []
  const cards = [
    ...earlier.map(revision => createRevisionCard(first, [revision], BEFORE, PRIORITY.context)),
    ...steps.flatMap((step, index) => [
      ...createCommandCard(step, index),
      ...step.groups.map(group => createRevisionCard(step.context, group, index, getPriority(step, group))),
    ]),
  ]

  // The last caption can be about a revision that no step has shown.
  const [recalled] = main.filter(({ number }) => !cards.some(({ revisions }) => revisions.includes(number)))
  if (!recalled) return cards

  const step = findRevisionStep(steps, recalled.number)
  const next = cards.findIndex(card => card.step > step || card.revisions[0]! > recalled.number)
  const card = createRevisionCard(steps[step]!.context, [recalled], step, PRIORITY.change)
  return cards.toSpliced(next < 0 ? cards.length : next, 0, card)
}
