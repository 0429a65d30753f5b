/** In px: a picture is as small as leaves its smallest text at 7 pt. */
const MIN_TEXT_SIZE = 7.05 * (4 / 3)
/** In px of the slide canvas. Larger text doesn't make a picture smaller, so most pictures have one width. */
const DEFAULT_TEXT_SIZE = 20
/** In px. A bounding box excludes strokes. */
const MARGIN = 12

/** Removes the empty bands above and below a frame's content. */
function cropToContent(svg: SVGSVGElement, content: DOMRect): void {
  const { x, y, width, height: fullHeight } = svg.viewBox.baseVal
  const top = Math.max(y, content.y - MARGIN)
  const height = Math.min(y + fullHeight, content.y + content.height + MARGIN) - top

  svg.setAttribute('viewBox', `${x} ${top} ${width} ${height}`)
  svg.setAttribute('width', String(width))
  svg.setAttribute('height', String(height))
}

/** Returns the size of the smallest text as a share of its picture's width. */
function measureSmallestText(svg: SVGSVGElement): number {
  const { width } = svg.getBoundingClientRect()
  const sizes = [...svg.querySelectorAll<SVGTextContentElement>('text, tspan')].map(text => {
    const { a = 1, b = 0 } = text.getScreenCTM() ?? {}
    return (Number.parseFloat(getComputedStyle(text).fontSize) * Math.hypot(a, b)) / width
  })
  return Math.min(DEFAULT_TEXT_SIZE / Number(svg.getAttribute('width')), ...sizes.filter(size => size > 0))
}

function measurePicture(picture: HTMLElement) {
  const frames = [...picture.querySelectorAll<SVGSVGElement>(':scope > figure > svg')]
  const width = MIN_TEXT_SIZE / Math.min(...frames.map(measureSmallestText))

  // A night picture's background fills its box.
  const crops = frames.filter(svg => !svg.matches('.night')).map(svg => ({ svg, content: svg.getBBox() }))

  return { picture, width, crops }
}

/** Gives all frames of a picture one width. A caption goes beside its frame if that leaves room for it. */
export function sizeFrames(): void {
  // All are measured first, because each measurement after a change costs a layout.
  const measured = Array.from(document.querySelectorAll<HTMLElement>('.steps'), measurePicture)

  for (const { picture, width, crops } of measured) {
    picture.style.setProperty('--width', `${width}px`)
    for (const { svg, content } of crops) cropToContent(svg, content)
  }
}
