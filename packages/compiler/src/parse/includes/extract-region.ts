import type { RootContent } from 'mdast'
import { slug } from 'github-slugger'
import { decodeUrl } from '../../model/decode-url.ts'
import { getHeadingId } from '../../model/headings.ts'
import { parseCached } from '../markdown/parse.ts'

const RE_REGION_START =
  /(?:#\s?region|ANCHOR:|--8<-- \[start:|#docregion|\[START|tag::|snippet-start:?)\s*\[?([\w.,: -]*)/i
const RE_REGION_END = /#\s?endregion|ANCHOR_END:|--8<-- \[end:|#enddocregion|\[END|end::|snippet-end/i
/** In mdBook, MkDocs and Angular, a region without an end has the rest of the file. */
const RE_OPTIONAL_END = /ANCHOR:|--8<--|#docregion/
const RE_COMMENT_END = /--(?:>.*)?$/

export interface RegionLine {
  text: string
  /** In the whole file, from 0. */
  line: number
}

/** Returns the requested part of a file, dedented and without region markers. */
export function extractRegion(text: string, part: string): RegionLine[] | undefined {
  const lines = text
    .replace(/^\uFEFF/, '')
    .replace(/\r\n?/g, '\n')
    .replace(/\n+$/, '')
    .split('\n')
  if (part === '' || part === ':') return dedent(lines)
  const range = /^(\d*)(?:(:)(\d*))?$/.exec(part)
  if (range) {
    const first = Number(range[1] || 1)
    return dedent(lines.slice(first - 1, range[2] ? Number(range[3] || lines.length) : first), first - 1)
  }

  const names = lines.map(line => RE_REGION_START.exec(line)?.[1]?.replace(RE_COMMENT_END, '').trim())
  const firstWords = names.map(name => name?.split(/[\s,:]/)[0])
  const start = names.includes(part) ? names.indexOf(part) : firstWords.indexOf(part)
  if (start < 0) return undefined

  const others = new Set(firstWords.filter(name => name && name !== firstWords[start]))
  const end = lines.findIndex((line, at) => at > start && endsRegion(line, part, others))
  if (end < 0 && !RE_OPTIONAL_END.test(lines[start]!)) return undefined

  return dedent(lines.slice(start + 1, end < 0 ? undefined : end), start + 1)
}

/** An end marker counts unless it names only another region, so that a typo in it publishes less, not more. */
function endsRegion(line: string, name: string, others: Set<string | undefined>): boolean {
  const rest = line.split(RE_REGION_END)[1]
  if (rest === undefined) return false

  const words: string[] = rest.replace(RE_COMMENT_END, '').match(/[\w.-]+/g) ?? []
  return words.length === 0 || words.includes(name) || (isRegionMarker(line) && !others.has(words[0]))
}

/**
 * Returns a Markdown file's heading with its text and subsections, as Obsidian and VitePress include them.
 * `Setup#Linux` names a subsection.
 */
export function extractSection(text: string, path: string): RegionLine[] | undefined {
  let blocks = parseCached(text).children

  for (const name of path.split('#')) {
    const id = slug(decodeUrl(name).trim())
    const start = blocks.findIndex(block => block.type === 'heading' && slug(getHeadingId(block).normalize()) === id)
    // `^name` is a paragraph's ID.
    if (start < 0 || name.startsWith('^')) return undefined

    const depth = getDepth(blocks[start]!)
    const end = blocks.findIndex((block, index) => index > start && getDepth(block) <= depth)
    blocks = blocks.slice(start, end < 0 ? undefined : end)
  }
  return extractRegion(text, `${blocks[0]!.position!.start.line}:${blocks.at(-1)!.position!.end.line}`)
}

/** Lists the headings of the sections that contain a line, which counts from 1. */
export function listEnclosingHeadings(text: string, line: number): RootContent[] {
  let headings: RootContent[] = []

  for (const block of parseCached(text).children) {
    if (block.position!.start.line > line) break

    const depth = getDepth(block)
    if (depth !== Infinity) headings = [...headings.filter(heading => getDepth(heading) < depth), block]
  }
  return headings
}

function getDepth(block: RootContent): number {
  if (block.type === 'heading') return block.depth
  return Number((block.type === 'html' && /<h([1-6])\b/i.exec(block.value)?.[1]) || Infinity)
}

function isRegionMarker(text: string): boolean {
  return (RE_REGION_START.test(text) || RE_REGION_END.test(text)) && /^\s*(?:\/\/|[#;%*]|--|\/\*|<!--)/.test(text)
}

function dedent(lines: string[], firstLine = 0): RegionLine[] {
  const getIndent = (text: string) => text.length - text.trimStart().length
  const content = lines.flatMap((text, index) => (isRegionMarker(text) ? [] : [{ text, line: firstLine + index }]))
  const margin = content.reduce((least, { text }) => (text.trim() ? Math.min(least, getIndent(text)) : least), Infinity)

  return content.map(({ text, line }) => ({ text: text.slice(Math.min(margin, getIndent(text))), line }))
}
