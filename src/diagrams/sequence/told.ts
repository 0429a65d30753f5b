import type { Drawing } from '../svg.ts'
import type { Participant, Row, Sequence } from './read.ts'
import { isActor } from '../../components/symbols/symbols.ts'
import { drawHead, drawing, drawLines, drawSymbol, escape, nodeGroup, number, radius } from '../svg.ts'
import { inLines, weights, widthOf } from '../words.ts'
import { isSymbol } from './columns.ts'

const type = 15
const line = type * 1.2
/**
 * Space in px:
 * in boxes, between messages, for the arrow between two names, and by which a frame's rows stand further in.
 */
const space = { inBox: 8, apart: 16, arrow: 44, frame: 10 } as const

type Message = Row & { kind: 'message' }

/** Messages that follow one another on one way stand below one arrow. */
function joined(rows: readonly Row[]): (Exclude<Row, Message> | Message & { texts: string[] })[] {
  const out: (Exclude<Row, Message> | Message & { texts: string[] })[] = []
  for (const row of rows) {
    const last = out.at(-1)
    if (row.kind === 'busy' || row.kind === 'idle')
      continue
    if (row.kind !== 'message') {
      out.push(row)
    }
    else if (
      last?.kind === 'message'
      && last.from === row.from
      && last.to === row.to
      && last.dashed === row.dashed
      && String(last.heads) === String(row.heads)
    ) {
      last.texts.push(row.text)
    }
    else {
      out.push({ ...row, texts: [row.text] })
    }
  }
  return out
}

/** Lines from `top` on; their first letters stand at `x`. */
function written(lines: string[], x: number, top: number, size = type) {
  return drawLines(lines, x, top + lines.length * size * 0.6, size, 'start')
}

/**
 * Draws a sequence as one tells it: who speaks to whom, and below that what is said.
 * So any number of participants has room in a narrow drawing.
 */
