import type { LayoutRules } from '../../model/layout-rules.ts'
import type { TextEdit } from '../../text/apply-edits.ts'
import type { BodyContext } from '../context.ts'
import type { InlineMatch, PrivateIds } from './dialect.ts'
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
      return isDetected ? rewrite(text, createCodeLineTest(text), privateIds, rules) : text
    }, text)
}

/** Removes component and template tags, keeping their content. */
export function rewriteTags(text: string, { collected }: BodyContext): string {
  const codeAt = createCodeLookup(text, 'parsed')
  return applyEdits(
    text,
    dialects.flatMap(({ tags }) => tags?.(text, codeAt, collected) ?? []),
  )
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
  const lineAt = createLineLookup(text)
  let cached: Map<string, string> | undefined
  const context: Omit<InlineMatch, 'match'> = {
    text,
    collected,
    lineAt,
    getTitles: () => (cached ??= new Map([...findTitlesById(text)].filter(([id]) => !privateIds.has(id)))),
  }
  return applyEdits(
    text,
    found.flatMap(({ match, replace }): TextEdit[] => {
      const start = match.index
      const end = start + match[0].length
      const result = regionAt(start) === undefined ? replace({ match, ...context }) : undefined
      if (result === undefined) return []
      if (typeof result === 'string') return [{ start, end, replacement: result }]
      return 'start' in result
        ? [result]
        : [
            { start, end: start + result.delimiterLength, replacement: result.opens },
            { start: end - result.delimiterLength, end, replacement: result.closes },
          ]
    }),
  )
}

/** Defines the footnotes that the rules collected, below the text. */
export function appendInlineFootnotes(text: string, context: BodyContext): string {
  let definitions = ''
  // A footnote can contain dialect syntax, and so add footnotes to the list during the loop.
  for (const [index, footnote] of context.collected.footnotes.entries())
    definitions += `\n\n[^note-${index + 1}]: ${rewriteInline(footnote, context)}`

  return text + definitions
}
