import type { RenderedDiagram } from '../svg-utils.ts'
import type { Participant, Sequence, SequenceRow } from './parse.ts'
import { escapeHtml } from '#base/html'
import { isActor } from '../../symbols.ts'
import {
  createNodeGroup,
  createSvgDocument,
  drawHead,
  drawLines,
  drawSymbol,
  formatNumber,
  radius,
} from '../svg-utils.ts'
import { FONT_WEIGHTS, measureLabel, wrapText } from '../text-metrics.ts'
import { isSymbol } from './column-layout.ts'
import { listBoxes } from './parse.ts'

const FONT_SIZE = 15
const LINE_HEIGHT = FONT_SIZE * 1.2
/** Spacing in px: box padding, gap between messages, arrow length and frame indent. */
const space = { inBox: 6, apart: 13, arrow: 44, frame: 10 } as const

type Message = SequenceRow & { kind: 'message' }

/** Groups consecutive messages with the same ends and style under one arrow. */
function groupMessages(
  rows: readonly SequenceRow[],
): (Exclude<SequenceRow, Message> | (Message & { texts: string[] }))[] {
  const out: (Exclude<SequenceRow, Message> | (Message & { texts: string[] }))[] = []
  for (const row of rows) {
    const last = out.at(-1)
    if (row.kind === 'busy' || row.kind === 'idle') continue
    if (row.kind !== 'message') {
      out.push(row)
    } else if (
      last?.kind === 'message' &&
      last.from === row.from &&
      last.to === row.to &&
      last.dashed === row.dashed &&
      String(last.heads) === String(row.heads)
    ) {
      last.texts.push(row.text)
    } else {
      out.push({ ...row, texts: [row.text] })
    }
  }
  return out
}

/** Draws left-aligned lines starting at `x`, `top`. */
function drawTextBlock(lines: string[], x: number, top: number, size = FONT_SIZE) {
  return drawLines(lines, x, top + lines.length * size * 0.6, size, 'start')
}

/**
 * Draws a sequence as a list: sender and receiver, then the message below. Any number of participants fits a narrow
 * screen.
 */
