import type { PassageSize } from '../compiler/requests.ts'
import type { Film } from '../unfold/lib/film.ts'
import { readDrawing } from '../components/drawings.ts'
import { number } from './svg.ts'

/** A slide's size in px, and where beside the title the art has its place. */
const slide = { width: 980, height: 552 } as const
const place = { top: 62, left: 560, right: 936, bottom: 490 } as const
/** More messages would be hatching. */
const most = 11
/** Fewer passages have no shape. */
const fewest = 3
/** Lines at equal distances behind the bars of an outline. */
const columns = 5

/** From and to where a bar goes, in px, and what it says of itself. */
interface Bar { from: number, to: number, style: string, line?: number }

function artOf(lines: readonly number[], bars: readonly Bar[], top: number): string {
  const row = (place.bottom - top) / Math.max(5, bars.length - 1)
  const lives = lines.map(x => `<path class="life" d="M${number(x)} 0V${slide.height}"/>`)
  const drawn = bars.map(({ from, to, style, line }, i) => {
    const y = number(top + row * i)
    const way = `<path class="way" d="M${number(from)} ${y}H${number(to)}"/>`
      + `<circle class="end" cx="${number(to)}" cy="${y}" r="13"/>`
    return `<g class="piece" style="${style}"${line === undefined ? '' : ` data-line="${line}"`}>${way}</g>`
  })
  return `<svg xmlns="http://www.w3.org/2000/svg" class="diagram-art" viewBox="0 0 ${slide.width} ${slide.height}" width="${slide.width}" height="${slide.height}" aria-hidden="true">
${[...lives, ...drawn].join('\n')}
</svg>
`
}

/**
 * A diagram without its words, for an article's cover: who sends to whom, in the senders' colours.
 * @param svg a drawing that unfolds
 * @param top px above the first message
 * @returns nothing for a drawing whose parts have no colours
 */
export function drawArt(svg: string, top: number = place.top): string | undefined {
  const drawing = readDrawing(svg)
  return drawing?.film && artOf(...barsOf(drawing.film, coloursIn(drawing.content)), top)
}

/** The style that gives each part its colour. */
function coloursIn(content: string): Map<string, string> {
  return new Map(
    [...content.matchAll(/<g class="node[^"]*"(?: style="([^"]*)")? data-node="([^"]*)"/g)].map(
      ([, style = '', id]) => [id!, style],
    ),
  )
}

/** A line for each part from edge to edge, a bar for each message or arrow, a dot where it arrives. */
function barsOf({ moves }: Film, colours: ReadonlyMap<string, string>): [number[], Bar[]] {
  const sent = moves.filter(({ from, to, isNote }) => !isNote && from !== to).slice(0, most)
  const ids = [...new Set([...colours.keys(), ...sent.flatMap(({ from, to }) => [from, to])])].filter(id =>
    sent.some(({ from, to }) => [from, to].includes(id)))
  const apart = (place.right - place.left) / Math.max(1, ids.length - 1)
  const x = (id: string) => place.left + apart * ids.indexOf(id)
  return [ids.map(x), sent.map(({ from, to }) => ({ from: x(from), to: x(to), style: colours.get(from) ?? '' }))]
}

/**
 * How an article is built, for the cover of one without diagrams:
 * a bar for each passage, as long as it is, in its order; what lies deeper begins further right.
 * @param passages of the article
 * @param top px above the first bar
 * @returns nothing for an article of few passages
 */
export function drawOutline(passages: readonly PassageSize[], top: number = place.top): string | undefined {
  const shown = joined(passages)
  if (shown.length < fewest)
    return undefined
  const apart = (place.right - place.left) / (columns - 1)
  const levels = [...new Set(shown.map(({ level }) => level))].sort((a, b) => a - b)
  const longest = Math.max(...shown.map(({ length }) => length), 1)
  const bars = shown.map(({ level, length, line }): Bar => {
    const depth = Math.min(1, levels.indexOf(level))
    const from = place.left + apart * depth
    // A passage twice as long isn't twice as wide: short ones are still seen.
    const to = from + Math.max(0.12, Math.sqrt(length / longest)) * (place.right - from)
    return {
      from,
      to,
      style: `--hue:${depth === 0 ? 'var(--accent)' : 'color-mix(in oklab,var(--accent) 45%,var(--paper))'}`,
      line,
    }
  })
  return artOf(Array.from({ length: columns }, (_, i) => place.left + apart * i), bars, top)
}

/**
 * As many passages as there is room for:
 * deeper ones count to those above them, and if need be neighbours to one another.
 */
function joined(passages: readonly PassageSize[]): PassageSize[] {
  const levels = [...new Set(passages.map(({ level }) => level))].sort((a, b) => b - a)
  const deepest
    = levels.find(level => passages.filter(passage => passage.level <= level).length <= most) ?? levels.at(-1) ?? 0
  const kept: PassageSize[] = []
  for (const passage of passages) {
    const above = passage.level > deepest ? kept.at(-1) : undefined
    if (above)
      above.length += passage.length
    else
      kept.push({ ...passage })
  }
  const each = Math.ceil(kept.length / most)
  return kept
    .filter((_, i) => i % each === 0)
    .map((first, i) => ({
      ...first,
      length: kept.slice(i * each, (i + 1) * each).reduce((sum, { length }) => sum + length, 0),
    }))
}
