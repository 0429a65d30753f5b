import type { DrawingAccess, DrawingSource, FoundImage, PartLookup } from '#compiler'
import type { CompiledDrawing } from './compile-drawing.ts'
import type { DrawingLookups } from './types.ts'
import { compileDrawing } from './compile-drawing.ts'
import { PartLibrary } from './part-library.ts'

interface ResolveDrawingOptions extends Pick<DrawingLookups, 'findIcon' | 'isDarkPhoto'>, DrawingAccess {
  /** The file to name in diagnostics. */
  file: string
  /** Its `<use>` elements are relative to this. Defaults to `file`. */
  url?: string
  /** Reads another drawing's file. */
  findPart?: PartLookup
  /** Returns a hex digest. */
  hash: (text: string) => string
}

export interface ResolvedDrawing {
  name: string
  /** What the outputs get instead of the author's file. */
  svg: string
  image: FoundImage
  /** The drawings that it takes parts from. */
  shared: DrawingSource[]
}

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

/** Compiles a drawing for an image lookup. Returns undefined for an ordinary image. */
export function resolveDrawing(
  source: string,
  { file, url = file, hash, findPart = () => undefined, adaptParts, ...lookups }: ResolveDrawingOptions,
): ResolvedDrawing | undefined {
  const library = new PartLibrary({ url, source }, adaptParts?.(findPart) ?? findPart)
  const result = compileDrawing(source, { ...lookups, library })
  if (!result) return undefined

  const { svg, width, height, ...content } = 'error' in result ? { ...PLACEHOLDER, problems: [result.error] } : result
  const { shared, isUsed } = library
  const name = `drawing-${hash(svg).slice(0, 8)}`
  const drawing = {
    name,
    file,
    ...content,
    labels: content.labels.map(label => library.locate(label)),
    problems: content.problems.map(problem => library.locate(problem)),
    sharedDrawings: isUsed ? shared.map(({ url, file, lineOffset }) => ({ url, file, lineOffset })) : undefined,
  }

  return { name, svg, shared, image: { url: `./images/${name}.svg`, width, height, drawing } }
}
