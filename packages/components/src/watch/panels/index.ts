/** Draws a watch with its own input: etcd's revisions, the API server, and what each watcher has received. */
import type { Translate } from '#client/translate'
import type { ChartCanvas } from '#scenes/charts'
import type { Box, LocalizedFrame, Motion } from '#scenes/shapes'
import type { Card, PanelsChart, PanelsLayout, Row } from './layout.ts'
import type { Beat } from './timing.ts'
import { centreLabel, createLabel, fadeIn, fillBox, LEAD, morph, wrapOutput } from '#scenes/charts'
import { apiServerFill, createCross, createText, getColour, ink, paper, splitInTwoLines } from '#scenes/shapes'
import { API_TITLE_HEIGHT, drawArrows } from './draw-arrows.ts'
import { drawEtcd, formatRevisions, layOutCards, selectFittingCards } from './draw-etcd.ts'
import { drawPanel, layOutRows } from './draw-panel.ts'
import { drawWindow } from './draw-window.ts'
import { layOutPanels } from './layout.ts'
import { drawFittedText, LINE_HEIGHT, MIN_SIZE } from './text.ts'
import { findBeat, planBeats } from './timing.ts'

/** Earlier rows and cards make room before anything else moves. */
const SCROLL = morph(0, LEAD)
/** In px. */
const API_BASELINES = [16, 33]
const OUTPUT = { x: 12, baseline: 18 }
const CROSS = { radius: 13, offset: 62 }

/** Each step is drawn by itself, and a layout measures all of them. */
const layouts = new WeakMap<readonly LocalizedFrame[], PanelsLayout[]>()

const listCharts = (frames: readonly LocalizedFrame[]) =>
  frames.flatMap(({ chart }) => (chart?.type === 'watch-panels' ? [chart] : []))

function drawApiServer(canvas: ChartCanvas, { apiServer }: PanelsChart, box: Box): void {
  const isStopped = apiServer === 'stopped'
  const name = canvas.t('api-server')
  const frame = isStopped ? { fill: paper, dash: '7 5' } : { fill: apiServerFill }
  const centre = box.x + box.w / 2

  if (canvas.isPortrait) {
    const colour = getColour('kube-apiserver')
    const label = centreLabel(box, name, { weight: 700, fill: colour })
    const cross = isStopped ? createCross(centre / 2, box.y + box.h / 2) : []
    return canvas.add('api', box, [fillBox(box, { ...frame, stroke: colour, width: 2 }), label, cross])
  }

  const style = { size: MIN_SIZE, weight: 700, anchor: 'middle', fill: getColour('kube-apiserver', 'on') } as const
  canvas.add('api', box, [
    drawWindow(box, API_TITLE_HEIGHT, 'kube-apiserver', frame),
    splitInTwoLines(name).map((text, line) =>
      createLabel(centre, box.y + API_BASELINES[line]!, text, { ...style, maxWidth: box.w }),
    ),
    isStopped ? createCross(centre, box.y + CROSS.offset, CROSS.radius) : [],
  ])
}

function drawBanner(canvas: ChartCanvas, text: string, box: Box): void {
  const frame = fillBox(box, { r: 6, fill: paper, stroke: ink, width: 1.5, dash: '7 5' })
  const style = { size: MIN_SIZE, weight: 600, anchor: 'middle', fill: ink } as const

  canvas.add('banner', box, [frame, drawFittedText(box, [{ text, style }])])
}

function drawOutput(canvas: ChartCanvas, { lines, isError }: NonNullable<PanelsChart['output']>, box: Box): void {
  const style = {
    size: MIN_SIZE,
    mono: true,
    fill: isError ? getColour('failure', 'soft') : getColour('kubectl', 'on'),
  }
  // SVG collapses ordinary spaces.
  const texts = wrapOutput(lines, box.w).map((line, row) =>
    createText(box.x + OUTPUT.x, box.y + OUTPUT.baseline + row * LINE_HEIGHT, line.replaceAll(' ', '\u00A0'), style),
  )

  canvas.add('output', box, [fillBox(box, { r: 6, fill: getColour('kubectl') }), texts], fadeIn(0))
}

