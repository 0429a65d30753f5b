import type { FoundImage } from '#compiler'
import type { CompiledDrawing } from './compile-drawing.ts'
import type { DrawingLookups } from './types.ts'
import { compileDrawing } from './compile-drawing.ts'

interface ResolveDrawingOptions extends DrawingLookups {
  /** The file to name in diagnostics. */
  file: string
  /** Returns a hex digest. */
  hash: (text: string) => string
}

export interface ResolvedDrawing {
  name: string
  /** What the outputs get instead of the author's file. */
  svg: string
  image: FoundImage
}

const RE_DRAWING_FILE = /\.drawing\.svg$/i

/** A crossed-out frame keeps the place of a malformed drawing, so that the slides don't change while it is edited. */
const PLACEHOLDER: Omit<CompiledDrawing, 'problems'> = {
  svg:
    '<svg class="svg-drawing" viewBox="0 0 868 330" width="868" height="330" data-clicks="0">' +
    '<path d="M1 1H867V329H1ZM404 135L464 195M464 135L404 195" fill="none" stroke="gray"/></svg>',
  width: 868,
  height: 330,
  labels: [],
  partKeys: [],
  clicks: 0,
}

export function isDrawingFile(path: string): boolean {
  return RE_DRAWING_FILE.test(path)
}

/** Compiles a drawing for an image lookup. Returns undefined for an ordinary image. */
export function resolveDrawing(
  source: string,
  { file, hash, ...lookups }: ResolveDrawingOptions,
): ResolvedDrawing | undefined {
  const result = compileDrawing(source, lookups)
  if (!result) return undefined

  const { svg, width, height, ...content } = 'error' in result ? { ...PLACEHOLDER, problems: [result.error] } : result
  const name = `drawing-${hash(svg).slice(0, 8)}`
  const drawing = { name, file, ...content }

  return { name, svg, image: { url: `./images/${name}.svg`, width, height, drawing } }
}
