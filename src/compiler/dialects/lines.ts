import type { Gathered } from './parts/gathered.ts'
import GithubSlugger from 'github-slugger'
import { dialects } from './dialects.ts'
import { linesInBoxes, MOST_IN_BOX } from './parts/boxes.ts'
import { titleLine } from './parts/sides.ts'
import { linesOfCode } from './read.ts'

/** Tells of a heading's id whether its author has planned a slide for it. */
export type IsPlanned = (id: string) => boolean

const RE_FENCE = /^\s*(`{3,}|~{3,})/
/** A title that stands alone above a blank line. */
const RE_TITLE = /^[ \t]{0,3}\*\*[^*]+\*\*$/
const RE_WORDS = /^[ \t]{0,3}[\p{L}"“«]/u

const rules = dialects.flatMap(({ line }) => line ?? [])

/**
 * Rewrites the lines that mean something to other tools, so that boxes and tabs vanish and keep what they hold.
 * @param text Markdown
 * @param gathered takes what belongs somewhere else
 * @param isPlanned whether the plan has something for a heading
 */
export function readLines(text: string, gathered: Gathered, isPlanned: IsPlanned): string {
  const isCode = linesOfCode(text)
  const lines = text.split('\n')
  const out = [...lines]
  const boxed = linesInBoxes(lines, isCode)
  const moved = new Set<number>()
  const rewritten = (at: number): string => {
    for (const rule of rules) {
      const made = rule({ line: out[at]!, at, lines: out, moved, gathered })
      if (made !== undefined)
        return made
    }
    return out[at]!
  }
  let fence = ''
  out.forEach((_, i) => {
    const line = out[i]!
    if (moved.has(i)) {
      const [, mark = ''] = RE_FENCE.exec(line) ?? []
      const isFence = mark !== '' && (fence === '' || (line.trim().startsWith(fence) && line.trim() === mark))
      if (isFence)
        fence = fence === '' ? mark : ''
      if (isFence || fence !== '')
        return
    }
    else if (isCode(i)) {
      return
    }
    const made = rewritten(i)
    out[i] = moved.has(i) || boxed.has(i) ? withoutHeading(made, out.slice(i + 1, i + MOST_IN_BOX), isPlanned) : made
    // A box's title and its words are one paragraph.
    const next = out[i] !== line && !/^\W*#/.test(line) && RE_TITLE.test(out[i]!)
      ? i + 1 + out.slice(i + 1, i + 10).findIndex(below => below.trim() !== '')
      : i
    if (next > i + 1 && RE_WORDS.test(out[next]!) && !isCode(next))
      [out[i], out[next - 1]] = ['', `${out[i]}\\`]
  })
  return out.join('\n')
}

/**
 * `## Why ten` → **Why ten**, which links still find.
 * A heading to which its author has given an id, a mark or an entry of the plan has a slide of its own, in a box too.
 */
function withoutHeading(line: string, below: string[], isPlanned: IsPlanned): string {
  const [, margin, words] = /^([ \t>]*)#{1,6}[ \t](.*)$/.exec(line) ?? []
  const title = words?.trim().replace(/#+$/, '').trim()
  const end = below.findIndex(next => /^[ \t>]*(?:#{1,6}[ \t]|:{3,}[ \t]*$)/.test(next))
  const isMarked = below
    .slice(0, end < 0 ? undefined : end)
    .some(next => /<!--[ \t]*slide:(?![ \t]*(?:key|this)\b)/.test(next))
  if (!title || isMarked || /\{ ?#[^{}]*\}$/.test(title))
    return line
  const id = new GithubSlugger().slug(title.replace(/[*_`]/g, ''))
  return isPlanned(id) ? line : `${margin}${titleLine(title, below[0]).replace(/\\?$/, `<a id="${id}"></a>$&`)}`
}
