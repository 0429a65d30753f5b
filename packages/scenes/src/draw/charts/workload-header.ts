/** The top of a scene block: the command with its output, who acts, and the workloads in the API server. */
import type { ChartCard, WorkloadChart } from '../../frames/workload-chart-types.ts'
import type { Box, Shape } from '../shapes.ts'
import type { WorkloadLayout } from './workload-layout.ts'
import type { StagedPiece } from './workloads.ts'
import {
  apiServerFill,
  createPath,
  createText,
  edge,
  getColour,
  getHexagonPathData,
  ink,
  paper,
  red,
  round,
  soft,
  splitInTwoLines,
} from '../shapes.ts'
import { centreLabel, createBox, createLabel, drawComponentBox, fillBox, measureLabel } from './chart-builder.ts'
import {
  COMMAND,
  getCommandColumns,
  getCommandHeight,
  PORTRAIT_CARD_HEIGHT,
  wrapCommand,
  wrapOutput,
} from './workload-layout.ts'
import { getGroupStyle } from './workload-pods.ts'

const CARD_GAP = 5
const TITLE = { size: 18, weight: 600 }

function drawCommand({ command }: WorkloadChart, { width, isPortrait }: WorkloadLayout): StagedPiece[] {
  if (!command) return []
  const { isNew, elapsed, output, isError } = command
  const columns = getCommandColumns(width)
  const typed = wrapCommand(command, width, isPortrait)
  const printed = wrapOutput(output, width)
  const box = createBox(0, 0, width, getCommandHeight(typed.length + printed.length))
  const fill = isNew ? getColour('kubectl', 'on') : ink
  const getBaseline = (line: number) => 23 + line * COMMAND.lineHeight
  // SVG collapses ordinary spaces.
  const drawLine = (line: string, index: number, style: Parameters<typeof createText>[3]) =>
    createText(COMMAND.padding, getBaseline(index), line.replaceAll(' ', '\u00A0'), { mono: true, fill, ...style })
  const hasRoom = elapsed && (typed.at(-1)?.length ?? 0) + elapsed.length + 1 <= columns
  return [
    {
      id: 'command',
      stage: 'command',
      box,
      shapes: [
        fillBox(box, { fill: isNew ? getColour('kubectl') : getColour('kubectl', 'soft') }),
        ...typed.map((line, index) => drawLine(line, index, { weight: 650 })),
        ...printed.map((line, index) =>
          drawLine(line, typed.length + index, isError ? { fill: getColour('failure', 'soft') } : {}),
        ),
        ...(hasRoom
          ? [
              createText(width - COMMAND.padding, getBaseline(typed.length - 1), elapsed, {
                anchor: 'end',
                weight: 650,
                fill,
              }),
            ]
          : []),
      ],
    },
  ]
}

function drawActor({ actor }: WorkloadChart, { actor: box, apiServer, isPortrait }: WorkloadLayout): StagedPiece[] {
  if (!actor) return []
  const { shape, colour } = drawComponentBox(actor.program, { ...box, x: box.x + 1, w: box.w - 2 }, true)
  const style = { size: 19, weight: 650, fill: colour }
  const lines = measureLabel(actor.name, style) > box.w - 16 ? splitInTwoLines(actor.name) : [actor.name]
  const hue = getColour(actor.program)
  const [x, y] = [box.x + box.w / 2, box.y + box.h / 2]
  const arrow = isPortrait
    ? `M${x - 2} ${y}V${apiServer.y - 11}h-6l8 11l8 -11h-6V${y}z`
    : `M${x} ${y - 2}H${apiServer.x - 12}v-6l12 8l-12 8v-6H${x}z`
  const labels = lines.map((line, index) =>
    centreLabel({ ...box, y: box.y + (index - (lines.length - 1) / 2) * 21 }, line, style),
  )
  return [{ id: 'actor', stage: 'command', box, shapes: [createPath(arrow, { fill: hue }), shape, ...labels] }]
}

/** A hexagon has room for a tag such as `1.28`. A longer one gets a box. */
const HEXAGON_TAG_WIDTH = 42

const getTagWidth = (tag: string) => Math.max(HEXAGON_TAG_WIDTH, measureLabel(tag, { size: 18 }))
const getSwatchWidth = ({ swatch }: ChartCard) =>
  swatch ? (swatch.tag ? Math.ceil(getTagWidth(swatch.tag)) + 14 : 40) : 10

function drawSwatch({ swatch }: ChartCard, x: number, y: number, isPortrait: boolean): Shape[] {
  if (!swatch) return []
  const { fill, stroke, text } = getGroupStyle(swatch.colour)
  const style = { fill, stroke, width: 1.5 }
  if (!swatch.tag) return [createPath(getHexagonPathData(x, y, 13), style)]
  const width = getTagWidth(swatch.tag)
  return [
    isPortrait || width > HEXAGON_TAG_WIDTH
      ? fillBox(createBox(x - width / 2 - 2, y - 12, width + 4, 24), style)
      : createPath(getHexagonPathData(x, y, 24.5), style),
    createLabel(x, y + 6.3, swatch.tag, { size: 18, anchor: 'middle', fill: text }),
  ]
}

