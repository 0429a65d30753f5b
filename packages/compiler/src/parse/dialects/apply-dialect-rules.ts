import type { LayoutRules } from '../../model/layout-rules.ts'
import type { TextEdit } from '../../text/apply-edits.ts'
import type { BodyContext } from '../context.ts'
import type { InlineMatch, InlineRule, PrivateIds } from './dialect.ts'
import { applyEdits } from '../../text/apply-edits.ts'
import { createLineLookup } from '../../text/line-lookup.ts'
import { createCodeLineTest, createCodeLookup, createNonTextLookup } from '../scanner/find-code.ts'
import { findTitlesById } from './quarto.ts'
import { dialects } from './registry.ts'

/**
 * Converts whole documents in other formats, and blocks that Markdown would misparse: tables, admonitions and slides.
 */
export function rewriteBlocks(text: string, privateIds: PrivateIds, rules: LayoutRules): string {
  return dialects
    .flatMap(({ blocks = [] }) => blocks)
    .reduce((text, { detect, rewrite }) => {
      const isDetected = typeof detect === 'function' ? detect(text) : detect.test(text)
      return isDetected ? rewrite(text, { isCode: createCodeLineTest(text), privateIds, rules }) : text
    }, text)
}

/** Removes component and template tags, keeping their content. */
export function rewriteTags(text: string, { collected }: BodyContext): string {
  const context = { text, codeAt: createCodeLookup(text, 'parsed'), lineAt: createLineLookup(text), collected }
  const edits = dialects.flatMap(({ tags }) => tags?.(context) ?? [])
  return applyEdits(text, edits)
}

const inlineRules = dialects.flatMap(({ inline = [] }) => inline)

/**
 * Rewrites inline syntax such as wikilinks, highlights, footnotes, superscripts and subscripts. Skips code, URLs and
 * HTML.
 */
export function rewriteInline(text: string, { collected, privateIds }: BodyContext): string {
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