export function drawTold({ participants, rows, ...titles }: Sequence, hash: string, width: number): Drawing {
  const parts: string[] = []
  const frames: number[] = []
  let y = 1
  /** In one line: where its parts are joined by a hyphen, nothing stands between them. */
  const nameOf = ({ text }: Participant) =>
    text.replace(/(-)?\s*(?:<br[ \t]*\/?>\s*)+|\s+/gi, (_, hyphen?: string) => hyphen ?? ' ')

  function name(
    participant: Participant,
    x: number,
    wide: number,
  ): { height: number, draw: (middle: number) => string } {
    const { id, symbol } = participant
    const shown = isSymbol(symbol) ? symbol : undefined
    const lead = shown ? type + 6 : 0
    const lines = inLines(nameOf(participant), type, weights.box, wide - 2 * space.inBox - lead)
    const height = lines.length * line + 2 * space.inBox
    const start = x + (wide - lead - Math.max(...lines.map(one => widthOf(one, type, weights.box)))) / 2
    return {
      height,
      draw: middle =>
        nodeGroup(
          ['node', ...(shown ? [shown] : [])],
          id,
          isActor(shown) ? shown : undefined,
          `<rect class="box" x="${number(x)}" y="${number(middle - height / 2)}" `
          + `width="${number(wide)}" height="${number(height)}" rx="${radius}"/>`
          + `${shown ? drawSymbol(shown, start, middle - type * 0.56, type * 1.12) : ''}`
          + `${drawLines(lines, start + lead, middle, type, 'start')}`,
        ),
    }
  }

  function message({ from, to, dashed, heads, texts }: Message & { texts: string[] }, left: number, right: number) {
    const wide = (right - left - space.arrow) / 2
    const [one, other] = [
      name(participants[from]!, left, wide),
      from === to ? undefined : name(participants[to]!, right - wide, wide),
    ]
    const height = Math.max(one.height, other?.height ?? 0)
    const middle = y + height / 2
    const [start, end] = [left + wide, right - wide]
    const way = other
      ? `<path class="line" d="M${number(start + 4)} `
      + `${number(middle)}H${number(end - (heads[1] === 'arrow' ? 9 : 3))}"/>`
      + `${drawHead(heads[0], { x: start + 3, y: middle }, { x: end, y: middle })}`
      + `${drawHead(heads[1], { x: end - 3, y: middle }, { x: start, y: middle })}`
      : `<path class="line" d="M${number(start)} ${number(middle - 8)}h24v16h-16"/>`
        + `${drawHead(heads[1], { x: start + 2, y: middle + 8 }, { x: end, y: middle + 8 })}`
    const ids = [from, to].map(at => escape(participants[at]!.id))
    parts.push(
      one.draw(middle),
      other?.draw(middle) ?? '',
      `<g class="edge${dashed ? ' dashed' : ''}" data-from="${ids[0]}" data-to="${ids[1]}">${way}</g>`,
    )
    y += height + 6
    for (const text of texts.filter(Boolean)) {
      const lines = inLines(text, type, weights.words, right - left)
      parts.push(`<g class="edge">${written(lines, left, y)}</g>`)
      y += lines.length * line + 4
    }
    y += space.apart - 4
  }

  function note({ from, to, text }: Row & { kind: 'note' }, left: number, right: number) {
    const size = type * 0.9
    const about = inLines(
      [...new Set([from, to])].map(at => nameOf(participants[at]!)).join(' – '),
      size,
      weights.box,
      right - left - 20,
    )
    const lines = inLines(text, size, weights.words, right - left - 20)
    const height = (about.length + lines.length) * size * 1.2 + 14
    parts.push(
      `<g class="note" font-size="${number(size)}"><rect class="paper" x="${number(left)}" `
      + `y="${number(y)}" width="${number(right - left)}" height="${number(height)}" rx="3"/>`
      + `<g class="about">${written(about, left + 10, y + 7, size)}</g>`
      + `${written(lines, left + 10, y + 7 + about.length * size * 1.2, size)}</g>`,
    )
    y += height + space.apart
  }

  function condition(words: string, left: number, right: number, isNext: boolean) {
    const lines = inLines(words, type, weights.box, right - left - space.frame)
    parts.push(
      '<g class="frame-name">'
      + `${isNext ? `<path class="rule" d="M${number(left)} ${number(y - 4)}H${number(right)}"/>` : ''}`
      + `${written(lines, left + space.frame, y + 4)}</g>`,
    )
    y += lines.length * line + 14
  }

  for (const box of new Set(participants.flatMap(({ box }) => box ? [box] : []))) {
    const lines = inLines(
      `${box}: ${participants
        .filter(one => one.box === box)
        .map(nameOf)
        .join(', ')}`,
      type,
      weights.words,
      width - 2,
    )
    parts.push(written(lines, 1, y))
    y += lines.length * line + 8
  }
  for (const row of joined(rows)) {
    const [left, right] = [1 + frames.length * space.frame, width - 1 - frames.length * space.frame]
    if (row.kind === 'message') {
      message(row, left, right)
    }
    else if (row.kind === 'note') {
      note(row, left, right)
    }
    else if (row.kind === 'opens') {
      frames.push(y)
      condition([row.name, row.text].filter(Boolean).join(': '), left, right, false)
    }
    else if (row.kind === 'goes-on') {
      condition(row.text, left - space.frame, right + space.frame, true)
    }
    else if (row.kind === 'ends' && frames.length > 0) {
      const top = frames.pop()!
      const x = 1 + frames.length * space.frame
      parts.unshift(
        `<rect class="frame" x="${number(x)}" y="${number(top)}" `
        + `width="${number(width - 2 * x)}" height="${number(y - top - 4)}" rx="4"/>`,
      )
      y += space.apart - 4
    }
  }
  return {
    svg: drawing(titles, { width, height: y - space.apart + 4, type }, { hash, steps: [] }, parts),
    type: type * 0.9,
  }
}
