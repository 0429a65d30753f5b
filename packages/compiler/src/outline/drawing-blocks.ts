/** A chat model can't write files, so its answer has each drawing in a code block with the file's name. */
import type { Diagnostic } from '../model/diagnostics.ts'
import type { ImageLookup, PartLookup } from '../model/image-lookup.ts'
import { decodeUrl } from '../model/decode-url.ts'
import { createHiddenLineTest } from '../parse/privacy/hidden-ranges.ts'
import { addPartAdapter } from '../transform/images/limit-drawings.ts'
import { findBlockName, findDrawingName, getBaseName, mentionsDrawing } from './drawing-names.ts'

export interface DrawingBlock {
  source: string
  /** The line of the opening fence. */
  line: number
  /** Its lines, with the name above it. */
  first: number
  last: number
  /** It is below a heading with `slide: hide`. */
  isHidden?: boolean
}

interface Fence {
  index: number
  marker: string
  info: string
}

export const RE_FENCE = /^ {0,3}(`{3,}|~{3,}(?!~))([^`]*)$/
const RE_HEADING = /^ {0,3}##?\s/
const RE_CHAPTER_HEADING = /^ {0,3}#\s/
const RE_HIDE_DIRECTIVE = /<!--\s*slide\s*:[^<>]*\bhide\b(?! start| end)/i
const RE_SVG_TAG = /<svg[\s>]/
/** A line with an image or a directive belongs to a slide. */
const RE_SLIDE_MARKUP = /!\[|<(?!!-- \S+ -->$)/
/** A blank line, a rule, "## Drawings" or "Here are the files:". */
const RE_LEAD_IN =
  /^(?:-{3,}|\*{3,}|#+ (?:\S+ )?(?:drawing|svg|file|dessin|fichier)s?:?|#+ shared parts:?|\**\p{L}[^<]*:\**)?$/iu

/** Returns the text of the slide that a 0-based line is in. */
function getSlideText(lines: readonly string[], position: number): string {
  const start = lines.slice(0, position).findLastIndex(line => RE_HEADING.test(line))
  const end = lines.findIndex((line, index) => index > position && RE_HEADING.test(line))
  return lines.slice(Math.max(0, start), end < 0 ? undefined : end).join('\n')
}

/** Whether `slide: hide` covers a 0-based line, in its slide or in the `#` section around that. */
function isInHiddenSection(lines: readonly string[], position: number): boolean {
  const chapter = lines.slice(0, position).findLastIndex(line => RE_CHAPTER_HEADING.test(line))
  const positions = chapter < 0 ? [position] : [position, chapter + 1]
  return positions.some(start => RE_HIDE_DIRECTIVE.test(getSlideText(lines, start)))
}

function listFences(lines: readonly string[], start: number): Fence[] {
  return lines.flatMap((line, index) => {
    const [, marker, info = ''] = RE_FENCE.exec(line) ?? []
    return marker && index > start ? [{ index, marker, info: info.trim() }] : []
  })
}

/** Whether a fence is part of an example, inside a longer fence. */
function isNested({ index, marker }: Fence, fences: readonly Fence[]): boolean {
  return Boolean(fences.findLast(other => other.index < index && other.marker.length > marker.length)?.info)
}

function endsInComment(lines: readonly string[]): boolean {
  return (
    lines.findLastIndex(line => line.trimStart().startsWith('<!--')) > lines.findLastIndex(line => line.includes('-->'))
  )
}

/**
 * Takes the drawings out of an outline's lines after `start`, and preserves line numbers. The name follows the fence,
 * is in a comment before `<svg>`, or is on the line above. Of two blocks with one name, the later is the correction.
 */
export function extractDrawingBlocks(
  lines: readonly string[],
  start: number,
): { rest: string[]; drawings: Map<string, DrawingBlock>; leadIns: string[] } {
  const rest = [...lines]
  const drawings = new Map<string, DrawingBlock>()
  const fences = listFences(lines, start)
  const isHiddenLine = createHiddenLineTest(lines.join('\n'))

  for (const [position, fence] of fences.entries()) {
    const end = fences[position + 1]?.index ?? lines.length
    const source = lines.slice(fence.index + 1, end).join('\n')
    const isSvg = fence.info !== '' ? RE_SVG_TAG.test(source) : source.trimEnd().endsWith('</svg>')
    if (!isSvg || !source.trimStart().startsWith('<') || isNested(fence, fences)) continue
    if (isHiddenLine(fence.index) || endsInComment(rest.slice(0, fence.index))) continue

    const above = lines.slice(0, fence.index).findLastIndex(line => line.trim() !== '')
    const caption = lines[above] ?? ''
    const name = findDrawingName([fence.info, source.split(RE_SVG_TAG)[0], caption].join('\n'))
    if (!name) continue

    const hasCaption =
      getBaseName(findDrawingName(caption) ?? '') === getBaseName(name) && !RE_SLIDE_MARKUP.test(caption)
    const first = (hasCaption ? above : fence.index) + 1
    rest.fill('', first - 1, end + 1)

    const isHidden = isInHiddenSection(rest, fence.index)
    if (!isHidden || !drawings.has(name))
      drawings.set(name, { source, line: fence.index + 1, first, last: end + 1, isHidden })
  }

  // What introduces the drawings after the last slide isn't part of that slide.
  const lastContent = rest.findLastIndex(line => !RE_LEAD_IN.test(line.trim()))
  const lastDrawing = Math.max(0, ...[...drawings.values()].map(({ line }) => line))
  const leadInStart = Math.max(start, lastContent) + 1
  const leadIns = rest.slice(leadInStart, lastDrawing).filter(line => /^\**\p{L}/u.test(line))
  rest.fill('', leadInStart, lastDrawing)

  return { rest, drawings, leadIns }
}

/**
 * Finds the 0-based line of a chat's remark after its drawings. Text after the last slide's own drawing may be its
 * closing line, so it counts only if another slide's drawing precedes it too.
 */
export function findClosingRemark(
  lines: readonly string[],
  drawings: ReadonlyMap<string, DrawingBlock>,
): number | undefined {
  const lastMarkup = lines.findLastIndex(line => RE_HEADING.test(line) || line.includes('<!--') || line.includes('!['))
  const lastSlide = decodeUrl(getSlideText(lines, lines.length)).normalize()
  const appended = [...drawings].filter(
    ([name, { line }]) => line > lastMarkup && !lastSlide.includes(getBaseName(name)),
  )

  const first = Math.min(...appended.map(([, { line }]) => line))
  const remark = lines.findIndex((line, index) => index >= first && line.trim() !== '')
  return remark < 0 ? undefined : remark
}

interface BlockLookupOptions {
  file: string
  findImage?: ImageLookup
  /** The URLs of the drawings that the article shows. They keep its parts, whatever the outline's blocks are named. */
  articleDrawings?: string[]
}

/** Creates a lookup that prefers an outline's blocks to files, and locates their problems in the outline. */
export function createBlockLookup(
  drawings: ReadonlyMap<string, DrawingBlock>,
  { file, findImage, articleDrawings = [] }: BlockLookupOptions,
): { find: ImageLookup; reportUnused: () => Diagnostic[] } {
  const unused = new Map(drawings)
  const articleNames = new Set(articleDrawings.map(findDrawingName))

  const findBlock: PartLookup = url => {
    const name = findBlockName(drawings, url)
    const block = drawings.get(name)
    if (!block) return undefined

    unused.delete(name)
    if (block.isHidden) return { problem: "can't use a code block in a hidden section. Move the block to a public one" }
    return { url: name, file, lineOffset: block.line, source: block.source }
  }
  const addBlocks =
    (findFile: PartLookup): PartLookup =>
    url =>
      findBlock(url) ?? findFile(url)

  const find: ImageLookup = (url, _source, access) => {
    const name = findBlockName(drawings, url)
    const block = drawings.get(name)
    unused.delete(name)

    const usesBlocks = block !== undefined || !articleNames.has(name)
    const found = findImage?.(url, block?.source, usesBlocks ? addPartAdapter(access, addBlocks) : access) ?? {
      problem: "can't be found",
    }
    if (!block || 'problem' in found || !found.drawing) return found
    return { ...found, drawing: { ...found.drawing, file, lineOffset: block.line } }
  }
  const hasUser = (name: string): boolean =>
    [...drawings].some(([other, { source }]) => other !== name && mentionsDrawing(source, name))
  const reportUnused = (): Diagnostic[] =>
    [...unused]
      .filter(([name]) => !hasUser(name))
      .map(([name, { line }]) => ({
        code: 'figure-unused',
        file,
        line,
        message: `no slide shows this drawing. Add ![What it shows](${name}) to one`,
      }))

  return { find, reportUnused }
}
