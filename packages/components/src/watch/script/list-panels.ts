/** Each client of the API server, with all that it receives and all that it doesn't. */
import type { Text } from '#scenes/frames'
import type { WatchTable } from './describe-responses.ts'
import type { ClientWatch } from './list-deliveries.ts'
import type { WatchStep } from './list-steps.ts'
import type { StepContext } from './print-objects.ts'
import type { StoryPanel, StoryRow } from './watch-story.ts'
import { ALL_NAMESPACES } from '../input/watch-input.ts'
import { createReplicaCounter } from './count-replicas.ts'
import { describeEvent, describeList, fitColumns } from './describe-responses.ts'
import { PRIORITY } from './fold-items.ts'
import { findSwitchId, identifyComponent } from './identify-clients.ts'
import { shortenResource } from './label-objects.ts'
import { listColumns } from './list-columns.ts'
import { listClients } from './list-deliveries.ts'
import { findRevisionStep } from './list-steps.ts'
import { createPhrase } from './phrases.ts'
import { BEFORE, createNotice, createPanelPhrase, createSilence } from './watch-story.ts'

/** One client during one command. */
interface Turn {
  steps: readonly WatchStep[]
  context: StepContext
  watches: readonly ClientWatch[]
  tables: readonly WatchTable[]
}

const RE_PROGRAM_AND_FLAGS = /^(?:\$ )?(?:(?:kubectl|k) +)?(?:-[^\s=]+(?:=| +)\S+ +)*/
/** These say little without their next word. */
const RE_TWO_WORDS = /^(?:rollout|set|sleep|stop|start|cut|heal) /

function describeWatches(watches: readonly ClientWatch[], hasNamespaces: boolean): Text {
  const texts = watches.map(({ resource, namespace, isNamespaced, labelSelector, fieldSelector, component }): Text => {
    const scope = namespace === ALL_NAMESPACES ? ' -A' : ` -n ${namespace}`
    const subject = shortenResource(resource) + (hasNamespaces && isNamespaced ? scope : '')
    return component?.selector ?? [subject, labelSelector, fieldSelector].filter(Boolean).join(', ')
  })

  return texts.reduce((first, last) => createPhrase('parts', { first, last }))
}

/** `patch`, `rollout restart`, `sleep 60`. */
function shortenCommand(command: string): string {
  const rest = command.replace(RE_PROGRAM_AND_FLAGS, '')
  return rest.split(/\s+/, RE_TWO_WORDS.test(rest) ? 2 : 1).join(' ')
}

const findStep = ({ steps, context }: Turn, topic?: WatchStep['topic']) =>
  steps.findIndex(step => step.context === context && step.topic === (topic ?? step.topic))

const sortByArrival = (rows: readonly StoryRow[]) =>
  rows.toSorted((a, b) => a.step - b.step || (a.revision ?? 0) - (b.revision ?? 0))

/** What arrives during a command, or else once the client watches again. */
function listReceived(turn: Turn, index: number): StoryRow[] {
  const { steps, context, watches, tables } = turn
  const { responses, received, offlineSince } = watches[index]!
  const { recording } = context.printer
  const revisions = recording.flatMap(({ earlierRevisions = [], revisions }) => [...earlierRevisions, ...revisions])
  const table = tables[index]!

  return responses.slice(Math.max(received.before, 1), received.after).flatMap(response => {
    if (response.type === 'LIST') return describeList(table, response, findStep(turn, 'relist'))

    const revision = revisions.find(({ number }) => number === response.revision)
    if (offlineSince !== undefined)
      return { ...describeEvent(table, response, findStep(turn, 'resume'), revision), isResponse: true }

    const isEarlier = context.write.earlierRevisions?.some(({ number }) => number === response.revision)
    return describeEvent(table, response, isEarlier ? BEFORE : findRevisionStep(steps, response.revision), revision)
  })
}

/** A component that starts again lists before anything else happens. */
function listRestart(turn: Turn): StoryRow[] {
  const { recording } = turn.context.printer
  const previous = recording[recording.indexOf(turn.context.write) - 1]

  return turn.watches.flatMap(({ responses, received }, index) => {
    const watcher = turn.context.write.watchers.findIndex(other => other.responses === responses)
    const hasListed = received.before > (previous?.watchers[watcher]!.received.after ?? 1)
    return hasListed ? describeList(turn.tables[index]!, responses[received.before - 1]!, findStep(turn)) : []
  })
}

function listOffline(turn: Turn): StoryRow[] {
  const { steps, context, watches } = turn
  const label = createPanelPhrase(watches[0]!.isStopped ? 'stopped' : 'offline')
  const createRow = (step: number, items: string[]) => createNotice(step, label, '', { run: { key: 'missed', items } })

  const missed = context.write.revisions.filter(({ number, object, previous = object }) =>
    watches.some(
      ({ selects, offlineSince }) => number > offlineSince! && [object, previous].some(item => selects?.(item)),
    ),
  )
  const rows = missed.map(({ number }) => createRow(findRevisionStep(steps, number), [String(number)]))
  return [createRow(findStep(turn), []), ...rows]
}

