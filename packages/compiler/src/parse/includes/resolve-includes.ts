import type { Code, Nodes, RootContent } from 'mdast'
import type { TextLookup } from '../../model/compile-options.ts'
import type { IncludeOrigin } from '../../model/mdast.ts'
import type { PublicLinesReader } from '../privacy/public-lines.ts'
import type { Include, RegionLine } from './parse-include.ts'
import { createText, getEndLine, getStartLine, setPosition } from '../../model/nodes.ts'
import { INCLUDE_END, INCLUDE_START } from '../../model/sentinel-characters.ts'
import { findExposedLines } from '../privacy/find-exposed-lines.ts'
import { balanceRangeMarkers } from '../privacy/range-markers.ts'
import { extractRegion, getFileLanguage, parseInclude } from './parse-include.ts'

/** The Markdown of an included file. */
export interface IncludedText extends Pick<Include, 'address' | 'line'> {
  markdown: string
  /** Converts a line of `markdown` to one of the file. Both count from 1. */
  toFileLine: (line: number) => number
}

const RE_PLACEHOLDER = new RegExp(`${INCLUDE_START}(\\d+)${INCLUDE_END}`, 'g')
const RE_BLOCK_PLACEHOLDER = new RegExp(`^<!--${INCLUDE_START}(\\d+)${INCLUDE_END}-->$`)
export const RE_MARKDOWN: RegExp = /\.(?:md|mdx|markdown|mkd|qmd|rmd)$/i
/** Include syntax inside code blocks, and the languages in which it may be a literal example. */
const RE_IN_CODE = /^(?:\{\{#|;?-+8<|\{[!*])/
const RE_EXAMPLE_LANGUAGE = /^(?:$|te?xt|plain|md|markdown|html)/i
/** Maximum length of a file included inside a sentence, such as a version number. */
const MAX_INLINE = 80

export interface IncludeContext {
  inclusions: Include[]
  findText: TextLookup
  /** Parses an included Markdown file. Positions count from `bodyLine`. */
  parseBlocks: (included: IncludedText) => { blocks: RootContent[]; bodyLine: number }
  readPublicLines: PublicLinesReader
  reportMissing: (inclusion: Include) => void
  reportPrivate: (inclusion: Include) => void
}

function markIncluded<T extends Nodes>(node: T, inclusions: IncludeOrigin[]): T {
  if (inclusions.length === 0) return node
  const origins = inclusions.map(({ address, line, range }) => ({ address, line, range }))
  const includes = [...origins, ...(node.data?.includes ?? [])]
  return { ...node, data: { ...node.data, includes } }
}

function joinLines(lines: RegionLine[]): string {
  return lines.map(({ text }) => text).join('\n')
}

/** Replaces include placeholders: Markdown files with their blocks, other files with a code block. */
export function resolveIncludes(blocks: RootContent[], context: IncludeContext): RootContent[] {
  const { inclusions, findText, parseBlocks, reportMissing: leaveOut } = context
  const loadLines = (inclusion: Include): RegionLine[] | undefined => {
    const found = findText(inclusion.address)
    const part = found === undefined ? undefined : extractRegion(found, inclusion.part)
    if (found === undefined || part === undefined) {
      leaveOut(inclusion)
      return undefined
    }

    const isPartOfMarkdown = Boolean(inclusion.part) && RE_MARKDOWN.test(inclusion.address)
    const exposed = new Set(isPartOfMarkdown ? findExposedLines(found, part, context.readPublicLines) : [])
    if (exposed.size > 0) context.reportPrivate(inclusion)

    return part.map(line => (exposed.has(line) ? { ...line, text: '' } : line))
  }
  const loadText = (inclusion: Include): string => joinLines(loadLines(inclusion) ?? [])

  const includeBlocks = (inclusion: Include, { position }: Nodes): RootContent[] => {
    const lines = loadLines(inclusion)
    if (lines === undefined) return []
    const content = joinLines(lines)
    const isMarkdown = RE_MARKDOWN.test(inclusion.address) && !inclusion.lang
    const markdown = isMarkdown && inclusion.part ? balanceRangeMarkers(content) : content

    const addedLines = markdown.slice(0, markdown.indexOf(content)).split('\n').length - 1
    const toFileLine = (line: number) => (lines[Math.min(line - addedLines, lines.length) - 1]?.line ?? 0) + 1
    const place = (node: RootContent, first: number, last: number): RootContent => {
      const range = { first: toFileLine(first), last: toFileLine(last) }
      return markIncluded(setPosition([node], position)[0]!, [{ ...inclusion, range }])
    }

    if (!isMarkdown) {
      const code: Code = { type: 'code', lang: inclusion.lang ?? getFileLanguage(inclusion.address), value: content }
      return [place(code, 1, lines.length)]
    }
    const parsed = parseBlocks({ ...inclusion, markdown, toFileLine })
    return parsed.blocks.map(block => place(block, getStartLine(block, parsed), getEndLine(block, parsed)))
  }

  const includeInline = (_: string, number: string): string => {
    const content = loadText(inclusions[Number(number)]!).trim()
    if (content.length <= MAX_INLINE && !content.includes('\n')) return content
    leaveOut(inclusions[Number(number)]!)
    return ''
  }

  /**
   * Handles a code block that contains include lines, as in mdBook and MkDocs. If the file is missing the block is
   * dropped, unless it may be an example of the syntax.
   */
  const includeInCode = (node: Code): Code[] => {
    const lines = node.value.split('\n').map((line, i) => {
      const inclusion = parseInclude(line, (node.position?.start.line ?? 1) + i)
      const found = inclusion && RE_IN_CODE.test(inclusion.tag) ? loadText(inclusion) : undefined
      return { line, found, inclusion }
    })
    const isEmpty = lines.every(({ line, found }) => found === '' || line.trim() === '')
    if (isEmpty && !RE_EXAMPLE_LANGUAGE.test(node.lang ?? '')) return []
    const value = lines.map(({ line, found }) => found || line).join('\n')
    const used = lines.flatMap(({ found, inclusion }) => (found && inclusion) || [])
    return [markIncluded({ ...node, value }, used)]
  }

  const resolveNode = (node: Nodes): Nodes[] => {
    if (node.type === 'html') {
      const number = RE_BLOCK_PLACEHOLDER.exec(node.value.trim())?.[1]
      return number === undefined ? [node] : includeBlocks(inclusions[Number(number)]!, node)
    }
    if (node.type === 'code') return /\{\{#|-8<-|\{[!*]/.test(node.value) ? includeInCode(node) : [node]
    if (node.type === 'text' && node.value.includes(INCLUDE_START)) {
      const used = [...node.value.matchAll(RE_PLACEHOLDER)].map(([, number]) => inclusions[Number(number)]!)
      return [markIncluded(createText(node.value.replace(RE_PLACEHOLDER, includeInline)), used)]
    }
    return 'children' in node
      ? [{ ...node, children: (node.children as Nodes[]).flatMap(resolveNode) } as Nodes]
      : [node]
  }
  return blocks.flatMap(resolveNode) as RootContent[]
}
