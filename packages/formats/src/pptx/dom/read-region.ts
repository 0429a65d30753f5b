/** Describes the parts of a slide that the caller may have to rasterize. */
import type { Animated, Box, ImageShape, LinkShape, Playback } from '../types.ts'
import type { SlideContext } from './read-blocks.ts'
import type { OriginalImage } from './read-original.ts'
import { isVisible, mergeRects, toBox } from './measure.ts'
import { readOriginalImage } from './read-original.ts'

export interface ImageRegion extends Animated {
  type: 'region'
  box: Box
  alt: string
  isPhoto: boolean
  hasVideo: boolean
  /** An inline region is part of a text or table, which must stay visible while the region is rasterized. */
  role?: ImageShape['role']
  original?: OriginalImage
  /** The video that the region stands for. */
  video?: Playback & { url: string }
}

/** Keeps strokes and shadows that extend beyond an element. */
export const REGION_MARGIN = 4

/** Their boxes include what is cut away, or differ between the pages of a slide. */
const LOOSE_PARTS = 'image, [data-effect], [data-move]'

/** Sets `data-pptx`, which lets a style sheet hide what is exported separately. */
export function markExported(element: Element, kind: 'text' | 'image'): void {
  element.setAttribute('data-pptx', kind)
}

function collectText(node: Node): string {
  if (!(node instanceof Element)) return node instanceof Text ? node.data : ''
  if (node.matches('.katex')) return node.querySelector('annotation')?.textContent ?? ''
  if (node instanceof HTMLImageElement) return node.alt
  if (node.matches('style, script') || (!node.matches('.sr-only') && !isVisible(node))) return ''
  const labels = [
    node.getAttribute('aria-label'),
    ...Array.from(node.querySelectorAll(':scope > :is(title, desc)'), child => child.textContent),
  ]
  const label = node.matches('svg, video, [role="img"]') ? [...new Set(labels)].filter(Boolean).join('. ') : ''
  return label || Array.from(node.childNodes, collectText).join(' ')
}

function getAltText(...nodes: Node[]): string {
  return nodes.map(collectText).join(' ').replaceAll(/\s+/g, ' ').trim()
}

/** Some illustrations draw beyond their SVG, up to the edge of the slide. */
function hasVisibleOverflow(element: Element): boolean {
  return element instanceof SVGSVGElement && getComputedStyle(element).overflow === 'visible'
}

/** Returns the area that an element paints, without the empty bands around a letterboxed image. */
function getPaintedRect(element: Element): DOMRect {
  const rect = element.getBoundingClientRect()
  if (element instanceof HTMLImageElement) {
    const { objectFit, objectPosition } = getComputedStyle(element)
    const ratio = element.naturalWidth / element.naturalHeight
    if (objectFit !== 'contain' || objectPosition !== '50% 50%' || !ratio) return rect
    const [width, height] = [Math.min(rect.width, rect.height * ratio), Math.min(rect.height, rect.width / ratio)]
    return new DOMRect(rect.x + (rect.width - width) / 2, rect.y + (rect.height - height) / 2, width, height)
  }
  const rects = [element, ...element.querySelectorAll('*:not(svg *, .katex *)')]
    .flatMap(child => (hasVisibleOverflow(child) ? [child, ...child.children] : [child]))
    .filter(child => !child.matches(`.svg-drawing :is(${LOOSE_PARTS}, :has(${LOOSE_PARTS}))`))
    .filter(child => isVisible(child) && !child.closest('[data-pptx]'))
    .map(child => child.getBoundingClientRect())
    .filter(({ width, height }) => width > 0 && height > 0)
  if (rects.length === 0) return new DOMRect()
  const { x, y, width, height } = mergeRects(rects)
  return new DOMRect(x - REGION_MARGIN, y - REGION_MARGIN, width + 2 * REGION_MARGIN, height + 2 * REGION_MARGIN)
}

export function readLinkAreas(nodes: Node[], { slide, resolveLink, readClick }: SlideContext): LinkShape[] {
  const elements = nodes.flatMap(node => (node instanceof Element ? [node, ...node.querySelectorAll('a')] : []))
  return elements.flatMap((anchor): LinkShape[] => {
    const link = anchor.matches('a') && isVisible(anchor) ? resolveLink(anchor) : undefined
    if (!link) return []

    const box = toBox(anchor.getBoundingClientRect(), slide)
    return [{ type: 'link', box, label: getAltText(anchor), link, click: readClick(anchor) }]
  })
}

export function readInlineRegion(rect: DOMRect, nodes: Node[], context: SlideContext): (ImageRegion | LinkShape)[] {
  const box = toBox(rect, context.slide)
  if (box.width === 0 || box.height === 0) return []

  const click = context.readClick(nodes[0]!.parentElement!)
  const [only] = nodes.length === 1 ? nodes : []
  const original = only instanceof Element ? readOriginalImage(only, context.slide) : undefined
  const alt = getAltText(...nodes)
  return [
    { type: 'region', box, alt, isPhoto: false, hasVideo: false, role: 'inline', original, click },
    ...readLinkAreas(nodes, context),
  ]
}

/** Reads the video that an export replaced with a still. */
function readVideo(element: Element): ImageRegion['video'] {
  const still = element.querySelector('[data-video]') ?? element
  if (!(still instanceof HTMLElement)) return undefined

  const { video: url, videoLoop, videoMuted } = still.dataset
  return url ? { url, loops: videoLoop === 'true', isMuted: videoMuted === 'true' } : undefined
}

/** Returns undefined if the element paints nothing. */
export function readRegion(element: Element, { slide, readClick }: SlideContext): ImageRegion | undefined {
  const box = toBox(getPaintedRect(element), slide)
  if (box.width === 0 || box.height === 0) return undefined

  return {
    type: 'region',
    box,
    alt: getAltText(element),
    isPhoto: element instanceof HTMLImageElement && /^data:image\/jpeg|\.jpe?g(?:\?|$)/i.test(element.src),
    hasVideo: element.matches('video, :has(video)'),
    role: element.matches('.slide-logo') ? 'logo' : undefined,
    original: readOriginalImage(element, slide),
    video: readVideo(element),
    click: readClick(element),
  }
}
