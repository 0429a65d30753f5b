import type { Position } from '#base/geometry'
import type { SymbolName } from '../symbols.ts'
import type { ArrowHead } from './layout-types.ts'
import type { DiagramCaptions, DiagramSteps } from './parse-highlight-steps.ts'
import { escapeHtml } from '#base/html'
import { symbols } from '../symbols.ts'

/**
 * A diagram's box on the slide in CSS px, and its maximum font size. `rowsHeight` applies to row layouts,
 * `captionedHeight` when the caption is the slide's only text.
 */
export const DIAGRAM_BOX = { width: 868, height: 336, type: 20, rowsHeight: 352, captionedHeight: 380 } as const

/** The space on a diagram slide above a closing line, and without one. Matches packages/client/src/styles/layouts/picture.css. */
export const STAGE = { width: 868, height: 316, fullHeight: 374 } as const

/** Stored in the SVG's data attributes. */
export interface DiagramMetadata {
  /** Hash of the source and the renderer. */
  hash: string
  steps: DiagramSteps
  captions?: DiagramCaptions | undefined
}

/** Minimum font size on a slide, in CSS px. */
export const MIN_FONT_SIZE = 14

export const radius = 6

/** Advice for the author. `line` is zero-based. */
export interface DiagramNotice {
  line: number
  message: string
}

/** SVG markup and its smallest font size on the slide, in CSS px. */
export interface RenderedDiagram {
  svg: string
  minFontSize: number
  notice?: DiagramNotice | undefined
  /** Why a part of it can't be read. */
  warning?: string | undefined
}

/** Rounds to a tenth of a pixel. */
export function formatNumber(value: number): string {
  return String(Math.round(value * 10) / 10)
}

/** A symbol with its top left corner at x, y. */
export function drawSymbol(name: SymbolName, x: number, y: number, size: number): string {
  const { strokes, solids = [] } = symbols[name]
  return (
    `<g class="symbol" transform="translate(${formatNumber(x)} ${formatNumber(y)}) scale(${(size / 24).toFixed(3)})">` +
    `${strokes.map(d => `<path class="stroke" d="${d}"/>`).join('')}` +
    `${solids.map(d => `<path class="solid" d="${d}"/>`).join('')}</g>`
  )
}

/** Draws lines of text centred vertically on y. */
export function drawLines(
  lines: string[],
  x: number,
  y: number,
  fontSize: number,
  anchor: 'start' | 'middle' | 'end',
): string {
  const first = y - (lines.length - 1) * fontSize * 0.6 + fontSize * 0.36
  return lines
    .map(
      (line, index) =>
        `<text x="${formatNumber(x)}" ` +
        `y="${formatNumber(first + index * fontSize * 1.2)}"${anchor === 'start' ? '' : ` text-anchor="${anchor}"`}>` +
        `${escapeHtml(line)}</text>`,
    )
    .join('')
}

/** Draws an edge's marker at `tip`, pointing away from `from`. */
export function drawHead(head: ArrowHead, tip: Position, from: Position, scale = 1): string {
  if (head === 'none') return ''
  const angle = (Math.atan2(tip.y - from.y, tip.x - from.x) * 180) / Math.PI
  const place = `transform="translate(${formatNumber(tip.x)} ${formatNumber(tip.y)}) rotate(${formatNumber(angle)})${scale === 1 ? '' : ` scale(${scale})`}"`
  // A large marker keeps a thin line.
  const style = `style="stroke-dasharray:none${scale === 1 ? '' : `;stroke-width:${formatNumber(3.5 / scale)}`}"`
  if (head === 'open') return `<path class="line" ${place} ${style} d="M-9 -5.5L0 0L-9 5.5"/>`
  if (head === 'cross') return `<path class="line" ${place} ${style} d="M-12 -5l10 10m0 -10l-10 10"/>`
  const pathData = head === 'arrow' ? 'M0 0L-8.5 -4.5V4.5Z' : 'M0 0a4.5 4.5 0 1 1 -9 0a4.5 4.5 0 1 1 9 0z'
  return `<path class="head" ${place} d="${pathData}"/>`
}

/**
 * Wraps the parts in an SVG. Colours come from classes, so CSS handles both schemes. IDs start with `{id}`, which the
 * page replaces, so a diagram can appear twice in a document.
 */
export function createSvgDocument(
  { title, description }: { title: string; description: string },
  size: { width: number; height: number; type: number },
  { hash, steps, captions }: DiagramMetadata,
  parts: string[],
): string {
  const [width, height] = [formatNumber(size.width), formatNumber(size.height)]
  return `<svg xmlns="http://www.w3.org/2000/svg" class="diagram" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" font-size="${formatNumber(size.type)}" role="group" aria-labelledby="{id}t" aria-describedby="{id}d" data-source="${hash}"${steps.length ? ` data-steps="${escapeHtml(JSON.stringify(steps))}"` : ''}${captions ? ` data-tellings="${escapeHtml(JSON.stringify(captions))}"` : ''}>
<title id="{id}t">${escapeHtml(title)}</title>
<desc id="{id}d">${escapeHtml(description)}</desc>
${parts.join('\n')}
</svg>
`
}

/** Wraps a node in a group, and an actor also in a link whose target the page fills in. */
export function createNodeGroup(classes: string[], id: string, actor: string | undefined, content: string): string {
  const group = `<g class="${classes.join(' ')}" data-node="${escapeHtml(id)}">${content}</g>`
  return actor ? `<a data-actor="${escapeHtml(actor)}">${group}</a>` : group
}

export function isMermaidDrawing({ svg }: RenderedDiagram): boolean {
  return svg.includes('class="foreign-diagram"')
}

const RE_SIZE = / width="([\d.]+)" height="([\d.]+)"/

export function scaleDrawing({ svg, minFontSize }: RenderedDiagram, scale: number): RenderedDiagram {
  const resize = (_: string, width: string, height: string): string =>
    ` width="${formatNumber(Number(width) * scale)}" height="${formatNumber(Number(height) * scale)}"`

  return { svg: svg.replace(RE_SIZE, resize), minFontSize: minFontSize * scale }
}

/** Adds classes to one of our SVGs. packages/client/src/styles/diagram.css explains them. */
export function addClasses(drawing: RenderedDiagram, names: string): RenderedDiagram {
  return { ...drawing, svg: drawing.svg.replace('class="diagram', `$& ${names}`) }
}
