/**
 * Removes what an answer may not request. Only the lookups decide that, whatever the syntax: a part is removed if adding
 * it makes them refuse something.
 */
import type { OutlineSettings } from '../create-starter.ts'
import type { Answer } from './read-answer.ts'
import { visitFences } from '../../parse/scanner/visit-fences.ts'
import { formatOutlineFrontmatter } from '../create-starter.ts'

export interface Refusal {
  reason: string
  /** Set for a link, whose text can stay. */
  url?: string
}

export interface Removal {
  text: string
  reason: string
}

/** Returns the first request of an outline that isn't allowed. */
export type RefusalFinder = (outline: string) => Promise<Refusal | undefined>

const ALLOWED_KEYS = new Set(['title', 'subtitle', 'description', 'theme', 'color', 'colour', 'image', 'bareHeadings'])
/** Podium writes these. */
const REPLACED_KEYS = new Set(['source', 'minutes', 'lang', 'draft', 'published'])
/** Each removal reads the answer several times. */
const MAX_REMOVALS = 100
/** An outline without a slide isn't read at all. */
const PLACEHOLDER_SLIDE = '## Slide\n'
/** Its text may be an image. */
const RE_INLINE_LINK = /(?<!!)\[((?:[^[\]]|\[[^[\]]*\])*)\]\(<?([^\s()<>]*)>?(?: "[^"]*")?\)/g
/** A heading up to its first markup. */
const RE_PLAIN_HEADING = /^##? [^!<[{]*/
const RE_WORD = /(?<![^\s(*|])[^\s(*|]*[^\s()*|.,;:!?]/g
const RE_MULTILINE_HTML = /^\s*<(?:!--|script|style|svg)/
const RE_HTML_END = /-->|<\/(?:script|style|svg)>/

function formatAnswer({ fields, slides, drawings }: Answer, settings: OutlineSettings): string {
  const frontmatter = formatOutlineFrontmatter(settings, Object.fromEntries(fields))
  const blocks = [...drawings].map(([name, source]) => `\`\`\`svg [${name}]\n${source}\n\`\`\``)
  return `${[frontmatter, slides.trim(), ...blocks].join('\n\n')}\n`
}

/** Splits Markdown into lines, but keeps each code block, comment and script whole. Blank lines in a row become one. */
function splitIntoParts(markdown: string): string[] {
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
  if (!refusal || parts.length === 0) return undefined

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

/** Returns the outline to save, and what was removed. The caller must still check that nothing in it is refused. */
export async function restrictAnswer(
  answer: Answer,
  settings: OutlineSettings,
  findRefusal: RefusalFinder,
): Promise<{ text: string; removals: Removal[] }> {
  const kept: Answer = { fields: new Map(), slides: PLACEHOLDER_SLIDE, drawings: new Map() }
  const removals: Removal[] = []
  const checkWith = (change: Partial<Answer>) => findRefusal(formatAnswer({ ...kept, ...change }, settings))

  for (const [name, source] of answer.drawings) {
    const refusal = await checkWith({ drawings: new Map([[name, source]]) })
    if (refusal) removals.push({ text: name, reason: refusal.reason })
    else kept.drawings.set(name, source)
  }

  for (const [key, value] of answer.fields) {
    if (REPLACED_KEYS.has(key)) continue

    const refusal = ALLOWED_KEYS.has(key)
      ? await checkWith({ fields: new Map([[key, value]]) })
      : { reason: "an answer can't set this key" }
    if (refusal) removals.push({ text: `${key}: ${value}`, reason: refusal.reason })
    else kept.fields.set(key, value)
  }

  const parts = splitIntoParts(answer.slides)
  while (removals.length < MAX_REMOVALS) {
    const refused = await findRefusedPart(parts, start =>
      checkWith({ slides: [PLACEHOLDER_SLIDE, ...start].join('\n') }),
    )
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

  return { text: formatAnswer({ ...kept, slides: parts.join('\n') }, settings), removals }
}
