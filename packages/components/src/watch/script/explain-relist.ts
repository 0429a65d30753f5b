/** The captions for 410 Gone, and for the list that follows it. */
import type { Phrase } from '#scenes/frames'
import type { ClientWatch, CommandContext } from './list-deliveries.ts'
import type { ObjectPrinter, StepContext } from './print-objects.ts'
import { listClients } from './list-deliveries.ts'
import { createPhrase } from './phrases.ts'
import { compareCaches, replayResponses } from './replay-responses.ts'
import { nameObjects, nameWatchers } from './sentences.ts'

/** In characters. The caption may have three lists of names. */
const MAX_NAMES_LENGTH = 14

function listExpired(context: CommandContext): ClientWatch[][] {
  return listClients(context)
    .map(({ watches }) => watches.filter(({ isExpired }) => isExpired))
    .filter(({ length }) => length > 0)
}

/** Those of the clients that are behind by as much as the first. */
function getParams(clients: readonly ClientWatch[][]): NonNullable<Phrase['params']> {
  const getRevision = (watches: readonly ClientWatch[]) => Math.min(...watches.map(({ offlineSince }) => offlineSince!))
  const revision = getRevision(clients[0]!)
  const { subject, count } = nameWatchers(
    clients.filter(client => getRevision(client) === revision).map(client => client[0]!.name),
  )

  return { subject, count, revision: String(revision), isNamed: String(typeof subject === 'string' || count > 1) }
}

export function explainExpiry(context: CommandContext): Phrase {
  return createPhrase('expired', getParams(listExpired(context)))
}

/** What a client's new lists change: `drops B`. */
function listChanges(watches: readonly ClientWatch[], printer: ObjectPrinter): Phrase[] {
  const readCache = (moment: 'before' | 'after') =>
    new Map(
      watches.flatMap(({ kind, responses, received }) => [
        ...replayResponses(kind, responses.slice(0, received[moment])),
      ]),
    )
  const difference = compareCaches(readCache('before'), readCache('after'))

  return (['dropped', 'added', 'updated'] as const)
    .filter(change => difference[change].length > 0)
    .map(change => {
      const objects = nameObjects(printer, difference[change], { isBare: true, maxLength: MAX_NAMES_LENGTH })
      return createPhrase(`relist.${change}`, { objects })
    })
}

/** It is about the first client whose objects change, and any that do the same. */
export function explainRelist(context: StepContext): Phrase {
  const clients = listExpired(context)
  const changesByClient = clients.map(watches => listChanges(watches, context.printer))
  const changes = changesByClient.find(({ length }) => length > 0) ?? []
  const params = getParams(
    clients.filter((_, client) => JSON.stringify(changesByClient[client]) === JSON.stringify(changes)),
  )

  const actions = [
    createPhrase('relist.listed'),
    ...(changes.length > 0 ? changes : [createPhrase('relist.unchanged')]),
  ]
  const phrases = actions.map((action): Phrase => ({ ...action, params: { ...action.params, ...params } }))
  const start = phrases.slice(0, -1).reduce((first, last) => createPhrase('list', { first, last }))

  return createPhrase('relisted', { revision: params.revision!, first: start, last: phrases.at(-1)! })
}
