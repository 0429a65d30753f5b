import type { ParsedDrawing } from '../drawing-registry.ts'
import type { PictureStep } from '../picture-steps.ts'

/** A compiled drawing marks each part with the first and the last click at which it is visible. */
const RE_OPENING_TAG = /<([a-z]+) ([^<>]*)>/g
const RE_FIRST_CLICK = /\bdata-from="(\d+)"/
const RE_LAST_CLICK = /\bdata-to="(\d+)"/

function readClickRange(attributes: string): { first: number; last: number } {
  return {
    first: Number(RE_FIRST_CLICK.exec(attributes)?.[1] ?? 0),
    last: Number(RE_LAST_CLICK.exec(attributes)?.[1] ?? Infinity),
  }
}

/** Returns a drawing's markup at a click. Hidden parts keep their space, so that the rest of a label doesn't move. */
export function renderDrawingState(markup: string, click: number): string {
  return markup.replace(RE_OPENING_TAG, (_, name: string, attributes: string) => {
    const { first, last } = readClickRange(attributes)
    if (click < first || click > last) return `<${name} visibility="hidden" ${attributes}>`

    const entering = click > 0 && click === first ? ' data-entering=""' : ''
    const leaving = click === last ? ' data-leaving=""' : ''
    return `<${name}${entering}${leaving} ${attributes}>`
  })
}

/**
 * Lists a drawing's steps, whose frames are clicks for {@link renderDrawingState}. The printed ones together show every
 * part: each one after which something disappears, and the last.
 */
export function listDrawingSteps(
  { attributes, content }: ParsedDrawing,
  captions?: readonly string[],
): PictureStep<number>[] {
  const clickCount = Number(attributes['data-clicks'])
  const ends = new Set(Array.from(content.matchAll(RE_OPENING_TAG), ([tag]) => readClickRange(tag).last))

  return Array.from({ length: clickCount + 1 }, (_, click) => ({
    frame: click,
    caption: captions?.[click],
    isPrinted: click === clickCount || ends.has(click),
  }))
}
