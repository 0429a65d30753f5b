/** Converts statements to phrases, which `translate` formats in any language. */
import type { Phrase, Text } from '#scenes/frames'
import type { Statement, StatementParam } from './statement.ts'

const MAX_LISTED_PODS = 4
const MAX_SECONDS_MS = 240_000
const RE_ALL_BUT_LAST_CLAUSE = /^(.*\S)[,:;.] /s

const createTerm = (key: string, params: Phrase['params']): Phrase => ({ key: `scene.terms.${key}`, params })

/** Rounds to seconds, or from four minutes on to minutes. */
export function describeDuration(ms: number): Phrase {
  if (ms < MAX_SECONDS_MS) return createTerm('seconds', { count: Math.round(ms / 1_000) })
  return createTerm('minutes', { count: Math.round(ms / 60_000) })
}

export const describePercent = (percent: number): Phrase => createTerm('percent', { percent })

/** An autoscaler's target or measurement is a percentage, or else a quantity such as `200m`. */
export function describeCpuUsage(usage: string): Text {
  return usage.endsWith('%') ? describePercent(Number.parseInt(usage)) : usage
}

/** Labels a component, given its name in the trace. */
export function labelActor(actor: string): Phrase {
  return createTerm('label', { id: actor.replaceAll('-', ''), name: actor })
}

function toText(item: Text | Statement): Text {
  return typeof item === 'object' && 'priority' in item ? toPhrase(item) : item
}

function toParam(value: StatementParam = ''): Text | number | Text[] {
  return typeof value !== 'object' || 'key' in value ? value : value.map(toText)
}

function toPhrase({ key, params: { actor, pods, delay, ...rest } }: Statement): Phrase {
  const params = Object.fromEntries(Object.entries(rest).map(([name, value]) => [name, toParam(value)]))

  if (actor) params.actor = actor === 'kubectl' ? actor : createTerm('subject', { name: labelActor(actor) })
  if (delay !== undefined) params.delay = describeDuration(delay)
  if (pods) {
    params.count = pods.length
    params.pods = pods.length > MAX_LISTED_PODS ? createTerm('pods', { count: pods.length }) : [...pods]
  }

  return { key: key.includes('.') ? key : `scene.say.${key}`, params }
}

/** A message from the cluster loses one clause after another, and then goes. */
function listVersions(statement: Statement): Statement[] {
  const { key, params } = statement
  if (key.includes('.') || typeof params.message !== 'string' || !params.message) return [statement]

  const start = RE_ALL_BUT_LAST_CLAUSE.exec(params.message)?.[1]
  // The other statements have a full stop after their message.
  const message = start && key === 'warning' ? `${start}.` : start
  const shorter = { ...statement, key: message ? key : `${key}-short`, params: { ...params, message } }
  return [statement, ...listVersions(shorter)]
}

/** Makes a caption, which is fitted to two lines when it is translated. It contains the statements that don't fit too. */
export function toCaption(statements: readonly Statement[]): Required<Pick<Phrase, 'key' | 'sentences'>> {
  const sentences = statements.map(statement => ({
    versions: listVersions(statement).map(toPhrase),
    priority: statement.priority,
  }))
  return { key: 'scene.say', sentences }
}
