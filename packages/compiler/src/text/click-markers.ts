/** Slidev's markers in speaker notes: `[click]` advances by one click, and `[click:2]` by two. */

export interface ClickPart {
  /** The click at which it is spoken. 0 is the slide's opening. */
  click: number
  /** Offsets of its text, without the markers. */
  start: number
  end: number
}

/** Follows a script in a slide's notes. Only presenter mode shows the cited passage below it. */
export const PASSAGE_RULE = '<hr class="cited-passage">'

const RE_CLICK_MARKER = /\[click(?::([1-9]\d{0,2}))?\]/gi

/** Splits a text at its markers. There is always a first part, which is at `firstClick` and may be empty. */
export function splitAtClicks(text: string, firstClick = 0): ClickPart[] {
  const parts: ClickPart[] = [{ click: firstClick, start: 0, end: text.length }]

  for (const { 0: marker, 1: count = 1, index } of text.matchAll(RE_CLICK_MARKER)) {
    const previous = parts.at(-1)!
    previous.end = index
    parts.push({ click: previous.click + Number(count), start: index + marker.length, end: text.length })
  }
  return parts
}

export function removeClickMarkers(text: string): string {
  return text.replace(RE_CLICK_MARKER, ' ')
}
