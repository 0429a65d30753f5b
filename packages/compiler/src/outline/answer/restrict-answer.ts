/**
 * Removes what an answer may not request. Only the lookups decide that, whatever the syntax: a part is removed if adding
 * it makes them refuse something.
 */
import type { Draft, FormattedDraft } from '../revision/draft.ts'
import type { Answer } from './read-answer.ts'
import { visitFences } from '../../parse/scanner/visit-fences.ts'
import { findBlockName, selectDrawings } from '../drawing-names.ts'
import { formatDrawing, formatPublicDraft } from '../revision/format-draft.ts'
import { checkField, normalizeKey, SCRIPT_FLAG } from '../revision/frontmatter-fields.ts'

export interface Refusal {
  reason: string
  /** Set for a link, whose text can stay. */
  url?: string
}

export interface Removal {
  text: string
  reason: string
  /** All of a drawing or a slide that is now nowhere in the draft. A repair needs it, and may change any slide for it. */
  source?: string
}

/** Returns the first request of an outline that isn't allowed. */
export type RefusalFinder = (outline: string) => Promise<Refusal | undefined>

export interface RestrictContext {
  findRefusal: RefusalFinder
  /** Collects what is removed. */
  removals: Removal[]
  /** Those that the answer may show. */
  drawings?: Draft['drawings']
}

/** Podium writes these. */
const REPLACED_KEYS = new Set(['source', 'draft', 'published', 'script'])
/** Each removal reads the answer several times. */
const MAX_REMOVALS = 100
/** An outline without a slide isn't read at all. */
const FIRST_SLIDE = '## Slide'
/** Its text may be an image. */
const RE_INLINE_LINK = /(?<!!)\[((?:[^[\]]|\[[^[\]]*\])*)\]\(<?([^\s()<>]*)>?(?: "[^"]*")?\)/g
/** A heading up to its first markup. */
export const RE_PLAIN_HEADING: RegExp = /^##? [^!<[{]*/
const RE_WORD = /(?<![^\s(*|])[^\s(*|]*[^\s()*|.,;:!?]/g
const RE_MULTILINE_HTML = /^\s*<(?:!--|script|style|svg)/
const RE_HTML_END = /-->|<\/(?:script|style|svg)>/

/** Formats a part of an answer as an outline of its own. `slides` is its second section. */
export function formatExcerpt({
  fields = new Map(),
  slides = '',
  drawings = new Map(),
}: Partial<Answer>): FormattedDraft {
  const sections = [FIRST_SLIDE, slides.trim()].map(publicText => ({ publicText }))
  return formatPublicDraft({ source: 'article.md', fields: new Map([...fields, SCRIPT_FLAG]), sections, drawings })
}

/** Splits Markdown into lines, but keeps each code block, comment and script whole. Blank lines in a row become one. */
export function splitIntoParts(markdown: string): string[] {
  const lines = markdown.split('\n')
  const ends = new Map<number, number>()
  let htmlEnd: number | undefined
  for (const [index, line] of [...lines.entries()].reverse()) {
    if (RE_HTML_END.test(line)) htmlEnd = index
    if (RE_MULTILINE_HTML.test(line) && htmlEnd !== undefined) ends.set(index, htmlEnd)
  }
  visitFences(lines, fence => {
    ends.set(fence.at, fence.end)
    return true
  })

  const parts: string[] = []
  for (let start = 0; start < lines.length;) {
    const end = (ends.get(start) ?? start) + 1
    if (lines[start] !== '' || parts.at(-1) !== '') parts.push(lines.slice(start, end).join('\n'))
    start = end
  }
  return parts
}

/** Keeps a link's text, and replaces an address that stands alone with an ellipsis. */
function removeLink(markdown: string, url: string): string {
  const spellings = [url, `<${url}>`, url.replace(/^mailto:|^http:\/\/(?=www\.)/, '')]
  const removeAddress = (word: string) => (URL.canParse(url) && spellings.includes(word) ? '…' : word)

  return markdown
    .replace(RE_INLINE_LINK, (link, text: string, target: string) => (target === url ? text : link))
    .replace(RE_WORD, removeAddress)
}

/** Finds the first part that causes a refusal, by binary search. */
async function findRefusedPart(
  parts: string[],
  check: (parts: string[]) => Promise<Refusal | undefined>,
): Promise<(Refusal & { index: number }) | undefined> {
  let refusal = await check(parts)
  if (!refusal) return undefined

  let low = 0
  let high = parts.length - 1
  while (low < high) {
    const middle = Math.floor((low + high) / 2)
    const found = await check(parts.slice(0, middle + 1))
    if (found) high = middle
    else low = middle + 1
    refusal = found ?? refusal
  }
  return { ...refusal, index: high }
}

/** A drawing is checked with those whose parts it uses, so it is refused with them. */
export async function restrictDrawings(
  drawings: Answer['drawings'],
  { findRefusal, removals, drawings: earlier = new Map() }: RestrictContext,
): Promise<Answer['drawings']> {
  const available = new Map(earlier)
  for (const [name, source] of drawings) available.set(findBlockName(earlier, name), source)

  const kept: Answer['drawings'] = new Map()
  for (const [name, source] of drawings) {
    const excerpt = formatExcerpt({ drawings: selectDrawings(available, source).set(name, source) })
    const refusal = await findRefusal(excerpt.text)
    if (refusal) removals.push({ text: name, reason: refusal.reason, source: formatDrawing(name, source) })
    else kept.set(name, source.trim())
  }
  return kept
}

export async function restrictFields(
  fields: Answer['fields'],
  { findRefusal, removals, drawings = new Map() }: RestrictContext,
): Promise<Answer['fields']> {
  const kept: Answer['fields'] = new Map()
  for (const [written, value] of fields) {
    const key = normalizeKey(written)
    if (REPLACED_KEYS.has(key)) continue

    const excerpt = formatExcerpt({ fields: new Map([[key, value]]), drawings: selectDrawings(drawings, value) })
    const reason = checkField(key, value) ?? (await findRefusal(excerpt.text))?.reason
    if (reason) removals.push({ text: `${written}: ${value}`, reason })
    else kept.set(key, value)
  }
  return kept
}

/** The caller must still check that nothing in the result is refused. */
export async function restrictSlides(slides: string, context: RestrictContext): Promise<string> {
  const { findRefusal, removals } = context
  const drawings = selectDrawings(context.drawings ?? new Map<string, string>(), slides)
  const check = (start: string[]) => findRefusal(formatExcerpt({ slides: start.join('\n'), drawings }).text)

  const parts = slides ? splitIntoParts(slides) : []
  while (parts.length > 0 && removals.length < MAX_REMOVALS) {
    const refused = await findRefusedPart(parts, check)
    if (!refused) break

    const { index, reason, url } = refused
    const part = parts[index]!
    const unlinked = url ? removeLink(part, url) : part
    // Without its heading, a slide would join the previous one.
    const rest = unlinked === part ? RE_PLAIN_HEADING.exec(part)?.[0] : unlinked
    if (rest === undefined || rest === part) parts.splice(index, 1)
    else parts[index] = rest
    removals.push({ text: unlinked === part ? part : url!, reason })
  }

  return parts.join('\n').trim()
}
