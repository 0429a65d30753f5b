/** Compares `RRGGBB` colours. Any other value, such as `auto`, is an unknown colour. */

export const WHITE = 'FFFFFF'
export const BLACK = '000000'
/** Per channel. Covers Word's "White, darker 5%", but not the light grey of letters to trace. */
const MAX_INVISIBLE_DIFFERENCE = 20
const MIN_COLOURFUL_SPREAD = 48

function readChannels(hex = ''): number[] {
  return (/^[\da-f]{6}$/i.test(hex) ? (hex.match(/../g) ?? []) : []).map(pair => Number.parseInt(pair, 16))
}

/** Black and greys don't single out a word. */
export function isColourful(hex: string | undefined): boolean {
  const channels = readChannels(hex)
  return Math.max(...channels) - Math.min(...channels) > MIN_COLOURFUL_SPREAD
}

export function isInvisibleOn(text: string | undefined, background: string): boolean {
  const [front, back] = [readChannels(text), readChannels(background)]
  return (
    front.length > 0 &&
    front.every((value, index) => Math.abs(value - (back[index] ?? Infinity)) <= MAX_INVISIBLE_DIFFERENCE)
  )
}
