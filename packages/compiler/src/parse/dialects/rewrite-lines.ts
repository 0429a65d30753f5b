import type { BodyContext } from '../context.ts'
import GithubSlugger from 'github-slugger'
import { createCodeLineTest } from '../scanner/find-code.ts'
import { dialects } from './registry.ts'
import { findContainerLines, MAX_CONTAINER_LINES } from './shared/find-container-lines.ts'
import { formatTitleLine } from './shared/pane-markers.ts'

const RE_FENCE = /^\s*(`{3,}|~{3,})/
/** A bold title alone on its line. */
const RE_TITLE = /^[ \t]{0,3}\*\*[^*]+\*\*$/
const RE_TEXT_START = /^[ \t]{0,3}[\p{L}"“«]/u

const rules = dialects.flatMap(({ line }) => line ?? [])

/** Applies every dialect's line rule, unwrapping admonitions and tabs. */
export function rewriteLines(text: string, { collected, configuredIds }: BodyContext): string {
  const isCode = createCodeLineTest(text)
  const lines = text.split('\n')
  const out = [...lines]
  const containerLines = findContainerLines(lines, isCode)
  const outdented = new Set<number>()
  const applyRules = (at: number): string => {
    for (const rule of rules) {
      const rewrittenLine = rule({ line: out[at]!, at, lines: out, outdented, collected })
      if (rewrittenLine !== undefined) return rewrittenLine
    }
    return out[at]!
  }
  let fence = ''
  out.forEach((_, i) => {
    const line = out[i]!
    if (outdented.has(i)) {
      const [, marker = ''] = RE_FENCE.exec(line) ?? []
      const isFence = marker !== '' && (fence === '' || (line.trim().startsWith(fence) && line.trim() === marker))
      if (isFence) fence = fence === '' ? marker : ''
      if (isFence || fence !== '') return
    } else if (isCode(i)) {
      return
    }
    const rewrittenLine = applyRules(i)
    out[i] =
      outdented.has(i) || containerLines.has(i)
        ? demoteHeading(rewrittenLine, out.slice(i + 1, i + MAX_CONTAINER_LINES), configuredIds)
        : rewrittenLine
    // Join an admonition's title and text into one paragraph.
    const next =
      out[i] !== line && !/^\W*#/.test(line) && RE_TITLE.test(out[i]!)
        ? i + 1 + out.slice(i + 1, i + 10).findIndex(below => below.trim() !== '')
        : i
    if (next > i + 1 && RE_TEXT_START.test(out[next]!) && !isCode(next)) [out[i], out[next - 1]] = ['', `${out[i]}\\`]
  })
  return out.join('\n')
}

/**
 * Turns a heading inside a container into bold text with an anchor: `## Why ten` → **Why ten**. A heading with an
 * explicit ID, a directive or a deck config entry keeps its own slide.
 */
function demoteHeading(line: string, below: string[], configuredIds: ReadonlySet<string>): string {
  const [, prefix, rawTitle] = /^([ \t>]*)#{1,6}[ \t](.*)$/.exec(line) ?? []
  const title = rawTitle?.trim().replace(/#+$/, '').trim()
  const end = below.findIndex(next => /^[ \t>]*(?:#{1,6}[ \t]|:{3,}[ \t]*$)/.test(next))
  const hasDirective = below
    .slice(0, end < 0 ? undefined : end)
    .some(next => /<!--[ \t]*slide:(?![ \t]*(?:key|this)\b)/.test(next))
  if (!title || hasDirective || /\{ ?#[^{}]*\}$/.test(title)) return line
  const id = new GithubSlugger().slug(title.replace(/[*_`]/g, ''))
  return configuredIds.has(id)
    ? line
    : `${prefix}${formatTitleLine(title, below[0]).replace(/\\?$/, `<a id="${id}"></a>$&`)}`
}