function animateCard(beats: readonly Beat[], card: Card): Motion {
  const time = beats.find(beat => beat.card === card)?.times.store
  return time ? fadeIn(...time) : SCROLL
}

export function drawWatchPanels(canvas: ChartCanvas, chart: PanelsChart, frames: readonly LocalizedFrame[]): void {
  const charts = listCharts(frames)
  const stepLayouts = layouts.get(frames) ?? layOutPanels(charts, canvas.width)
  layouts.set(frames, stepLayouts)

  const layout = stepLayouts[charts.indexOf(chart)]!
  const beats = planBeats(chart)
  const cards = layOutCards(canvas.isPortrait ? selectFittingCards(chart.cards, layout.etcd) : chart.cards, layout.etcd)
  const animateArrival = (row: Row) => fadeIn(...findBeat(beats, row).times.receive!)

  const command = { text: `$ ${chart.command}`, style: { mono: true, fill: ink } }
  if (chart.command) canvas.add('command', layout.command, drawFittedText(layout.command, [command]), fadeIn(0))
  if (chart.output) drawOutput(canvas, chart.output, layout.output)
  if (chart.banner) drawBanner(canvas, chart.banner, layout.banner)

  drawEtcd(canvas, layout.etcd, cards, card => animateCard(beats, card))
  if (chart.apiServer) drawApiServer(canvas, chart, layout.api)

  for (const [index, panel] of chart.panels.entries()) {
    drawPanel(canvas, panel, layout.panels[index]!, {
      id: `panel/${index}`,
      eventColour: getColour(chart.apiServer ? 'kube-apiserver' : 'etcd'),
      getMotion: row => (row.isNew ? animateArrival(row) : SCROLL),
      getHighlightMotion: animateArrival,
    })
  }

  const rows = chart.panels.map((panel, index) => layOutRows(panel, layout.panels[index]!))
  drawArrows({ canvas, chart, layout, cards, rows, beats })
}

const joinWords = (words: readonly (string | false | undefined)[], separator = ' ') =>
  words.filter(Boolean).join(separator)

/** The command, etcd's cards and each panel's rows as text, one per line. */
export function describeWatchPanels(chart: PanelsChart, translate: Translate): string {
  const { banner, command, output, cards, panels } = chart
  const describeCard = (card: Card) => {
    const { subject, details, writer, kind, isCompacted } = card
    const number = formatRevisions(card)
    const revision = number && `${translate({ key: 'scene.chart.revision-heading' })} ${number}`
    const by = writer && kind === 'revision' && translate({ key: 'scene.chart.by', params: { name: writer.name } })
    return joinWords(
      [revision, subject, ...details, by, isCompacted && translate({ key: 'scene.timeline.compacted' })],
      ', ',
    )
  }

  const panelLines = panels.map(({ name, watches, rows, fold }) => {
    const texts = rows.map(({ label, text, cells, note }) => {
      const values = cells.map(cell => joinWords([cell.text, cell.unit]))
      return joinWords([joinWords([label, text]), ...values, note], ', ')
    })
    return `${name} (${watches}): ${joinWords([fold, ...texts], '. ')}.`
  })

  return joinWords(
    [
      banner,
      command,
      ...(output?.lines ?? []),
      cards.length > 0 && `etcd: ${cards.map(describeCard).join('. ')}.`,
      ...panelLines,
    ],
    '\n',
  )
}

/** The last step of each command. One item of `writes` can have several commands, and two items the same one. */
export function selectWatchPages(frames: readonly LocalizedFrame[]): LocalizedFrame[] {
  const commands = listCharts(frames).map(({ writeIndex, command }) => `${writeIndex} ${command}`)
  return frames.filter((_, step) => commands[step] !== commands[step + 1])
}
