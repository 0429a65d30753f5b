/** The verdict above a jar, and the name and labels below it. Lengths are in px. */
import type { LabelStyle } from '../charts/chart-builder.ts'
import type { Box, Shape } from '../shapes.ts'
import type { Jar, JarLabel, JarLayout, JarVerdict } from './jar-types.ts'
import { createLabel, measureLabel } from '../charts/chart-builder.ts'
import { fitFontSize, LINE_HEIGHT, pickFittingText, wrapFittingText } from '../charts/fit-text.ts'
import { createCross, createRect, createTick, getColour, ink, paper, red, round, served, soft } from '../shapes.ts'
import { drawTrophy } from './icons.ts'

export const NAME_STYLE = { size: 22, weight: 700 }
/** On each side of a column's text. */
export const TEXT_MARGIN = 4

const ACCENT = getColour('kube-scheduler')
const VERDICT_COLOURS = { passed: served, failed: red, chosen: ACCENT, leading: ACCENT, neutral: soft }
const VERDICT = { size: 22, figureSize: 30, figureGap: 4, figureRise: 6, wideShare: 1.5, padding: 5, baseline: 18 }
const ICON = { radius: 11, width: 28, trophySize: 26 }
const INLINE_SIZE = { min: 18, max: 19 }
/** A column narrower than this may need a third line. */
const NARROW_WIDTH = 150
const LABEL = { size: 18, separator: ' · ', baseline: 17 }

interface VerdictLayout {
  lines: string[]
  style: LabelStyle
  iconWidth: number
  figureWidth: number
  /** Of each line, without the icon. */
  widths: number[]
  width: number
  height: number
}

export function layOutVerdict({ kind, texts, figure, isWide }: JarVerdict, columnWidth: number): VerdictLayout {
  const iconWidth = kind === 'leading' || kind === 'neutral' ? 0 : ICON.width
  const figureWidth = figure ? measureLabel(figure, { size: VERDICT.figureSize, weight: 700 }) + VERDICT.figureGap : 0
  const maxWidth = columnWidth * (isWide ? VERDICT.wideShare : 1) - 2 * TEXT_MARGIN - iconWidth
  const weight = kind === 'neutral' || figure ? 600 : 700

  // The text goes below a figure unless it fits beside it.
  const isBeside = measureLabel(texts[0]!, { size: 18, weight }) <= maxWidth - figureWidth
  const wrapped = wrapFittingText(texts, maxWidth, columnWidth < NARROW_WIDTH ? 3 : 2, { weight })
  const lines = figure && !isBeside ? ['', ...wrapped] : wrapped
  const largest = lines.length > 1 || figure ? 20 : VERDICT.size
  const size = fitFontSize(lines, maxWidth - (isBeside ? figureWidth : 0), { size: largest, weight })

  const height = lines.length * LINE_HEIGHT + 2 * VERDICT.padding + (figure ? VERDICT.figureRise : 0)
  const style = { size, weight, maxWidth, fill: VERDICT_COLOURS[kind] }
  const widths = lines.map((line, row) => Math.min(maxWidth, measureLabel(line, style) + (row === 0 ? figureWidth : 0)))

  return { lines, style, iconWidth, figureWidth, widths, width: iconWidth + Math.max(...widths), height }
}

function drawVerdictIcon(kind: JarVerdict['kind'], x: number, y: number): Shape[] {
  const { radius } = ICON
  if (kind === 'failed') return createCross(x, y, radius + 1)
  if (kind === 'chosen') return drawTrophy(x, y, ICON.trophySize, ACCENT)
  if (kind !== 'passed') return []

  const disc = createRect(x - radius, y - radius, 2 * radius, 2 * radius, { r: radius, fill: served })
  return [disc, createTick(x, y, paper, radius)]
}

