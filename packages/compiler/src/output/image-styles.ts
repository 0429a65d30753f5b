import type { Image } from 'mdast'

/** Returns what the style sheets of slides and pages need to know about an image. */
export function getImageStyles({ data = {} }: Image): { className?: string[]; style?: string } {
  const { hasLightInk, cellSize } = data
  const classes = [...(hasLightInk ? ['light-ink'] : []), ...(cellSize ? ['cell-image'] : [])]

  return {
    className: classes.length > 0 ? classes : undefined,
    style: cellSize && `--image-height: ${cellSize.height}em`,
  }
}
