import type { Language, Translate } from '#client/translate'
import type { Statement } from './statement.ts'
import { wrapText } from '#scenes/charts'
import { VIEW_SIZE } from '#scenes/size'

const MAX_LISTED_PODS = 4
const MAX_SENTENCES = 3
/** Statements of this priority only fill a caption that has room. */
const FILLER_PRIORITY = 3
const CAPTION_STYLE = { size: 24, weight: 500 }
/** Text widths are estimates. */
const CAPTION_WIDTH = VIEW_SIZE.width * 0.97

export function fitsCaption(text: string): boolean {
  return text.length <= 150 && wrapText(text, CAPTION_WIDTH, CAPTION_STYLE).length <= 2
}

/** Rounds to seconds, or from four minutes on to minutes. */
export function formatDuration(ms: number, translate: Translate): string {
  const [unit, count] = ms < 240_000 ? ['seconds', ms / 1_000] : ['minutes', ms / 60_000]
  return translate({ key: `scene-block.${unit}`, params: { count: Math.round(count) } })
}

/** Translates a component's name in the trace. `form` is its label, or the subject of a sentence. */
export function formatActor(actor: string, form: 'label' | 'subject', translate: Translate): string {
  const id = actor.replaceAll('-', '')
  const label = translate({ key: 'scene-block.label', params: { id, name: actor } })
  return form === 'label' ? label : translate({ key: 'scene-block.subject', params: { id, name: label } })
}

function formatStatement({ key, params }: Statement, language: Language, translate: Translate): string {
  // No serial comma.
  const list = new Intl.ListFormat(language === 'en' ? 'en-GB' : language)
  const { actor, pods, delay, ...rest } = params
  const values: Record<string, string | number> = {}
  for (const [name, value = ''] of Object.entries(rest)) {
    values[name] =
      typeof value === 'object'
        ? list.format(value.map(item => (typeof item === 'string' ? item : formatStatement(item, language, translate))))
        : value
  }
  if (actor) values.actor = formatActor(actor, 'subject', translate)
  if (delay !== undefined) values.delay = formatDuration(delay, translate)
  if (pods) {
    values.count = pods.length
    values.pods =
      pods.length > MAX_LISTED_PODS
        ? translate({ key: 'scene-block.pods', params: { count: pods.length } })
        : list.format(pods)
  }
  const text = translate({ key: `scene-block.say.${key}`, params: values })
  // Other sentences start with a capital in the catalogue, or with a name, which keeps its case.
  const startsWithArticle = actor !== undefined && actor !== values.actor && text.startsWith(String(values.actor))
  return startsWithArticle ? text.charAt(0).toUpperCase() + text.slice(1) : text
}

/** Shortens a statement's message from the cluster by its last clause, or removes a message that has only one. */
function shortenMessage({ key, params, priority }: Statement): Statement {
  const start = /^(.*\S)[,:;.] /s.exec(String(params.message))?.[1]
  // The other statements have a full stop after their message.
  const message = start && key === 'warning' ? `${start}.` : start
  return { key: message ? key : `${key}-short`, params: { ...params, message }, priority }
}

/** Keeps the sentences that fit in two lines, leaving out the least important. */
export function fitStatements(statements: readonly Statement[], language: Language, translate: Translate): Statement[] {
  let kept = [...statements]
  const join = () => kept.map(statement => formatStatement(statement, language, translate)).join(' ')
  while (kept.length > 0) {
    const lowest = Math.max(...kept.map(({ priority }) => priority))
    if (fitsCaption(join()) && kept.length <= MAX_SENTENCES - Number(lowest >= FILLER_PRIORITY)) break
    // A message from the cluster is a cause, so it goes last, and is shortened rather than left out.
    const candidates = kept.filter(({ priority }) => priority === lowest)
    const spare = candidates.findLast(({ params }) => !params.message) ?? candidates.at(-1)!
    kept = kept.length === 1 && spare.params.message ? [shortenMessage(spare)] : kept.filter(each => each !== spare)
  }
  return kept
}

/** Joins whole sentences into a caption of at most two lines. */
export function formatCaption(statements: readonly Statement[], language: Language, translate: Translate): string {
  return fitStatements(statements, language, translate)
    .map(statement => formatStatement(statement, language, translate))
    .join(' ')
}