export function drawVerdict(verdict: JarVerdict, box: Box): Shape[] {
  const { lines, style, iconWidth, figureWidth, widths, width, height } = layOutVerdict(verdict, box.w)
  const left = box.x + (box.w - width) / 2
  const getLeft = (row: number) => left + iconWidth + (iconWidth ? 0 : (width - widths[row]!) / 2)
  const top = box.y + (box.h + height) / 2 - VERDICT.padding - lines.length * LINE_HEIGHT
  const getBaseline = (row: number) => top + VERDICT.baseline + row * LINE_HEIGHT

  const figureStyle = { size: VERDICT.figureSize, weight: 700, fill: style.fill }
  return [
    ...drawVerdictIcon(verdict.kind, round(left + ICON.radius), round(box.y + box.h / 2)),
    ...(verdict.figure ? [createLabel(getLeft(0), getBaseline(0), verdict.figure, figureStyle)] : []),
    ...lines.flatMap((line, row) =>
      line ? createLabel(getLeft(row) + (row === 0 ? figureWidth : 0), getBaseline(row), line, style) : [],
    ),
  ]
}

/** On one line, which may fill the box. If no text fits, the icon stands alone. */
export function drawInlineVerdict(kind: JarVerdict['kind'], texts: readonly string[], box: Box): Shape[] {
  const measure = (text: string, size: number) => measureLabel(text, { size, weight: 700 }) + ICON.width + 1
  const text = texts.find(candidate => measure(candidate, INLINE_SIZE.min) <= box.w) ?? ''
  const width = Math.min(box.w, measure(text, INLINE_SIZE.max)) + 2 * TEXT_MARGIN

  return drawVerdict({ kind, texts: [text] }, { ...box, x: box.x + (box.w - width) / 2, w: width })
}

export function wrapName({ name }: Jar, columnWidth: number): string[] {
  const lines = wrapFittingText([name], columnWidth - 2 * TEXT_MARGIN, 2, NAME_STYLE)
  if (lines.join('').replaceAll(' ', '') === name.replaceAll(' ', '')) return lines

  // Names often differ only in their last characters.
  const middle = Math.ceil(name.length / 2)
  return [name.slice(0, middle), name.slice(middle)]
}

function getLabelStyle({ isEmphasized, isStruck }: JarLabel): LabelStyle {
  return { size: LABEL.size, weight: isEmphasized ? 700 : 500, fill: isStruck ? soft : ink }
}

function measureLabels(labels: readonly JarLabel[]): number {
  const widths = labels.map(label => measureLabel(label.texts[0]!, getLabelStyle(label)))
  return widths.reduce((total, width) => total + width + measureLabel(LABEL.separator, { size: LABEL.size }))
}

/** Returns the labels of each line. The capacity is one of them, unless the cells show it. */
export function wrapLabels(
  { capacity, labels = [] }: Jar,
  columnWidth: number,
  { cells, maxLabelLines }: Pick<JarLayout, 'cells' | 'maxLabelLines'>,
): JarLabel[][] {
  const hasCapacity = capacity && !(cells === 'icons' && capacity.resource === 'cpu')
  const lines: JarLabel[][] = []

  for (const label of hasCapacity ? [{ texts: [capacity.text] }, ...labels] : labels) {
    const line = lines.at(-1)
    if (line && measureLabels([...line, label]) <= columnWidth - 2 * TEXT_MARGIN) line.push(label)
    else lines.push([label])
  }

  const hiddenCount = lines.slice(maxLabelLines).flat().length
  if (hiddenCount === 0) return lines

  const [last, ...dropped] = lines[maxLabelLines - 1]!
  const texts = last!.texts.map(text => `${text} +${hiddenCount + dropped.length}`)
  return [...lines.slice(0, maxLabelLines - 1), [{ ...last, texts }]]
}

export function drawLabelLine(labels: readonly JarLabel[], box: Box): Shape[] {
  const maxWidth = box.w - 2 * TEXT_MARGIN
  const baseline = box.y + LABEL.baseline
  const separatorWidth = measureLabel(LABEL.separator, { size: LABEL.size })
  let left = box.x + (box.w - measureLabels(labels)) / 2

  return labels.flatMap((label, index) => {
    const style: LabelStyle = { ...getLabelStyle(label), anchor: 'middle', maxWidth, struck: label.isStruck }
    const width = measureLabels([label])
    const text = createLabel(left + width / 2, baseline, pickFittingText(label.texts, maxWidth, style), style)
    const separator = createLabel(left - separatorWidth / 2, baseline, '·', { ...style, weight: 500, struck: false })

    left += width + separatorWidth
    return [...(index > 0 ? [separator] : []), text]
  })
}
