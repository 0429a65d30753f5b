import type { Shape } from '../../../src/kubernetes/view/draw/shapes.ts'
import type { Language } from '../../../src/locales/translate.ts'
import type { IllustrationFrame, IllustrationPart } from './frame-parts.ts'
import {
  createPath,
  createRect,
  createSymbol,
  createText,
  edge,
  faint,
  ink,
  paper,
  raised,
  soft,
} from '../../../src/kubernetes/view/draw/shapes.ts'
import { getMessages } from '../../../src/locales/messages.ts'
import { createPart } from './frame-parts.ts'
import { drawLines, middle } from './shapes.ts'

/** Certified Kubernetes offerings by kind. A test checks them against talk/article/landscape.json. */
export const CERTIFIED_OFFERINGS = { managed: 62, distribution: 60, installer: 16 }

const ROWS = ['apps', 'nodes', 'control-plane', 'support']
const CELL = { w: 229, h: 38 }
const CASE = { top: 256, bottom: 380 }
const getLeft = (column: number) => 167 + column * 236
const getCenterX = (column: number) => getLeft(column) + CELL.w / 2
const getTop = (row: number) => 68 + row * 42

function drawCellLabel(column: number, row: number, label: string, fill: string): Shape {
  return createText(getCenterX(column), getTop(row) + 26, label, { ...middle, size: 21, weight: 650, fill })
}

/** Draws a cell that someone else runs, entirely or in part. */
function drawCell(column: number, row: number, label: string, isShared = false): Shape[] {
  const style = isShared ? { fill: faint } : { fill: paper, stroke: edge, width: 1.5 }
  return [
    createRect(getLeft(column), getTop(row), CELL.w, CELL.h, { r: 6, ...style }),
    drawCellLabel(column, row, label, ink),
  ]
}

/** Draws everything that you run as one area, with a ringing phone. */
function drawOwnArea(label: string): Shape[] {
  const getBottom = (row: number) => getTop(row) + CELL.h
  return [
    createPath(
      `M${getLeft(0)} ${getTop(0)}H868V${getBottom(3)}H${getLeft(2)}V${getBottom(2)}H${getLeft(1)}` +
        `V${getBottom(0)}H${getLeft(0)}z`,
      { fill: ink },
    ),
    createRect(566, 105, 28, 48, { r: 5, stroke: paper, width: 4 }),
    createPath('M577 145h6M555 115q-7 14 0 28M605 115q7 14 0 28', { stroke: paper, width: 4 }),
    createText(626, 145, label, { size: 48, weight: 720, fill: paper }),
    drawCellLabel(0, 0, label, paper),
    drawCellLabel(2, 3, label, paper),
  ]
}

/** Who runs each layer of a cluster, by kind of offering, followed by the article's two examples. */
export function drawWhoRunsWhat(language: Language): IllustrationFrame[] {
  const t = getMessages('illustrations.who-runs-what', language)
  const total = Object.values(CERTIFIED_OFFERINGS).reduce((sum, count) => sum + count)
  const table = createPart('table', [
    drawLines(0, 29, t('certified', { count: total }), { fill: soft }),
    ...Object.entries(CERTIFIED_OFFERINGS).map(([kind, count], column) => [
      createText(getCenterX(column), 27, t(`offers.${kind}.name`, { count }), { ...middle, size: 24, weight: 700 }),
      createText(getCenterX(column), 54, t(`offers.${kind}.examples`), { ...middle, size: 20, fill: soft }),
    ]),
    ROWS.map((key, row) => createText(0, getTop(row) + 26, t(`parts.${key}`), { size: 20, weight: 650 })),
    drawOwnArea(t('operators.you')),
    drawCell(0, 1, t('operators.shared'), true),
    drawCell(0, 2, t('operators.provider')),
    drawCell(0, 3, t('operators.provider')),
    drawCell(1, 3, t('operators.vendor')),
  ])
  /** Draws a callout that points at the columns it applies to. */
  function drawCase(key: string, symbol: 'cloud-provider' | 'node', left: number, columns: number[]): IllustrationPart {
    const pointers = columns.map(column => `H${getCenterX(column) - 12}l12 -14l12 14`).join('')
    return createPart(key, [
      createPath(
        `M${left + 1} ${CASE.top}${pointers}H${getLeft(columns.at(-1)!) + CELL.w - 1}V${CASE.bottom}H${left + 1}z`,
        {
          fill: raised,
          stroke: edge,
          width: 1.5,
        },
      ),
      createSymbol(symbol, left + 15, CASE.top + 12, 26, ink),
      createText(left + 50, CASE.top + 33, t(`cases.${key}.name`), { size: 22, weight: 700 }),
      drawLines(left + 15, CASE.top + 61, t(`cases.${key}.text`)),
    ])
  }
  const parts = [
    table,
    drawCase('ovhcloud', 'cloud-provider', 0, [0]),
    drawCase('bare-metal', 'node', getLeft(1), [1, 2]),
  ]
  const descriptions = [t('description'), t('cases.ovhcloud.text'), t('cases.bare-metal.text')]
  return parts.map((_, step) => ({
    parts: parts.slice(0, step + 1),
    says: t(`captions.step-${step + 1}`),
    altText: descriptions
      .slice(0, step + 1)
      .join(' ')
      .replaceAll('\n', ' '),
  }))
}
