import type { Code } from 'mdast'
import type { Arrangement, SlideContent, SlideSpace } from './definition.ts'
import { createText } from '../../model/nodes.ts'
import { countGutterColumns } from '../../text/code/line-marks.ts'
import { resolveCodeLanguage } from '../../text/code/resolve-language.ts'
import { code as codeType, columns, padding } from '../../text/measure/geometry.ts'
import { countCodeColumns, countLines, toTextRuns } from '../../text/measure/text-metrics.ts'
import { findSideTitleSize, getFigureHeight, measureClosing } from './measure.ts'

/** The height that the bar with the file name adds. */
const FILE_BAR_HEIGHT = 38

export function measureFileBar(code: Code): number {
  return code.data?.title ? FILE_BAR_HEIGHT : 0
}

/** Font sizes in px for code with no wrapped line. The largest is about that of a title. */
export const UNWRAPPED_CODE_SIZES = [40, 36, 32, 28, 25, 22, 20, 18, 16]

/** Matches a run of blank lines too long for a slide. */
export const RE_BLANK_RUN = /(?:^|\n)(?:[ \t]*\n){8,}/g

/** The parts of split code stay alike, and runs of blank lines have to be collapsed first. */
function findWholeCode({ figure }: SlideContent): Code | undefined {
  return figure?.type === 'code' && !figure.data?.part && figure.value.search(RE_BLANK_RUN) < 0 ? figure : undefined
}

/** Finds the largest size at which the code fits without wrapping a line. */
export function findUnwrappedSize(
  code: Code,
  sizes: readonly number[],
  width: number,
  height: number,
  leading = codeType.lineHeight,
): number | undefined {
  const lines = code.value.split('\n')
  const gutter = countGutterColumns(code)
  const tall = sizes.filter(size => lines.length * size * leading <= height)
  return tall.find(size => lines.every(line => (gutter + countCodeColumns(line)) * size * 0.6 <= width))
}

const TERMINAL = { x: 28, y: 16, leading: 1.5, minSize: 18 }

export function arrangeTerminal(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const code = findWholeCode(content)
  const isSession = code && ['console', 'shellsession'].includes(resolveCodeLanguage(code.lang ?? '') ?? '')
  if (!code || !(space.isRequested || (isSession && !code.data?.title))) return undefined
  const height = getFigureHeight(content, space) - 2 * TERMINAL.y
  const sizes = UNWRAPPED_CODE_SIZES.filter(size => size >= TERMINAL.minSize)
  const size = findUnwrappedSize(code, sizes, columns.full - 2 * TERMINAL.x, height, TERMINAL.leading)
  return size ? { sizes: { code: size } } : undefined
}

const TALL = { title: 252, width: 576, height: 490 }
/** At this size, code is legible enough below a title. */
const FULL_WIDTH_SIZE = 18

/** Long, narrow code beside its title, where it has the slide's full height. */
export function arrangeTallCode(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const code = findWholeCode(content)
  if (!code) return undefined
  const bar = measureFileBar(code)
  const height = TALL.height - space.footnoteHeight - bar - measureClosing(content.closing, TALL.width)
  const size = findUnwrappedSize(code, [25, 22, 20, 18, 16], TALL.width, height)
  if (!size) return undefined
  const fitsBelow = findUnwrappedSize(
    code,
    [Math.min(size, FULL_WIDTH_SIZE)],
    columns.full,
    getFigureHeight(content, space) - bar,
  )
  const title = fitsBelow && !space.isRequested ? undefined : findSideTitleSize(content, space, TALL.title, [38, 32])
  const codeFile = code.data?.title
  return title ? { sizes: { title, code: size }, props: codeFile ? { codeFile } : {} } : undefined
}

/** A panel of code that shares its slide. Without a closing line, it takes `extraHeight` from the bottom margin. */
export const PANEL = { gap: 24, titleSize: 20, titleHeight: 34, padding: 12, extraHeight: 18 }
/** The line heights of such a panel, in em: airy if there is room. */
const LEADING = { min: 1.3, max: 1.6 }

export function wrapsTitle(title: string, width: number): boolean {
  return countLines(toTextRuns([createText(title)], PANEL.titleSize, 560), width) > 1
}

export function getPanelRoom(content: SlideContent, space: SlideSpace): number {
  return getFigureHeight(content, space) + (content.closing.length > 0 ? 0 : PANEL.extraHeight)
}

/** Finds a line height in whole px, which leaves no seams between highlighted lines. Undefined if the lines don't fit. */
export function findRowHeight(lineCount: number, size: number, room: number): number | undefined {
  const height = Math.floor(Math.min(size * LEADING.max, (room - 2 * PANEL.padding) / lineCount))
  return height >= size * LEADING.min ? height : undefined
}

/** Short code stays close to the size of long code on the next slide. */
const PAIR_SIZES = UNWRAPPED_CODE_SIZES.filter(size => size <= 25)

/** An outline's two narrow code blocks, side by side. An article's are steps, which read from top to bottom. */
export function arrangeCodePair(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const { figures } = content
  if (!space.isVerbatim || figures.length !== 2 || !figures.every(block => block.type === 'code')) return undefined

  const width = (columns.full - PANEL.gap) / 2
  const titles = figures.flatMap(code => code.data?.title ?? [])
  if (titles.some(title => wrapsTitle(title, width))) return undefined

  const room = getPanelRoom(content, space) - (titles.length > 0 ? PANEL.titleHeight : 0)
  const lineCount = Math.max(...figures.map(({ value }) => value.split('\n').length))
  const size = PAIR_SIZES.filter(size => findRowHeight(lineCount, size, room)).find(size =>
    figures.every(code => findUnwrappedSize(code, [size], width - 2 * padding.code.x, Infinity)),
  )

  return size ? { sizes: { code: size }, props: { rowHeight: findRowHeight(lineCount, size, room)! } } : undefined
}
