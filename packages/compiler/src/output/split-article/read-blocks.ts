import type { RootContent } from 'mdast'
import type { SplitArticle } from '../../parse/frontmatter/frontmatter.ts'
import { walkTree } from '../../model/tree.ts'
import { createReadContext } from '../../parse/context.ts'
import { parseCached } from '../../parse/markdown/parse.ts'
import { RANGE_END, RANGE_START } from '../../parse/privacy/range-markers.ts'
import { readPublicLines } from '../../parse/read-body.ts'

/** A top-level block of an article. */
export interface ArticleBlock {
  node: RootContent
  /** Its source, with the blank lines after it. */
  text: string
  bytes: number
  /** Whether it starts in public text, so that no private text continues across its start. */
  isPublic: boolean
  /** The labels of the footnotes and links that it refers to. A footnote's starts with `^`. */
  references: string[]
}

export interface ArticleBlocks {
  /** Without the definitions that something refers to. */
  blocks: ArticleBlock[]
  /** By label. One that was hidden is in a hidden range of its own. */
  definitions: Map<string, ArticleBlock>
}

const encoder = new TextEncoder()

export const countBytes = (text: string): number => encoder.encode(text).length

function listReferences(block: RootContent): string[] {
  const labels: string[] = []
  walkTree(block, node => {
    if (node.type === 'footnoteReference') labels.push(`^${node.identifier}`)
    if (node.type === 'linkReference' || node.type === 'imageReference') labels.push(node.identifier)
  })
  return labels
}

function getDefinedLabel({ node }: ArticleBlock): string | undefined {
  if (node.type === 'footnoteDefinition') return `^${node.identifier}`
  return node.type === 'definition' ? node.identifier : undefined
}

/** Prepares a definition to stand in any place. */
function detachDefinition(block: ArticleBlock): ArticleBlock {
  const source = `${block.text.trim()}\n\n`
  const text = block.isPublic ? source : `${RANGE_START}\n\n${source}${RANGE_END}\n\n`
  return { ...block, text, bytes: countBytes(text) }
}

export function readBlocks(article: SplitArticle, file: string): ArticleBlocks {
  const { body } = article
  const publicLines = readPublicLines(body, createReadContext(article, file))
  const nodes = parseCached(body).children
  const starts = nodes.map(({ position }) => position!.start.offset! - position!.start.column + 1)

  const all = nodes.map((node, index): ArticleBlock => {
    const text = body.slice(starts[index], starts[index + 1])
    const isPublic = Boolean(publicLines[node.position!.start.line - 1]?.trim())
    return { node, text, bytes: countBytes(text), isPublic, references: listReferences(node) }
  })

  const used = new Set(all.flatMap(({ references }) => references))
  const blocks: ArticleBlock[] = []
  const definitions = new Map<string, ArticleBlock>()
  for (const block of all) {
    const label = getDefinedLabel(block)
    if (label === undefined || !used.has(label)) blocks.push(block)
    // In Markdown, the first definition of a label counts.
    else if (!definitions.has(label)) definitions.set(label, detachDefinition(block))
  }
  return { blocks, definitions }
}
