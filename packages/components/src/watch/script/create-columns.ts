/** The lanes and columns of a timeline. */
import type { Unstructured } from '#cluster/apiserver'
import type { TimelineCell, TimelineColumn, TimelineLane, TimelineRequest } from '#scenes/frames'
import type { NoRevision } from '../../commands/describe-command.ts'
import type { WatchInput } from '../input/watch-input.ts'
import type { WatchAction } from './cluster-actions.ts'
import type { ClientWatch, CommandContext } from './list-deliveries.ts'
import type { Revision, WriteRequest } from './list-revisions.ts'
import type { RecordedWatcher } from './record-writes.ts'
import { parseSleepSeconds } from '#compiler/sleep'
import { ALL_NAMESPACES } from '../input/watch-input.ts'
import { API_SERVER, isStoppedBy } from './cluster-actions.ts'
import { describeCard } from './describe-card.ts'
import { describeWriter } from './describe-revisions.ts'
import { groupBy } from './group-by.ts'
import { findSendingWatcher, findSwitchId, identifyComponent } from './identify-clients.ts'
import { shortenResource } from './label-objects.ts'
import { listClients, listDeliveries, listEvents } from './list-deliveries.ts'
import { createPhrase } from './phrases.ts'

type Moment = keyof RecordedWatcher['received']

const SUBRESOURCE_VERBS: Readonly<Record<string, string>> = {
  binding: 'bind',
  eviction: 'evict',
  scale: 'scale',
  status: 'status',
}
const RE_DIRECTORY = /(?<=\s)\/\S+\/(?=\S)/g
const RE_CAUSE =
  /exceeded quota|disruption budget|already exists|not found|has been modified|already has a value|immutable|violates PodSecurity|may not change|connection to the server was refused|cannot \w+(?= resource)/

export function createLanes(context: CommandContext): TimelineLane[] {
  const { watchers } = context.input
  const hasNamespaces = watchers.some(({ namespace }) => namespace !== 'default')

  return listClients(context).map(({ name, watches }) => ({
    name,
    program: identifyComponent(name, watchers)?.program,
    watches: watches.map(({ resource, namespace, isNamespaced, labelSelector, fieldSelector }) => {
      const scope = namespace === ALL_NAMESPACES ? ' -A' : ` -n ${namespace}`
      return {
        subject: shortenResource(resource) + (hasNamespaces && isNamespaced ? scope : ''),
        selector: [labelSelector, fieldSelector].filter(Boolean).join(',') || undefined,
      }
    }),
  }))
}

export function createRequest({ watchers }: WatchInput, request: WriteRequest): TimelineRequest {
  const sender = findSendingWatcher(request, watchers)
  const names = [...new Set(watchers.map(({ name }) => name))]

  return {
    from: sender === undefined ? describeWriter(request) : names.indexOf(sender),
    verb: SUBRESOURCE_VERBS[request.resource.split('/')[1] ?? ''] ?? request.verb.replace('collection', ''),
  }
}

function createKubectlRequest({ input, write }: CommandContext, verb: string): TimelineRequest {
  return createRequest(input, { client: 'kubectl', user: write.user, verb, resource: '' })
}

/** `revisions` have the same request. */
export function createRevisionColumn(context: CommandContext, revisions: readonly Revision[]): TimelineColumn {
  const { input, label } = context
  const { request } = revisions[0]!

  return {
    kind: 'revision',
    revisions: revisions.map(({ number }) => number),
    changes: revisions.map(revision => ({ subject: label([revision]).label, change: describeCard(context, revision) })),
    requests: request.client === 'etcd' ? [] : [createRequest(input, request)],
    cells: listDeliveries(context, revisions),
  }
}

function readList({ responses, received }: ClientWatch, moment: Moment): readonly Unstructured[] {
  return responses.slice(0, received[moment]).findLast(({ type }) => type === 'LIST')!.objects
}

function createListCell(watches: readonly ClientWatch[], moment: Moment): TimelineCell {
  return { events: [], listSize: watches.flatMap(watch => readList(watch, moment)).length }
}