export function drawSequenceList(
  { participants, rows, ...titles }: Sequence,
  hash: string,
  width: number,
): RenderedDiagram {
  const parts: string[] = []
  const frames: number[] = []
  let y = 1
  /** Joins the name into one line, without a space after a hyphen. */
  const getName = ({ text }: Participant) =>
    text.replace(/(-)?\s*(?:<br[ \t]*\/?>\s*)+|\s+/gi, (_, hyphen?: string) => hyphen ?? ' ')

  function layOutParticipant(
    participant: Participant,
    x: number,
    boxWidth: number,
  ): { height: number; draw: (middle: number) => string } {
    const { id, symbol } = participant
    const shown = isSymbol(symbol) ? symbol : undefined
    const lead = shown ? FONT_SIZE + 6 : 0
    const lines = wrapText(getName(participant), FONT_SIZE, FONT_WEIGHTS.box, boxWidth - 2 * space.inBox - lead)
    const height = lines.length * LINE_HEIGHT + 2 * space.inBox
    const start =
      x + (boxWidth - lead - Math.max(...lines.map(one => measureLabel(one, FONT_SIZE, FONT_WEIGHTS.box)))) / 2
    return {
      height,
      draw: middle =>
        createNodeGroup(
          ['node', ...(shown ? [shown] : [])],
          id,
          isActor(shown) ? shown : undefined,
          `<rect class="box" x="${formatNumber(x)}" y="${formatNumber(middle - height / 2)}" ` +
            `width="${formatNumber(boxWidth)}" height="${formatNumber(height)}" rx="${radius}"/>` +
            `${shown ? drawSymbol(shown, start, middle - FONT_SIZE * 0.56, FONT_SIZE * 1.12) : ''}` +
            `${drawLines(lines, start + lead, middle, FONT_SIZE, 'start')}`,
        ),
    }
  }

  function addMessage({ from, to, dashed, heads, texts }: Message & { texts: string[] }, left: number, right: number) {
    const boxWidth = (right - left - space.arrow) / 2
    const [one, other] = [
      layOutParticipant(participants[from]!, left, boxWidth),
      from === to ? undefined : layOutParticipant(participants[to]!, right - boxWidth, boxWidth),
    ]
    const height = Math.max(one.height, other?.height ?? 0)
    const middle = y + height / 2
    const [start, end] = [left + boxWidth, right - boxWidth]
    const arrow = other
      ? `<path class="line" d="M${formatNumber(start + 4)} ` +
        `${formatNumber(middle)}H${formatNumber(end - (heads[1] === 'arrow' ? 9 : 3))}"/>` +
        `${drawHead(heads[0], { x: start + 3, y: middle }, { x: end, y: middle })}` +
        `${drawHead(heads[1], { x: end - 3, y: middle }, { x: start, y: middle })}`
      : `<path class="line" d="M${formatNumber(start)} ${formatNumber(middle - 8)}h24v16h-16"/>` +
        `${drawHead(heads[1], { x: start + 2, y: middle + 8 }, { x: end, y: middle + 8 })}`
    const ids = [from, to].map(at => escapeHtml(participants[at]!.id))
    parts.push(
      one.draw(middle),
      other?.draw(middle) ?? '',
      `<g class="edge${dashed ? ' dashed' : ''}" data-from="${ids[0]}" data-to="${ids[1]}">${arrow}</g>`,
    )
    y += height + 2
    for (const text of texts.filter(Boolean)) {
      const lines = wrapText(text, FONT_SIZE, FONT_WEIGHTS.words, right - left)
      parts.push(`<g class="edge">${drawTextBlock(lines, left, y)}</g>`)
      y += lines.length * LINE_HEIGHT + 4
    }
    y += space.apart - 4
  }

  function addNote({ from, to, text }: SequenceRow & { kind: 'note' }, left: number, right: number) {
    const size = FONT_SIZE * 0.9
    const about = wrapText(
      [...new Set([from, to])].map(at => getName(participants[at]!)).join(' – '),
      size,
      FONT_WEIGHTS.box,
      right - left - 20,
    )
    const lines = wrapText(text, size, FONT_WEIGHTS.words, right - left - 20)
    const height = (about.length + lines.length) * size * 1.2 + 14
    parts.push(
      `<g class="note" font-size="${formatNumber(size)}"><rect class="paper" x="${formatNumber(left)}" ` +
        `y="${formatNumber(y)}" width="${formatNumber(right - left)}" height="${formatNumber(height)}" rx="3"/>` +
        `<g class="about">${drawTextBlock(about, left + 10, y + 7, size)}</g>` +
        `${drawTextBlock(lines, left + 10, y + 7 + about.length * size * 1.2, size)}</g>`,
    )
    y += height + space.apart
  }

  function addCondition(text: string, left: number, right: number, isNext: boolean) {
    const lines = wrapText(text, FONT_SIZE, FONT_WEIGHTS.box, right - left - space.frame)
    parts.push(
      '<g class="frame-name">' +
        `${isNext ? `<path class="rule" d="M${formatNumber(left)} ${formatNumber(y - 4)}H${formatNumber(right)}"/>` : ''}` +
        `${drawTextBlock(lines, left + space.frame, y + 4)}</g>`,
    )
    y += lines.length * LINE_HEIGHT + 14
  }

  for (const { name, members } of listBoxes(participants).filter(box => box.name)) {
    const lines = wrapText(`${name}: ${members.map(getName).join(', ')}`, FONT_SIZE, FONT_WEIGHTS.words, width - 2)
    parts.push(drawTextBlock(lines, 1, y))
    y += lines.length * LINE_HEIGHT + 8
  }
  for (const row of groupMessages(rows)) {
    const [left, right] = [1 + frames.length * space.frame, width - 1 - frames.length * space.frame]
    if (row.kind === 'message') {
      addMessage(row, left, right)
    } else if (row.kind === 'note') {
      addNote(row, left, right)
    } else if (row.kind === 'opens') {
      frames.push(y)
      addCondition([row.name, row.text].filter(Boolean).join(': '), left, right, false)
    } else if (row.kind === 'goes-on') {
      addCondition(row.text, left - space.frame, right + space.frame, true)
    } else if (row.kind === 'ends' && frames.length > 0) {
      const top = frames.pop()!
      const x = 1 + frames.length * space.frame
      parts.unshift(
        `<rect class="frame" x="${formatNumber(x)}" y="${formatNumber(top)}" ` +
          `width="${formatNumber(width - 2 * x)}" height="${formatNumber(y - top - 4)}" rx="4"/>`,
      )
      y += space.apart - 4
    }
  }
  return {
    svg: createSvgDocument(titles, { width, height: y - space.apart + 4, type: FONT_SIZE }, { hash, steps: [] }, parts),
    minFontSize: FONT_SIZE * 0.9,
  }
}
