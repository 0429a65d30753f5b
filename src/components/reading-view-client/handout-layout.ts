/** In px: the smallest text of a picture is at least 7 pt, and pictures grow until it is 7.5 pt. */
const TEXT_SIZE = { min: 7.05 * (4 / 3), max: 7.5 * (4 / 3) }
/** In px, as in handout.css. */
const COLUMN_GAP = 20
/** A picture without text, in px of the slide canvas. */
const DEFAULT_TEXT_SIZE = 18
const MARGIN = 4

/** Removes the empty bands that all steps have. */
function cropToContent(svgs: SVGSVGElement[]): void {
  const boxes = svgs.map(svg => svg.getBBox())
  const top = Math.min(...boxes.map(({ y }) => y)) - MARGIN
  const height = Math.max(...boxes.map(({ y, height }) => y + height)) + MARGIN - top
  for (const svg of svgs) {
    const { x, width } = svg.viewBox.baseVal
    svg.setAttribute('viewBox', `${x} ${top} ${width} ${height}`)
    svg.setAttribute('height', String(height))
  }
}

/** Returns the size of the smallest text as a share of its picture's width. */
function measureSmallestText(svg: SVGSVGElement): number {
  const sizes = [...svg.querySelectorAll<SVGTextContentElement>('text, tspan')].map(text => {
    const { a = 1, b = 0 } = text.getScreenCTM() ?? {}
    return (Number.parseFloat(getComputedStyle(text).fontSize) * Math.hypot(a, b)) / svg.getBoundingClientRect().width
  })
  return Math.min(DEFAULT_TEXT_SIZE / svg.viewBox.baseVal.width, ...sizes.filter(size => size > 0))
}

/** Puts a picture's steps in even rows, with as many in each as leaves their text readable. A row stays on one page. */
export function arrangeSteps(steps: HTMLElement): void {
  const figures = [...steps.children]
  const svgs = [...steps.querySelectorAll<SVGSVGElement>(':scope > figure > svg')]
  // A night picture's background fills its box.
  cropToContent(svgs.filter(svg => !svg.matches('.night')))
  const share = Math.min(...svgs.map(measureSmallestText))
  const getWidth = (count: number) => (steps.clientWidth + COLUMN_GAP) / count - COLUMN_GAP
  // Four steps are two rows of two.
  const counts = figures.length === 4 ? [2] : [3, 2].filter(count => count <= figures.length)
  const columns = counts.find(count => getWidth(count) * share >= TEXT_SIZE.min) ?? 1
  steps.style.setProperty('--columns', String(columns))
  steps.style.setProperty('--width', `${Math.min(getWidth(columns), TEXT_SIZE.max / share)}px`)
  for (let at = 0; at < figures.length; at += columns) {
    const row = Object.assign(document.createElement('div'), { className: 'row' })
    row.append(...figures.slice(at, at + columns))
    steps.append(row)
  }
}
