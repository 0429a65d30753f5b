/** The captions for 410 Gone, and for the list that follows it. */
import type { Phrase } from '#scenes/frames'
import type { ClientWatch, CommandContext } from './list-deliveries.ts'
import type { ObjectNamer } from './name-subjects.ts'
import { nameObjects } from './explain-outcome.ts'
import { listClients } from './list-deliveries.ts'
import { createPhrase } from './phrases.ts'
import { compareCaches, replayResponses } from './replay-responses.ts'
import { formatNames } from './watch-captions.ts'

/** In characters. The caption may have three lists of names. */
const MAX_NAMES_LENGTH = 14

function listExpired(context: CommandContext): ClientWatch[][] {
  return listClients(context)
    .map(({ watches }) => watches.filter(({ isExpired }) => isExpired))
    .filter(({ length }) => length > 0)
}

/** Those of the lanes that are behind by as much as the first. */
function getParams(lanes: readonly ClientWatch[][]): NonNullable<Phrase['params']> {
  const getRevision = (watches: readonly ClientWatch[]) => Math.min(...watches.map(({ offlineSince }) => offlineSince!))
  const revision = getRevision(lanes[0]!)
  const { subject, count } = formatNames(
    lanes.filter(lane => getRevision(lane) === revision).map(lane => lane[0]!.name),
  )

  return { subject, count, revision: String(revision), isNamed: String(typeof subject === 'string' || count > 1) }
}

export function explainExpiry(context: CommandContext): Phrase {
  return createPhrase('expired', getParams(listExpired(context)))
}

/** What a lane's new lists change in its cache: `drops B`. */
function listChanges(watches: readonly ClientWatch[], getName: ObjectNamer): Phrase[] {
  const readCache = (moment: 'before' | 'after') =>
    new Map(
      watches.flatMap(({ kind, responses, received }) => [
        ...replayResponses(kind, responses.slice(0, received[moment])),
      ]),
    )
  const difference = compareCaches(readCache('before'), readCache('after'))

  return (['dropped', 'added', 'updated'] as const)
    .filter(change => difference[change].length > 0)
    .map(change =>
      createPhrase(`relist.${change}`, { objects: nameObjects(difference[change], getName, MAX_NAMES_LENGTH) }),
    )
}

/** It is about the first lane whose cache changes, and any that do the same. */
export function explainRelist(context: CommandContext, getName: ObjectNamer): Phrase {
  const lanes = listExpired(context)
  const changesByLane = lanes.map(watches => listChanges(watches, getName))
  const changes = changesByLane.find(({ length }) => length > 0) ?? []
  const params = getParams(lanes.filter((_, lane) => JSON.stringify(changesByLane[lane]) === JSON.stringify(changes)))

  const actions = [
    createPhrase('relist.listed'),
    ...(changes.length > 0 ? changes : [createPhrase('relist.unchanged')]),
  ]
  const phrases = actions.map((action): Phrase => ({ ...action, params: { ...action.params, ...params } }))
  const start = phrases.slice(0, -1).reduce((first, last) => createPhrase('list', { first, last }))

  return createPhrase('relisted', { revision: params.revision!, first: start, last: phrases.at(-1)! })
}