/** Lays cards out in a row. If it is full, empty ReplicaSets shrink to their swatch, and then names are shortened. */
function layOutCardRow(cards: readonly ChartCard[], area: Box, charts: readonly WorkloadChart[]): Box[] {
  // A card is as wide as its longest text in the scene, so that it doesn't move its neighbours.
  const measureCard = ({ id }: ChartCard) =>
    Math.max(
      ...charts
        .flatMap(chart => chart.cards.filter(card => card.id === id))
        .map(
          card =>
            getSwatchWidth(card) + Math.max(...[card.title, card.status].map(text => measureLabel(text, TITLE))) + 11,
        ),
    )
  const room = area.w - CARD_GAP * (cards.length - 1)
  let widths = cards.map(measureCard)
  const measureRow = (maxWidth = Infinity) => widths.reduce((total, width) => total + Math.min(width, maxWidth), 0)
  if (measureRow() > room) widths = cards.map(card => (card.isEmpty ? getSwatchWidth(card) : measureCard(card)))
  let limit = Math.max(...widths)
  while (measureRow(limit) > room) limit--
  let x = area.x
  return widths.map(wanted => {
    const box = createBox(x, area.y, Math.min(wanted, limit), area.h)
    x += box.w + CARD_GAP
    return box
  })
}

function drawCard(card: ChartCard, box: Box, hue: string, isPortrait: boolean): StagedPiece {
  const { id, title, status, isChanged, isFailed } = card
  const lead = getSwatchWidth(card)
  const [x, middle, maxWidth] = [box.x + lead, box.y + box.h / 2, box.w - lead - 6]
  const style = { size: 18, weight: isChanged ? 650 : 500, fill: isFailed ? red : isChanged ? hue : soft }
  const statusWidth = Math.min(measureLabel(status, style), maxWidth * 0.55)
  const labels = isPortrait
    ? [
        createLabel(x, middle + 6.3, title, { ...TITLE, maxWidth: maxWidth - statusWidth - 12 }),
        createLabel(box.x + box.w - 8, middle + 6.3, status, { ...style, anchor: 'end', maxWidth: statusWidth }),
      ]
    : [
        createLabel(x, middle - 5, title, { ...TITLE, maxWidth }),
        createLabel(x, middle + 18, status, { ...style, maxWidth }),
      ]
  return {
    id: `card/${id}`,
    stage: 'cards',
    box,
    shapes: [
      fillBox(box, { r: 6, fill: paper, stroke: isChanged ? hue : edge, width: isChanged ? 3 : 1.2 }),
      ...drawSwatch(card, round(box.x + lead / 2), round(middle), isPortrait),
      ...(maxWidth > 0 ? labels : []),
    ],
  }
}

function drawApiServer(
  chart: WorkloadChart,
  { apiServer: box, isPortrait }: WorkloadLayout,
  charts: readonly WorkloadChart[],
): StagedPiece[] {
  const colour = chart.isApiServerOff ? red : getColour('kube-apiserver')
  const style = chart.isApiServerOff ? { fill: paper, dash: '6 4.5' } : { fill: apiServerFill }
  const name = isPortrait ? [chart.labels.apiServer] : splitInTwoLines(chart.labels.apiServer)
  const inset = Math.max(...name.map(line => measureLabel(line, TITLE))) + 18
  const boxes = isPortrait
    ? chart.cards.map((_, row) =>
        createBox(box.x + 7, box.y + 32 + row * PORTRAIT_CARD_HEIGHT, box.w - 14, PORTRAIT_CARD_HEIGHT - CARD_GAP),
      )
    : layOutCardRow(chart.cards, createBox(box.x + inset, box.y + 6, box.w - inset - 7, box.h - 12), charts)
  const hue = chart.actor ? getColour(chart.actor.program) : ink
  return [
    {
      id: 'api',
      stage: 'command',
      box,
      shapes: [
        fillBox({ ...box, x: box.x + 1, w: box.w - 2 }, { ...style, stroke: colour, width: 1.5 }),
        ...name.map((line, row) =>
          createLabel(box.x + 10, box.y + (isPortrait ? 23 : 29) + row * 21, line, { ...TITLE, fill: colour }),
        ),
      ],
    },
    ...chart.cards.map((card, index) => drawCard(card, boxes[index] ?? box, hue, isPortrait)),
  ]
}

/** A command's output takes the place of the API server. */
export function drawHeader(
  chart: WorkloadChart,
  layout: WorkloadLayout,
  charts: readonly WorkloadChart[],
): StagedPiece[] {
  const below = chart.command?.output.length
    ? []
    : [...drawApiServer(chart, layout, charts), ...drawActor(chart, layout)]
  return [...below, ...drawCommand(chart, layout)]
}