function describeResume(turn: Turn): StoryRow {
  const step = findStep(turn, 'resume')
  const expired = turn.watches.filter(({ isExpired }) => isExpired)
  const revision = String(Math.min(...(expired.length > 0 ? expired : turn.watches).map(watch => watch.offlineSince!)))
  const resumed = { priority: PRIORITY.outcome, isResponse: true }
  if (expired.length === 0)
    return createNotice(step, createPanelPhrase('resumed'), createPanelPhrase('after', { revision }), resumed)

  const fields = { kind: 'error', note: createPanelPhrase('restarted'), isResponse: true } as const
  return createNotice(step, '410 Gone', createPanelPhrase('too-old', { revision }), fields)
}

/** The count also changes without an event, when the ReplicaSet is scaled. It goes with the revision that led to it. */
function listResizes({ steps, context, tables }: Turn): StoryRow[] {
  const getCount = tables.find(table => table.getCount)?.getCount
  const changes = context.write.replicaSets.filter(({ number }) => number > 0)

  return changes.flatMap(({ number, type }) => {
    const count = getCount?.(number)
    if (!count || (type !== 'ADDED' && JSON.stringify(count) === JSON.stringify(getCount!(number - 1)))) return []

    const text = createPanelPhrase('counted', { count })
    const revision = context.write.revisions.findLast(item => item.number <= number)?.number ?? number
    return createNotice(findRevisionStep(steps, revision), createPanelPhrase('counts'), text, { revision })
  })
}

function listCommandRows(turn: Turn): StoryRow[] {
  const { steps, context, watches } = turn
  const { offlineSince, resumes } = watches[0]!
  const received = sortByArrival(watches.flatMap((_, index) => listReceived(turn, index)))

  const first = received.find(({ kind, step }) => kind === 'event' && step !== BEFORE)
  if (first) first.priority = PRIORITY.essential

  const restart = listRestart(turn)
  if (offlineSince !== undefined)
    return [...restart, ...listOffline(turn), ...(resumes ? [describeResume(turn)] : []), ...received]

  const rows = [...restart, ...sortByArrival([...received, ...listResizes(turn)])]
  if (received.length > 0 || restart.length > 0 || !context.write.command) return rows

  const lastStep = steps.findLastIndex(step => step.context === context)
  const { action, command, noRevision } = context.write
  // An action doesn't wait for its effects if a `sleep` follows.
  const isPending = action && action.verb !== 'sleep' && steps[lastStep + 1]?.context.write.action?.verb === 'sleep'
  const previous = steps[findStep(turn) - 1]?.context.write
  const isIdleSleep = action?.verb === 'sleep' && context.write.revisions.length === 0 && !previous?.action
  // Nobody expects an event from a command that has failed, or only reads.
  const isUnsent = noRevision && (noRevision.isFailure || !noRevision.request)
  return isPending || isIdleSleep || isUnsent ? rows : [...rows, createSilence(lastStep, shortenCommand(command))]
}

function createTables(context: StepContext, name: string, watches: readonly ClientWatch[]): WatchTable[] {
  const { input, printer } = context
  const indexes = [...input.watchers.keys()].filter(index => input.watchers[index]!.name === name)
  const count = createReplicaCounter(input, printer.recording, name)
  const getCount = (revision: number) => {
    const replicas = count?.(revision)
    return replicas && createPanelPhrase('replicas', replicas)
  }

  return watches.map((watch, index) =>
    fitColumns({
      printer,
      watch,
      columns: listColumns(printer, indexes[index]!),
      needsKind: watches.some(({ kind }) => kind !== watch.kind),
      getCount: count && watch.kind === 'Pod' ? getCount : undefined,
    }),
  )
}

/** Watches with different columns share no headers. */
function listHeaders(tables: readonly WatchTable[]): Text[] {
  const [first, ...others] = tables.map(({ columns, getCount }) => [
    'NAME',
    ...columns.map(({ header }) => header),
    ...(getCount ? [createPanelPhrase('count-header')] : []),
  ])
  return others.every(headers => JSON.stringify(headers) === JSON.stringify(first)) ? first! : []
}

export function listPanels(steps: readonly WatchStep[]): StoryPanel[] {
  const contexts = [...new Set(steps.map(({ context }) => context))]
  const { input, printer } = contexts[0]!
  const { switches } = printer.recording[0]!.record.states[0]
  const hasNamespaces = input.watchers.some(({ namespace }) => namespace !== 'default')

  return listClients(contexts[0]!).map(({ name, watches }, panel) => {
    const getWatches = (context: StepContext) => listClients(context)[panel]!.watches
    const tables = createTables(contexts[0]!, name, watches)
    const isStopped = switches[findSwitchId(name, input.watchers) ?? ''] === 'off'

    const opening = isStopped ? [] : tables.flatMap(table => describeList(table, table.watch.responses[0]!, BEFORE))
    const later = contexts.flatMap(context => listCommandRows({ steps, context, tables, watches: getWatches(context) }))
    const rows = [...opening, ...later].sort((a, b) => a.step - b.step)

    return {
      name,
      program: identifyComponent(name, input.watchers)?.program,
      watches: describeWatches(watches, hasNamespaces),
      headers: rows.some(({ kind }) => kind === 'event' || kind === 'list') ? listHeaders(tables) : [],
      rows,
      isOffline: steps.map(({ context, topic }) => {
        const { offlineSince, resumes } = getWatches(context)[0]!
        return offlineSince !== undefined && !(resumes && ['resume', 'relist'].includes(topic))
      }),
    }
  })
}
