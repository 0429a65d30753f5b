import type { RootContent } from 'mdast'
import type { ReadContext } from '../../parse/context.ts'
import type { SplitArticle } from '../../parse/frontmatter/frontmatter.ts'
import { toPlainText } from '../../model/nodes.ts'
import { createReadContext } from '../../parse/context.ts'
import { reportInlineLimits } from '../../parse/markdown/inline-limits.ts'
import { parseCached } from '../../parse/markdown/parse.ts'
import { RANGE_END, RANGE_START } from '../../parse/privacy/range-markers.ts'
import { readPublicLines } from '../../parse/read-body.ts'

export interface SplitOptions {
  file: string
  maxBytes?: number
  /**
   * Its only markers are comments and directives, so it can be parsed in windows. Others, such as `::: notes`, hide less
   * if their end is outside the window.
   */
  hasOnlyDirectives?: boolean
  /** Receives the share that is read, from 0 to 1. */
  onProgress?: (share: number) => void | Promise<void>
}

/** A top-level block of an article. */
export interface ArticleBlock {
  type: RootContent['type']
  heading?: { depth: number; text: string }
  /** Its source, with the blank lines after it. */
  text: string
  bytes: number
  /** Whether it starts in public text, so that no private text continues across its start. */
  isPublic: boolean
  /** Of the footnote or link that it defines. A footnote's starts with `^`. */
  label?: string
  /** The labels that it refers to. */
  references: string[]
}

export interface ArticleBlocks {
  /** Without the definitions that something refers to. */
  blocks: ArticleBlock[]
  /** By label. One that was hidden is in a hidden range of its own. */
  definitions: Map<string, ArticleBlock>
}

/** How much of the limit is parsed at a time. */
const WINDOW_SHARE = 0.2
const RE_LABEL = /\[([^[\]]{1,200})\]/g

const encoder = new TextEncoder()

export const countBytes = (text: string): number => encoder.encode(text).length

/** The parser sees no reference whose definition is in another window, so this lists whatever may be one. */
function listReferences(node: RootContent, text: string): string[] {
  if (node.type === 'code') return []
  return Array.from(text.matchAll(RE_LABEL), ([, label]) => label!.trim().replaceAll(/\s+/g, ' ').toLowerCase())
}

function getDefinedLabel(node: RootContent): string | undefined {
  if (node.type === 'footnoteDefinition') return `^${node.identifier}`
  return node.type === 'definition' ? node.identifier : undefined
}

/** Prepares a definition to be copied into any part. */
function detachDefinition(block: ArticleBlock): ArticleBlock {
  const source = `${block.text.trim()}\n\n`
  const text = block.isPublic ? source : `${RANGE_START}\n\n${source}${RANGE_END}\n\n`
  return { ...block, text, bytes: countBytes(text) }
}

function parseWindow(source: string, context: ReadContext): ArticleBlock[] {
  const publicLines = readPublicLines(source, context)
  const nodes = parseCached(source).children
  const starts = nodes.map(({ position }, index) =>
    index === 0 ? 0 : position!.start.offset! - position!.start.column + 1,
  )

  return nodes.map((node, index) => {
    const text = source.slice(starts[index], starts[index + 1])
    const label = getDefinedLabel(node)
    return {
      type: node.type,
      heading: node.type === 'heading' ? { depth: node.depth, text: toPlainText(node) } : undefined,
      text,
      bytes: countBytes(text),
      isPublic: Boolean(publicLines[node.position!.start.line - 1]?.trim()),
      label,
      references: listReferences(node, text).filter(reference => reference !== label),
    }
  })
}

/** Reads the first blocks of a text, up to a public heading. A syntax tree of all of it could take gigabytes. */
function readNextBlocks(rest: string, context: ReadContext, windowLength: number): ArticleBlock[] {
  const end = rest.indexOf('\n', windowLength)
  if (end < 0) return parseWindow(rest, context)

  const blocks = parseWindow(rest.slice(0, end), context)
  // The window may end before a directive that hides its last section.
  const lastHeading = blocks.findLastIndex(({ heading }) => heading)
  const cut = blocks.findLastIndex(({ heading, isPublic }, index) => heading && isPublic && index < lastHeading)
  return cut > 0 ? blocks.slice(0, cut) : readNextBlocks(rest, context, 2 * windowLength)
}

function separateDefinitions(all: ArticleBlock[]): ArticleBlocks {
  const used = new Set(all.flatMap(({ references }) => references))
  const blocks: ArticleBlock[] = []
  const definitions = new Map<string, ArticleBlock>()

  for (const block of all) {
    const { label } = block
    if (label === undefined || !used.has(label)) blocks.push(block)
    // In Markdown, the first definition of a label counts.
    else if (!definitions.has(label)) definitions.set(label, detachDefinition(block))
  }
  return { blocks, definitions }
}

export async function readBlocks(
  article: SplitArticle,
  { file, maxBytes, hasOnlyDirectives, onProgress }: Required<SplitOptions>,
): Promise<ArticleBlocks> {
  const { body } = article
  const context = createReadContext(article, file)
  const windowLength = hasOnlyDirectives ? WINDOW_SHARE * maxBytes : body.length
  const windows: ArticleBlock[][] = []

  for (let offset = 0; body.slice(offset).trim() !== '';) {
    const rest = body.slice(offset)
    const blocks = reportInlineLimits(rest, file, () => readNextBlocks(rest, context, windowLength))
    windows.push(blocks)
    offset += blocks.reduce((length, { text }) => length + text.length, 0)
    await onProgress(offset / body.length)
  }
  return separateDefinitions(windows.flat())
}
