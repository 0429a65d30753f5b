import type { SymbolName } from '../components/symbols/symbols.ts'
import type { Head, TableHead } from './laid.ts'
import type { Steps, Tellings } from './steps.ts'
import { symbols } from '../components/symbols/symbols.ts'

/**
 * The box that a drawing has on its slide, in CSS px, and the largest type that it may use there;
 * `rowsHeight` where parts stand in rows, `toldHeight` where no other words stand on the slide than those below it.
 */
export const frame = { width: 868, height: 336, type: 20, rowsHeight: 352, toldHeight: 380 } as const

/** What a drawing carries beside its parts. */
export interface Told {
  /** Identifies the source and the way that it is drawn. */
  hash: string
  steps: Steps
  tellings?: Tellings | undefined
}

/** The smallest type that a drawing may end up with, in CSS px on the slide. */
export const smallestType = 14

export const radius = 6

/** A drawing as SVG text, and the size of its smallest type on the slide in CSS px. */
export interface Drawing { svg: string, type: number }

const escapes: Record<string, string> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' }

/** Text as it may stand in SVG, in an attribute too. */
export function escape(text: string): string {
  return text.replace(/[&<>"]/g, sign => escapes[sign]!)
}

/** A length as it is written in SVG: to a tenth of a pixel. */
export function number(value: number): string {
  return String(Math.round(value * 10) / 10)
}

/** A symbol with its top left corner at x, y. */
export function drawSymbol(name: SymbolName, x: number, y: number, size: number): string {
  const { strokes, solids = [] } = symbols[name]
  return `<g class="symbol" transform="translate(${number(x)} ${number(y)}) scale(${(size / 24).toFixed(3)})">`
    + `${strokes.map(d => `<path class="stroke" d="${d}"/>`).join('')}`
    + `${solids.map(d => `<path class="solid" d="${d}"/>`).join('')}</g>`
}

/** Lines of text around the middle y; of several centred lines the first is a heading. */
export function drawLines(
  lines: string[],
  x: number,
  y: number,
  type: number,
  anchor: 'start' | 'middle' | 'end',
): string {
  const first = y - (lines.length - 1) * type * 0.6 + type * 0.36
  return lines
    .map(
      (line, index) =>
        `<text x="${number(x)}" `
        + `y="${number(first + index * type * 1.2)}"${anchor === 'start' ? '' : ` text-anchor="${anchor}"`}>`
        + `${escape(line)}</text>`,
    )
    .join('')
}

/** Heads that are outlines, and cover the line: their tip is at 0, the line comes from the left. */
const outlines: Record<TableHead, string> = {
  'triangle': 'M0 0L-12 -7V7Z',
  'diamond': 'M0 0L-9 -5.5L-18 0L-9 5.5Z',
  'full-diamond': 'M0 0L-9 -5.5L-18 0L-9 5.5Z',
  'ring': 'M0 0a5 5 0 1 1 -10 0a5 5 0 1 1 10 0z',
  'one': 'M-5 -6V6M-10 -6V6',
  'zero-or-one': 'M-5 -6V6M-9 0a4 4 0 1 1 -8 0a4 4 0 1 1 8 0z',
  'one-or-more': 'M0 -6L-11 0L0 6M-11 0H0M-14 -6V6',
  'zero-or-more': 'M0 -6L-11 0L0 6M-11 0H0M-11 0a4 4 0 1 1 -8 0a4 4 0 1 1 8 0z',
}

/** The end of a line at `tip`, seen from `from`. */
export function drawHead(head: Head, tip: { x: number, y: number }, from: { x: number, y: number }): string {
  if (head === 'none')
    return ''
  const angle = Math.atan2(tip.y - from.y, tip.x - from.x) * 180 / Math.PI
  const place = `transform="translate(${number(tip.x)} ${number(tip.y)}) rotate(${number(angle)})"`
  if (head in outlines) {
    const look = head === 'full-diamond' ? 'head' : 'line outlined'
    return `<path class="${look}" ${place} d="${outlines[head as TableHead]}"/>`
  }
  return head === 'cross'
    ? `<path class="line" ${place} d="M-12 -5l10 10m0 -10l-10 10"/>`
    : `<path class="head" ${place} `
      + `d="${head === 'arrow' ? 'M0 0L-8.5 -4.5V4.5Z' : 'M0 0a4.5 4.5 0 1 1 -9 0a4.5 4.5 0 1 1 9 0z'}"/>`
}

/**
 * The whole drawing: colours only by class, so that a style sheet decides them in either scheme;
 * ids as `{id}…`, for the page to fill in, so that a drawing can stand twice in one document.
 */
export function drawing(
  { title, description }: { title: string, description: string },
  size: { width: number, height: number, type: number },
  { hash, steps, tellings }: Told,
  parts: string[],
): string {
  const [width, height] = [number(size.width), number(size.height)]
  return `<svg xmlns="http://www.w3.org/2000/svg" class="diagram" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" font-size="${number(size.type)}" role="group" aria-labelledby="{id}t" aria-describedby="{id}d" data-source="${hash}"${steps.length ? ` data-steps="${escape(JSON.stringify(steps))}"` : ''}${tellings ? ` data-tellings="${escape(JSON.stringify(tellings))}"` : ''}>
<title id="{id}t">${escape(title)}</title>
<desc id="{id}d">${escape(description)}</desc>
${parts.join('\n')}
</svg>
`
}

/**
 * A node's group: a link to the slide of its actor, if it is one (the page fills in where that is).
 * `colour`: #rrggbb, or none of its own.
 */
export function nodeGroup(
  classes: string[],
  id: string,
  actor: string | undefined,
  content: string,
  colour?: string,
): string {
  const own = colour ? ` style="--hue:${colour};--tint:color-mix(in oklab,${colour} 18%,var(--paper))"` : ''
  const group = `<g class="${classes.join(' ')}"${own} data-node="${escape(id)}">${content}</g>`
  return actor ? `<a data-actor="${escape(actor)}">${group}</a>` : group
}
