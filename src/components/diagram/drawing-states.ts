/** A compiled drawing marks each part with the first and the last click at which it is visible. */
const RE_OPENING_TAG = /<([a-z]+) ([^<>]*)>/g
const RE_FIRST_CLICK = /\bdata-from="(\d+)"/
const RE_LAST_CLICK = /\bdata-to="(\d+)"/
const RE_CLICK_COUNT = /\bdata-clicks="(\d+)"/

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

/** Lists the clicks that together show every part: each one after which something disappears, and the last. */
export function listStaticClicks(markup: string, clickCount: number): number[] {
  const ends = Array.from(markup.matchAll(RE_OPENING_TAG), ([tag]) => Math.min(readClickRange(tag).last, clickCount))
  return [...new Set([...ends, clickCount])].sort((a, b) => a - b)
}

/** Returns the SVGs that stand for a drawing in an output without clicks. */
export function renderStaticStates(svg: string): string[] {
  const clickCount = Number(RE_CLICK_COUNT.exec(svg)?.[1] ?? 0)
  return listStaticClicks(svg, clickCount).map(click => renderDrawingState(svg, click))
}
