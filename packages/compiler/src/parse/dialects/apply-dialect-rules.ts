import type { RootContent } from 'mdast'
import type { TextEdit } from '../../text/apply-edits.ts'
import type { BodyContext, TreeContext } from '../context.ts'
import type { CodeLineTest } from '../scanner/find-code.ts'
import type { InlineMatch, InlineRule } from './dialect.ts'
import GithubSlugger from 'github-slugger'
import { RE_THEOREM_ID } from '../../model/theorem-kinds.ts'
import { applyEdits } from '../../text/apply-edits.ts'
import { createLineLookup } from '../../text/line-lookup.ts'
import { createFormulaLineTest } from '../markdown/extract-formulas.ts'
import { createCodeLineTest, createCodeLookup, createNonTextLookup } from '../scanner/find-code.ts'
import { findTitlesById } from './cross-references.ts'
import { formatTitleLine } from './shared/format-markdown.ts'
import { createLinkLabelTest } from './shared/link-labels.ts'

/**
 * Converts whole documents in other formats, and blocks that Markdown would misparse: tables, admonitions and slides.
 */
export function rewriteBlocks(
  text: string,
  { dialects, privateIds }: Pick<BodyContext, 'dialects' | 'privateIds'>,
): string {
  return dialects.syntaxes
    .flatMap(({ blocks = [] }) => blocks)
    .reduce((text, { detect, rewrite }) => {
      const isDetected = typeof detect === 'function' ? detect(text) : (detect?.test(text) ?? true)
      return isDetected ? rewrite(text, { isCode: createCodeLineTest(text), privateIds }) : text
    }, text)
}

/** Removes component and template tags, keeping their content. */
export function rewriteTags(text: string, { dialects, collected, findComponent }: BodyContext): string {
  const codeAt = createCodeLookup(text, 'parsed')
  const context = { text, codeAt, lineAt: createLineLookup(text), collected, findComponent }
  const edits = dialects.syntaxes.flatMap(({ tags }) => tags?.(context) ?? [])
  return applyEdits(text, edits)
}

const RE_FENCE = /^\s*(`{3,}|~{3,})/
/** A bold title alone on its line. */
const RE_TITLE = /^[ \t]{0,3}\*\*[^*]+\*\*$/
const RE_TEXT_START = /^[ \t]{0,3}[\p{L}"“«]/u
const RE_COLONS = /^[ \t>]*(:{3,})(?!:)(.*)$/
const RE_ELEMENT = /^[ \t]*<(\/?)(details|aside)\b[^<>]*>/i
/** A longer container is a page section and not an admonition. */
const MAX_CONTAINER_LINES = 80

/** Applies every dialect's line rule, unwrapping admonitions and tabs. */
export function rewriteLines(text: string, { dialects, collected, configuredIds }: BodyContext): string {
  const lineRules = dialects.syntaxes.flatMap(({ line }) => line ?? [])
  const isCode = createCodeLineTest(text)
  const isFormula = createFormulaLineTest(text)
  const lines = text.split('\n')
  const out = [...lines]
  const containerLines = findContainerLines(lines, isCode)
  const outdented = new Set<number>()
  const applyRules = (at: number): string => {
    for (const rule of lineRules) {
      const rewrittenLine = rule({ line: out[at]!, at, lines: out, outdented, isFormula, collected })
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
  const id = new GithubSlugger().slug(title.replace(RE_THEOREM_ID, '').replace(/[*_`]/g, ''))
  return configuredIds.has(id)
    ? line
    : `${prefix}${formatTitleLine(title, below[0]).replace(/\\?$/, `<a id="${id}"></a>$&`)}`
}

/** Returns the zero-based lines inside `:::` containers, `<details>` and `<aside>`. Ignores unclosed containers. */
function findContainerLines(lines: string[], isCode: CodeLineTest): Set<number> {
  const open: number[] = []
  const contained = new Set<number>()
  const close = (end: number) => {
    const start = open.pop()
    if (start === undefined || end - start > MAX_CONTAINER_LINES) return
    for (let i = start + 1; i < end; i++) contained.add(i)
  }
  lines.forEach((line, i) => {
    const [, , info] = RE_COLONS.exec(line) ?? []
    const [, slash, element] = RE_ELEMENT.exec(line) ?? []
    if ((info === undefined && element === undefined) || isCode(i)) return
    if (element === undefined ? info!.replace(/:+$/, '').trim() === '' : slash === '/') close(i)
    else if (element === undefined || !line.includes(`</${element}`)) open.push(i)
  })
  return contained
}

/**
 * Rewrites inline syntax such as wikilinks, highlights, footnotes, superscripts and subscripts. Skips code, URLs and
 * HTML.
 */
export function rewriteInline(text: string, { dialects, collected, privateIds }: BodyContext): string {
  const inlineRules = dialects.syntaxes
    .flatMap(({ inline = [] }) => inline)
    .filter(({ requires }) => requires?.test(text) ?? true)
  const found = inlineRules.flatMap(({ pattern, replace }) =>
    [...text.matchAll(pattern)].map(match => ({ match, replace })),
  )
  if (found.length === 0) return text

  const regionAt = createNonTextLookup(text)
  let titles: Map<string, string> | undefined
  const context: Omit<InlineMatch, 'match'> = {
    text,
    collected,
    lineAt: createLineLookup(text),
    isLinkLabel: createLinkLabelTest(text),
    getTitles: () => (titles ??= new Map([...findTitlesById(text)].filter(([id]) => !privateIds.has(id)))),
  }

  const edits = found
    .filter(({ match }) => regionAt(match.index) === undefined)
    .flatMap(({ match, replace }) => toEdits(match, replace({ match, ...context })))
  return applyEdits(text, edits)
}

function toEdits(match: InlineMatch['match'], result: ReturnType<InlineRule['replace']>): TextEdit[] {
  if (result === undefined) return []

  const start = match.index
  const end = start + match[0].length
  if (typeof result === 'string') return [{ start, end, replacement: result }]
  if ('start' in result) return [result]

  return [
    { start, end: start + result.delimiterLength, replacement: result.opens },
    { start: end - result.delimiterLength, end, replacement: result.closes },
  ]
}

/** Defines the footnotes that the rules collected, below the text. */
export function appendInlineFootnotes(text: string, context: BodyContext): string {
  let definitions = ''
  // A footnote can contain dialect syntax, and so add footnotes to the list during the loop.
  for (const [index, footnote] of context.collected.footnotes.entries())
    definitions += `\n\n[^note-${index + 1}]: ${rewriteInline(footnote, context)}`

  return text + definitions
}

/** Applies the rules that need the parsed blocks. */
export function rewriteParsedBlocks(blocks: RootContent[], context: TreeContext): RootContent[] {
  return context.dialects.syntaxes.reduce((rewritten, { tree }) => tree?.(rewritten, context) ?? rewritten, blocks)
}
