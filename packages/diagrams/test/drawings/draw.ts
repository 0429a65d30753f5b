import type { PhotoLookup } from '#compiler'
import type { CompiledDrawing } from '../../src/drawings/compile-drawing.ts'
import type { PublicDrawing } from '../../src/drawings/print-public-drawing.ts'
import { compileDrawing } from '../../src/drawings/compile-drawing.ts'
import { findIcon } from '../../src/drawings/find-icon.ts'
import { printPublicDrawings } from '../../src/drawings/print-public-drawing.ts'

/** The body starts on line 2. */
export function wrapSvg(body: string, viewBox = '0 0 868 330'): string {
  return `<svg viewBox="${viewBox}">\n${body}\n</svg>`
}

export function printPublicDrawing(source: string, findPhoto?: PhotoLookup): PublicDrawing | undefined {
  const url = 'a.drawing.svg'
  return printPublicDrawings([{ url, file: url, source }], undefined, findPhoto && (() => findPhoto)).get(url)
}

export function draw(body: string, viewBox?: string): CompiledDrawing {
  const result = compileDrawing(wrapSvg(body, viewBox), { findIcon })
  if (!result || 'error' in result) throw new Error(result?.error.message ?? 'not a drawing')
  return result
}
