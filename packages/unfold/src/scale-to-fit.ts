/** In slide px. */
export interface AvailableSize {
  width: number
  height: number
}

/** Space around a diagram below a title in Slidev's default theme, in px. Used until the slide is visible. */
const margins = { width: 112, height: 152 }
const MIN_HEIGHT = 120
const MAX_ZOOM = 1.25

/** The diagrams that take the free space, as opposed to those with a `scale`. */
const FITTED = '.unfolding-diagram:not([data-scaled])'

const sumPixels = (...lengths: string[]): number =>
  lengths.reduce((sum, length) => sum + (Number.parseFloat(length) || 0), 0)

/** Returns undefined while the slide is hidden. */
function findVisiblePage(host: HTMLElement): HTMLElement | undefined {
  const page = host.closest<HTMLElement>('.slidev-layout, .slidev-page')
  return page?.offsetHeight ? page : undefined
}

function getInnerWidth(element: HTMLElement): number {
  const { paddingLeft, paddingRight } = getComputedStyle(element)
  return element.clientWidth - sumPixels(paddingLeft, paddingRight)
}

/** The siblings in the flow above or below an element, nearest first. Those beside it don't take its height. */
function listStackedSiblings(element: Element, side: 'above' | 'below'): Element[] {
  const own = element.getBoundingClientRect()
  const siblings = [...element.parentElement!.children].filter(sibling => {
    const { top, bottom, height } = sibling.getBoundingClientRect()
    return (
      height > 0 &&
      !['absolute', 'fixed'].includes(getComputedStyle(sibling).position) &&
      (side === 'above' ? bottom <= own.top + 1 : top >= own.bottom - 1)
    )
  })
  return side === 'above' ? siblings.reverse() : siblings
}

/** Adds up the content, margins and padding on one side of a diagram, through all its wrappers. */
function measureSide(
  host: HTMLElement,
  page: HTMLElement,
  side: 'above' | 'below',
): { used: number; siblings: Element[] } {
  const toSlide = page.offsetHeight / page.getBoundingClientRect().height
  const [near, far] = side === 'above' ? (['Top', 'Bottom'] as const) : (['Bottom', 'Top'] as const)
  const result = { used: 0, siblings: [] as Element[] }
  for (let element = host; element !== page; element = element.parentElement!) {
    const siblings = listStackedSiblings(element, side)
    const parentStyle = getComputedStyle(element.parentElement!)
    const margin = sumPixels(getComputedStyle(element)[`margin${near}`])
    result.used += sumPixels(parentStyle[`padding${near}`]) + (siblings.length > 0 ? 0 : margin)
    if (siblings.length === 0) continue
    const boxes = siblings.map(sibling => sibling.getBoundingClientRect())
    const extent = Math.max(...boxes.map(box => box.bottom)) - Math.min(...boxes.map(box => box.top))
    const gap = Math.max(margin, sumPixels(getComputedStyle(siblings[0]!)[`margin${far}`]))
    result.used += extent * toSlide + gap + sumPixels(parentStyle.rowGap)
    result.siblings.push(...siblings)
  }
  return result
}

/** The height that the slide's other content leaves for a diagram, and whether the diagram should centre itself. */
function measureFreeSpace(host: HTMLElement, page: HTMLElement): { height: number; shouldCentre: boolean } {
  const diagrams = [...page.querySelectorAll<HTMLElement>(FITTED)]
  const styles = diagrams.map(diagram => diagram.style.cssText)
  for (const diagram of diagrams) diagram.style.cssText += '; height: 4px; padding: 0; overflow: hidden'
  const [above, below] = [measureSide(host, page, 'above'), measureSide(host, page, 'below')]
  const pageBox = page.getBoundingClientRect()
  const top = ((host.getBoundingClientRect().top - pageBox.top) * page.offsetHeight) / pageBox.height
  diagrams.forEach((diagram, i) => (diagram.style.cssText = styles[i]!))
  const others = [...above.siblings, ...below.siblings].filter(one => one.matches(FITTED) || one.querySelector(FITTED))
  // A layout with too much content grows beyond the slide.
  const slideHeight = Math.min(page.offsetHeight, page.closest<HTMLElement>('.slidev-page')?.offsetHeight || Infinity)
  return {
    height: Math.max(MIN_HEIGHT, (slideHeight - above.used - below.used) / (others.length + 1)),
    // If the diagram is lower than the content above explains, the layout already centres it.
    shouldCentre: below.siblings.length === 0 && others.length === 0 && top < above.used + 24,
  }
}

/** The space for a diagram that is not rendered yet, in slide px. */
export function getAvailableSize(
  host: HTMLElement,
  deck: { canvasWidth?: number; aspectRatio?: number },
): AvailableSize {
  const { canvasWidth = 980, aspectRatio = 16 / 9 } = deck
  const page = findVisiblePage(host)
  if (!page) return { width: canvasWidth - margins.width, height: canvasWidth / aspectRatio - margins.height }
  // In a flex or centred wrapper, the host is only as wide as its content.
  const width = host.offsetWidth || getInnerWidth(page)
  return { width, height: measureFreeSpace(host, page).height }
}

/** Scales a diagram to the free space. Never reads the host's width, which may depend on the diagram's. */
export function scaleToFit(host: HTMLElement, svg: SVGSVGElement): void {
  const page = findVisiblePage(host)
  if (!page) return
  const free = measureFreeSpace(host, page)
  const { width, height } = svg.viewBox.baseVal
  setZoom(svg, Math.min(getInnerWidth(page) / width, free.height / height, MAX_ZOOM))
  // A column that is narrower than the slide limits the width.
  svg.style.maxWidth = '100%'
  svg.style.height = 'auto'
  const spare = free.height - Number.parseFloat(getComputedStyle(svg).height)
  host.style.paddingTop = free.shouldCentre ? `${Math.max(0, spare / 2)}px` : ''
}

/** Sets a diagram's size in slide px per SVG unit. */
export function setZoom(svg: SVGSVGElement, zoom: number): void {
  const { width, height } = svg.viewBox.baseVal
  svg.setAttribute('width', String(width * zoom))
  svg.setAttribute('height', String(height * zoom))
  svg.style.maxWidth = 'none'
}
