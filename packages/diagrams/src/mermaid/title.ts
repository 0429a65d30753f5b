import type { RenderedDiagram } from './svg-utils.ts'
import { isMap, parseDocument } from 'yaml'
import { escapeHtml } from '#base/html'
import { getSvgSize } from '#compiler/utils'
import { getDiagramType } from '#unfold/mermaid'
import { drawLines, formatNumber, isMermaidDrawing, STAGE } from './svg-utils.ts'
import { FONT_WEIGHTS, measureLabel, wrapText } from './text-metrics.ts'

const RE_FRONT_MATTER = /^---[ \t\r]*\n([\s\S]*?\n)---(?=\s)/
const RE_SEQUENCE_TITLE = /^[ \t]*title:?[ \t]([^#;\r\n]*)$/gm
const RE_LINE = /.+/g
const RE_FRAME = /viewBox="(\S+) 0 (\S+) ([\d.]+)" width="[\d.]+" height="[\d.]+"/
const RE_EMPTY_TITLE = /<title id="\{id\}t"><\/title>/

/** In px. */
interface TitleLayout {
  lines: string[]
  fontSize: number
  width: number
  height: number
}

/** Mermaid's parser doesn't return this title. Any other key may change the drawing, so the front matter then stays. */
function splitFrontMatter(source: string): { title: string; body: string } {
  const [block = '', yaml = ''] = RE_FRONT_MATTER.exec(source) ?? []
  const { contents, errors } = parseDocument(yaml, { schema: 'failsafe' })
  const title: unknown = isMap(contents) && contents.items.length === 1 ? contents.get('title') : undefined
  if (errors.length > 0 || typeof title !== 'string') return { title: '', body: source }

  return { title: title.trim(), body: block.replace(RE_LINE, '') + source.slice(block.length) }
}

/** Reads the front matter's title, whatever its other keys. */
export function readFrontMatterTitle(source: string): string {
  const title = parseDocument(RE_FRONT_MATTER.exec(source)?.[1] ?? '', { schema: 'failsafe' }).get('title')
  return typeof title === 'string' ? title : ''
}

/** Takes the title out of a diagram's source. The other lines keep their numbers. */
export function splitTitle(source: string): { title: string; body: string } {
  const { title, body } = splitFrontMatter(source)
  if (getDiagramType(body) !== 'sequenceDiagram') return { title, body }

  const statement = [...body.matchAll(RE_SEQUENCE_TITLE)].at(-1)
  return { title: statement?.[1]!.trim() ?? title, body: body.replace(RE_SEQUENCE_TITLE, '') }
}

export function layOutTitle(title: string, fontSize = 22, maxWidth: number = STAGE.width): TitleLayout {
  const lines = wrapText(title, fontSize, FONT_WEIGHTS.bold, maxWidth)
  const width = Math.max(0, ...lines.map(line => measureLabel(line, fontSize, FONT_WEIGHTS.bold)))

  return { lines, fontSize, width, height: lines.length > 0 ? fontSize * (lines.length * 1.2 + 0.5) : 0 }
}

/** Extends one of our SVGs upwards for its title, so that no other part moves. */
export function addTitle(drawing: RenderedDiagram, title: TitleLayout): RenderedDiagram {
  const { lines, fontSize } = title
  if (lines.length === 0 || isMermaidDrawing(drawing)) return drawing

  const [left, width, height] = RE_FRAME.exec(drawing.svg)!.slice(1).map(Number) as [number, number, number]
  const centre = left + width / 2
  const fullWidth = Math.max(width, title.width)
  const frame = [centre - fullWidth / 2, -title.height, fullWidth, height + title.height].map(formatNumber)
  const scale = getSvgSize(drawing.svg)!.width / width
  const size = [fullWidth, height + title.height].map(length => formatNumber(length * scale))
  const text = drawLines(lines, centre, lines.length * fontSize * 0.6 - title.height, fontSize, 'middle')

  const svg = drawing.svg
    .replace(RE_FRAME, `viewBox="${frame.join(' ')}" width="${size[0]}" height="${size[1]}"`)
    .replace(RE_EMPTY_TITLE, () => `<title id="{id}t">${escapeHtml(lines.join(' '))}</title>`)
    .replace('</svg>', () => `<g class="diagram-title" font-size="${fontSize}">${text}</g>\n</svg>`)
  return { ...drawing, svg }
}
