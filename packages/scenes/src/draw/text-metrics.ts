import { measureText } from '#base/text-width'

export { measureText }

/** Font sizes of labels, in px: large where there is room, and never below small. */
export const LABEL_SIZES = { small: 18, large: 20 } as const

/** Returns the large label size if the text fits at that size, or else the small one. */
export function fitLabelSize(text: string, maxWidth: number, weight = 650): number {
  return measureText(text, LABEL_SIZES.large, weight) <= maxWidth ? LABEL_SIZES.large : LABEL_SIZES.small
}

/** Truncates with an ellipsis, since pod names can be long. */
export function truncateToWidth(name: string, maxWidth: number): string {
  let truncated = name

  for (let length = name.length - 1; length > 0 && measureText(truncated) > maxWidth; length--) {
    truncated = `${name.slice(0, length)}…`
  }

  return truncated
}
