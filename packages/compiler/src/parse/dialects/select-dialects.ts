import type { DialectChoice } from '../../model/article.ts'
import type { TextLookup } from '../../model/compile-options.ts'
import type { SplitArticle } from '../frontmatter/frontmatter.ts'
import type { SpanLookup } from '../scanner/spans.ts'
import type { Dialect, Syntax } from './dialect.ts'
import { createLineLookup } from '../../text/line-lookup.ts'
import { findComments } from '../scanner/find-comments.ts'
import { scanSource } from '../scanner/scan-source.ts'
import { createSpanLookup } from '../scanner/spans.ts'
import { visitFences } from '../scanner/visit-fences.ts'
import { dialects, isDialect, syntaxes } from './registry.ts'

export interface DialectSelection {
  /** Podium's own syntax and the dialects, in the order of their rules. */
  syntaxes: readonly Syntax[]
  /** Without those that another one selected. */
  choices: DialectChoice[]
  /** By `dialect:`. */
  isDeclared: boolean
}

type SelectSource = Omit<SplitArticle, 'meta'> & { meta: Pick<SplitArticle['meta'], 'dialects'> }

interface SelectOptions {
  file: string
  hasProjectFile?: TextLookup['hasProjectFile']
  /** Of the file that includes this one. */
  inherited?: DialectSelection
}

/** Each function returns a line that counts from 0, or undefined if nothing matches. */
interface MarkupFinder {
  findMarkup: (pattern: RegExp) => number | undefined
  findFence: (pattern: RegExp) => number | undefined
}

/** The scanner takes an admonition's indented content for text, but Markdown doesn't. */
const RE_INDENTED_COMMENT = /^(?: {4}|\t).*<!--/m
const RE_HIDDEN_ELEMENT = /<[a-z][^<>]{0,500}(?:hidden|none)\b|<template/i

export function selectDialects(split: SelectSource, options: SelectOptions): DialectSelection {
  const declared = split.meta.dialects
  const inherited = declared ? undefined : options.inherited
  const isDeclared = declared !== undefined || inherited?.isDeclared === true
  const finder = createMarkupFinder(split.body)

  const reasons = new Map<Dialect, string>()
  for (const dialect of dialects) {
    if (declared?.includes(dialect.name)) reasons.set(dialect, 'front matter')
    else if (dialect.selectors.hasPrivateText?.(split.body)) reasons.set(dialect, 'markup')
    else if (!isDeclared) {
      const reason = findFileReason(dialect, split, options) ?? findMarkupReason(dialect, split, finder)
      if (reason) reasons.set(dialect, reason)
    } else if (dialect.unwrapsCode) {
      const reason = findMarkupReason(dialect, split, finder)
      if (reason && hasCommentInCode(split.body)) reasons.set(dialect, reason)
    }
  }

  const implied = new Set([...reasons.keys()].flatMap(listExtended))
  const selected = new Set([...reasons.keys(), ...implied, ...(inherited?.syntaxes ?? [])])

  return {
    syntaxes: syntaxes.filter(syntax => !isDialect(syntax) || selected.has(syntax)),
    choices: [...reasons].flatMap(([dialect, reason]) => (implied.has(dialect) ? [] : { name: dialect.name, reason })),
    isDeclared,
  }
}

function hasCommentInCode(text: string): boolean {
  if (RE_INDENTED_COMMENT.test(text)) return true

  return scanSource(text).code.blocks.some(({ start, end }) => {
    const code = text.slice(start, end)
    const { html, hidden } = findComments(code, code)
    return html.length > 0 || hidden.length > 0 || RE_HIDDEN_ELEMENT.test(code)
  })
}

function listExtended(dialect: Dialect): Dialect[] {
  return (dialect.extends ?? []).flatMap(other => [other, ...listExtended(other)])
}

function findFileReason({ selectors }: Dialect, { raw }: SelectSource, options: SelectOptions): string | undefined {
  if (selectors.fileName?.test(options.file)) return 'file name'
  if (raw !== undefined && selectors.frontmatter?.test(raw)) return 'front matter'

  return selectors.projectFiles?.find(name => options.hasProjectFile?.(name))
}

function findMarkupReason({ selectors }: Dialect, split: SelectSource, finder: MarkupFinder): string | undefined {
  const { fence, markup = [] } = selectors
  const fenceLine = fence && finder.findFence(fence)
  if (fenceLine !== undefined) return `line ${split.bodyLine + fenceLine}`

  for (const test of markup) {
    const line = test instanceof RegExp ? finder.findMarkup(test) : undefined
    if (line !== undefined) return `line ${split.bodyLine + line}`
    if (typeof test === 'function' && test(split.body)) return 'markup'
  }
  return undefined
}

/** Most files match no pattern, so this looks for code and comments only after a match. */
export function createMarkupFinder(text: string): MarkupFinder {
  let literalAt: SpanLookup | undefined
  let fences: { opening: string; line: number }[] | undefined

  return {
    findMarkup(pattern) {
      for (const { index } of text.matchAll(new RegExp(pattern, `${pattern.flags.replace('g', '')}g`))) {
        literalAt ??= createLiteralLookup(text)
        if (literalAt(index) === undefined) return createLineLookup(text)(index)
      }
      return undefined
    },
    findFence(pattern) {
      fences ??= listFences(text)
      return fences.find(({ opening }) => pattern.test(opening))?.line
    },
  }
}

function createLiteralLookup(text: string): SpanLookup {
  const { code, comments } = scanSource(text)
  return createSpanLookup([...code.blocks, ...code.inline, ...comments.html, ...comments.hidden])
}

/** Leaves out the examples inside a code block. */
function listFences(text: string): { opening: string; line: number }[] {
  const fences: { opening: string; line: number }[] = []
  visitFences(text.split('\n'), ({ at, marker, info }) => {
    fences.push({ opening: marker + info, line: at })
    return !marker.startsWith(':')
  })
  return fences
}
