/** The bar below the command: who sends a request in this step, and what it changes. */
import type { CommandWatchChart, Sender } from '../../../../scenes/command-watch-types.ts'
import type { Writer } from '../../../../scenes/program-by-writer.ts'
import type { Localized } from '../../localize.ts'
import type { Box, Shape } from '../../shapes.ts'
import { createSymbol, getActorId, getColour, ink, round } from '../../shapes.ts'
import { createBox, createLabel, drawComponentBox, fillBox, measureLabel } from '../chart-builder.ts'
import { drawFittedText, wrapParagraph } from './text.ts'

type Request = Localized<CommandWatchChart['request']>

/** Relative to the bar's top left corner. */
interface RequestLayout {
  senders: Box[]
  text: Box
  height: number
}

const SENDER = { h: 32, gap: 4, padding: 10, symbolSize: 20, indent: 26, baseline: 22.5 }
const SENDER_STYLE = { size: 19, weight: 700 }
/** Beside the senders, a long text shrinks if it has `minWidth`. Otherwise it goes below them. */
const TEXT = { padding: 10, lineHeight: 21, maxLines: 3, minWidth: 400 }
const TEXT_STYLE = { mono: true, size: 18, weight: 650, fill: ink }

/** A watcher with one of these words in its name has that component's colour. */
const PROGRAMS: readonly [word: string, program: Writer][] = [
  ['kubelet', 'kubelet'],
  ['scheduler', 'kube-scheduler'],
  ['controller', 'kube-controller-manager'],
  ['kube-proxy', 'kube-proxy'],
]

export function guessProgram(watcherName: string): Writer {
  return PROGRAMS.find(([word]) => watcherName.toLowerCase().includes(word))?.[1] ?? 'kubectl'
}

export function getSenderProgram({ name, program }: Localized<Sender>): Writer {
  return program ?? guessProgram(name)
}

/** Counts the revisions of each writer if there are several. */
function getSenderLabel({ name, program, count }: Localized<Sender>, { senders }: Request): string {
  return program && senders.length > 1 ? `${name} ×${count}` : name
}

/** The senders flow from left to right, and the text follows them if it fits. */
export function layOutRequest(request: Request, width: number): RequestLayout {
  let x = 0
  let y = 0
  const senders = request.senders.map(sender => {
    const textWidth = measureLabel(getSenderLabel(sender, request), SENDER_STYLE)
    const w = Math.min(Math.ceil(textWidth) + SENDER.indent + 2 * SENDER.padding, width)
    if (x + w > width) {
      x = 0
      y += SENDER.h + SENDER.gap
    }

    const box = createBox(x, y, w, SENDER.h)
    x += w + SENDER.gap
    return box
  })

  const besideWidth = width - x - 2 * TEXT.padding
  if (Math.min(measureLabel(request.text, TEXT_STYLE), TEXT.minWidth) <= besideWidth)
    return { senders, text: createBox(x + TEXT.padding, y, besideWidth, SENDER.h), height: y + SENDER.h }

  const belowWidth = width - 2 * TEXT.padding
  const lineCount = wrapParagraph({ text: request.text, style: TEXT_STYLE }, belowWidth).length
  const text = createBox(
    TEXT.padding,
    y + SENDER.h + SENDER.gap,
    belowWidth,
    Math.min(lineCount, TEXT.maxLines) * TEXT.lineHeight,
  )
  return { senders, text, height: text.y + text.h + SENDER.gap }
}

function drawSender(program: Writer, label: string, box: Box): Shape[] {
  const { shape, colour } = drawComponentBox(program, box, true)
  const left = box.x + SENDER.padding
  const symbolTop = round(box.y + (box.h - SENDER.symbolSize) / 2)
  const style = { ...SENDER_STYLE, fill: colour, maxWidth: box.w - SENDER.indent - 2 * SENDER.padding }

  return [
    shape,
    createSymbol(getActorId(program), left, symbolTop, SENDER.symbolSize, colour),
    createLabel(left + SENDER.indent, box.y + SENDER.baseline, label, style),
  ]
}

/** The colour of the bar and of its arrow: that of the senders, if they share one. */
export function getRequestHue({ senders }: Request): Writer | 'ink' {
  const programs = new Set(senders.map(getSenderProgram))
  return programs.size === 1 ? [...programs][0]! : 'ink'
}

export function drawRequest(request: Request, bar: Box): Shape[] {
  const { senders, text } = layOutRequest(request, bar.w)
  const toBar = ({ x, y, w, h }: Box) => createBox(bar.x + x, bar.y + y, w, h)
  const hue = getRequestHue(request)

  return [
    fillBox(bar, { r: 10, fill: getColour(hue, 'soft'), stroke: getColour(hue), width: 2 }),
    ...request.senders.flatMap((sender, index) =>
      drawSender(getSenderProgram(sender), getSenderLabel(sender, request), toBar(senders[index]!)),
    ),
    ...drawFittedText(toBar(text), [{ text: request.text, style: TEXT_STYLE }]),
  ]
}