export function createActionColumn(context: CommandContext, { verb, target }: WatchAction): TimelineColumn {
  const column = { kind: 'command' as const, revisions: [], requests: [], cells: listDeliveries(context, []) }
  if (verb === 'sleep') return { ...column, changes: [{ subject: 'sleep', change: `${parseSleepSeconds(target)} s` }] }

  if (verb === 'exec') {
    const [program, argument = ''] = target
      .replace(RE_DIRECTORY, '')
      .split(' ')
      .filter(word => !word.startsWith('-'))
    const change = program?.endsWith('sh') ? target : `${program} ${argument}`.trim()
    const changes = [{ subject: createPhrase('cards.container'), change }]
    return { ...column, changes, requests: [createKubectlRequest(context, verb)] }
  }

  if (target === API_SERVER) return { ...column, changes: [], serverChange: createPhrase(`server.${verb}`) }

  const clients = listClients(context)
  const requests = clients.flatMap(({ name }, from) =>
    verb === 'start' && findSwitchId(name, context.input.watchers) === target ? [{ from, verb: 'list' }] : [],
  )
  const cells = column.cells.map((cell, lane) =>
    requests.some(({ from }) => from === lane) ? createListCell(clients[lane]!.watches, 'before') : cell,
  )
  return { ...column, changes: [{ subject: target, change: createPhrase(`cards.${verb}`) }], requests, cells }
}

/** `before` for the lists with which the watchers start, and `after` for those that follow 410 Gone. */
export function createListColumn(context: CommandContext, moment: Moment): TimelineColumn {
  const clients = listClients(context)
  const { setup, watchers } = context.input
  const isListing = ({ name, isExpired }: ClientWatch) =>
    moment === 'before' ? !isStoppedBy(setup, findSwitchId(name, watchers)) : isExpired
  const lists = clients.map(({ watches }) => watches.filter(isListing))

  const changes = groupBy(lists.flat(), ({ kind }) => kind).map(watches => {
    const { kind, resource } = watches[0]!
    const { size } = new Set(watches.flatMap(watch => readList(watch, moment).map(({ metadata }) => metadata.uid)))
    // A custom kind comes from a file, so it is shown only if the author's plural already spells it.
    const singular = kind.toLowerCase()
    const isSingular = size === 1 && resource.startsWith(singular.slice(0, -1))
    return { subject: '', change: `${size} ${isSingular ? singular : shortenResource(resource)}` }
  })

  const cells = listDeliveries(context, []).map((idle, lane) => {
    if (lists[lane]!.length > 0) return createListCell(lists[lane]!, moment)
    return clients[lane]!.watches[0]!.resumes && moment === 'after' ? { events: [] } : idle
  })
  const requests = lists.flatMap((watches, from) => (watches.length > 0 ? [{ from, verb: 'list' }] : []))
  return { kind: 'list', isOpening: moment === 'before', revisions: [], changes, requests, cells }
}

export function createNoRevisionColumn(context: CommandContext, noRevision: NoRevision): TimelineColumn {
  const { isFailure, request, status, message = '' } = noRevision
  const [verb, object] = request?.split(' ') ?? []
  const cause = RE_CAUSE.exec(message)?.[0] ?? message
  const change = cause || createPhrase(isFailure ? 'cards.failed' : 'cards.unchanged')

  return {
    kind: isFailure ? 'failure' : 'command',
    revisions: [],
    changes: [{ subject: status ?? object ?? 'kubectl', change }],
    requests: verb ? [createKubectlRequest(context, verb)] : [],
    cells: listDeliveries(context, []),
  }
}

/** `history` has the revisions so far, of which the watch cache replays those that a watcher has missed. */
export function createResumeColumn(context: CommandContext, history: readonly Revision[]): TimelineColumn {
  const clients = listClients(context)
  const isMissed = ({ offlineSince }: RecordedWatcher, revision: number) => revision > offlineSince!

  const cells = listDeliveries(context, []).map((idle, lane): TimelineCell => {
    const { watches } = clients[lane]!
    if (!watches[0]!.resumes) return idle
    if (watches.some(({ isExpired }) => isExpired)) return { events: [], error: '410 Gone' }

    const events = listEvents(watches, history).filter(({ watch, revision }) => isMissed(watches[watch]!, revision))
    return { events, missReason: events.length > 0 ? undefined : 'no-match' }
  })

  const requests = clients.flatMap(({ watches }, from) => {
    const revision = [...new Set(watches.map(({ offlineSince }) => offlineSince))].join(', ')
    return watches[0]!.resumes ? [{ from, verb: createPhrase('resume', { revision }) }] : []
  })

  return { kind: 'resume', revisions: [], changes: [], requests, cells }
}
