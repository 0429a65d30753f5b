import type { ParsedDrawing } from '../drawing-registry.ts'
import type { PictureStep } from '../picture-steps.ts'

/**
 * The `data-` attributes of a compiled part. It is visible `from` one click `to` another. A part whose classes change has
 * versions, which replace each other at once: `since` and `until`. `move` is a row of the drawing's `data-moves`.
 */
type PartData = Partial<Record<'from' | 'to' | 'since' | 'until' | 'move', string>>

const CHANGING_PARTS = '[data-from], [data-to], [data-since], [data-until], [data-move]'
const RE_OPENING_TAG = /<([a-z]+) ([^<>]*)>/g
const RE_PART_DATA = /\bdata-(\w+)="(\d+)"/g
const RE_MOVES = /^<svg [^<>]*\bdata-moves="([^"]*)"/

function readPartData(tag: string): PartData {
  return Object.fromEntries(Array.from(tag.matchAll(RE_PART_DATA), ([, name, value]) => [name, value]))
}

/** Returns each move's CSS transform at each click. A row ends at its last change. */
function parseMoves(table = ''): string[][] {
  return table.split('|').map(row => row.split(';'))
}

/** The attributes that depend on the click. A hidden part keeps its space, so that the rest of a label stays in place. */
function getPartState(part: PartData, click: number, moves: string[][]): [name: string, value?: string][] {
  const { from = 0, to = Infinity, since = 0, until = Infinity } = part
  const isHidden = click < Math.max(Number(from), Number(since)) || click > Math.min(Number(to), Number(until))
  const isEntering = !isHidden && click > 0 && click === Number(from)
  const row = moves[Number(part.move)]

  return [
    ['visibility', isHidden ? 'hidden' : undefined],
    ['data-entering', isEntering ? '' : undefined],
    ['style', row && `transform:${row[click] ?? row.at(-1)}`],
  ]
}

/** Returns a drawing's markup at a click, for a page that is written ahead of time. */
export function renderDrawingState(svg: string, click: number): string {
  const moves = parseMoves(RE_MOVES.exec(svg)?.[1])

  return svg.replace(RE_OPENING_TAG, (_, tagName: string, attributes: string) => {
    const state = getPartState(readPartData(attributes), click, moves)
    const added = state.flatMap(([name, value]) => (value === undefined ? [] : `${name}="${value}"`))
    return `<${[tagName, ...added, attributes].join(' ')}>`
  })
}

/** Shows a drawing at a click. Its elements stay, because a new one would have nothing to transition from. */
export function showDrawingState(svg: SVGElement, click: number): void {
  const moves = parseMoves(svg.dataset.moves)

  for (const part of svg.querySelectorAll<SVGElement>(CHANGING_PARTS)) {
    for (const [name, value] of getPartState(part.dataset, click, moves)) {
      if (value !== undefined) part.setAttribute(name, value)
      // A part that doesn't move may have a style of its own.
      else if (name !== 'style') part.removeAttribute(name)
    }
  }
}

/** PowerPoint gets a slide for each version. Stacked on one slide, they would all show in its editor. */
function printsVersions(): boolean {
  return new URLSearchParams(globalThis.location?.search).get('print') === 'versions'
}

/**
 * Lists a drawing's steps, whose frames are clicks. The printed ones together show every part in every position: each
 * one after which something disappears or moves, and the last.
 */
export function listDrawingSteps(
  { attributes, content }: ParsedDrawing,
  captions?: readonly string[],
  endsAtVersions = printsVersions(),
): PictureStep<number>[] {
  const clickCount = Number(attributes['data-clicks'])
  const parts = content.match(RE_OPENING_TAG)?.map(readPartData) ?? []
  const ends = new Set(parts.flatMap(({ to, until }) => (endsAtVersions ? [to, until] : [to])).map(Number))

  const moves = parseMoves(attributes['data-moves'])
  const precedesMove = (click: number) => moves.some(row => click + 1 < row.length && row[click + 1] !== row[click])

  return Array.from({ length: clickCount + 1 }, (_, click) => ({
    frame: click,
    caption: captions?.[click],
    isPrinted: click === clickCount || ends.has(click) || precedesMove(click),
  }))
}
