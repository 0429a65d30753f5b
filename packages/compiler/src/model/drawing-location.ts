import type { SourceLocation } from './article.ts'
import type { FoundDrawing } from './image-lookup.ts'

type DrawingLocation = Pick<FoundDrawing, 'file' | 'lineOffset'>

const RE_DRAWING_FILE = /\.drawing\.svg$/i

export function isDrawingFile(path: string): boolean {
  return RE_DRAWING_FILE.test(path)
}

/** An outline has several drawings in one file. */
export function getDrawingKey({ file, lineOffset = 0 }: DrawingLocation): string {
  return `${file}:${lineOffset}`
}

/** Locates a label, a problem or a leak. That of a shared part has its own file. */
export function locateInDrawing(
  drawing: DrawingLocation,
  { file, line }: { file?: string; line: number },
): SourceLocation {
  return file ? { file, line } : { file: drawing.file, line: line + (drawing.lineOffset ?? 0) }
}

/** Lists a drawing's own file, and those of its shared parts. */
export function listDrawingFiles({ file, sharedDrawings = [] }: FoundDrawing): string[] {
  return [file, ...sharedDrawings.map(shared => shared.file)]
}

/** Whether it has a photo or a shared part, so that it depends on more than its source. */
export function hasReferences(drawing: FoundDrawing | undefined): boolean {
  return Boolean(drawing?.photoUrls ?? drawing?.sharedDrawings)
}
