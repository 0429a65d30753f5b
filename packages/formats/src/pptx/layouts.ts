/** PowerPoint's standard layouts. It matches layouts by type, and placeholders by type and index, when a theme is applied. */
import type { Box, PptxSlide, TextShape } from './types.ts'

export interface Placeholder {
  /** `obj` accepts text, a table or an image. */
  type: 'title' | 'ctrTitle' | 'subTitle' | 'body' | 'obj' | 'sldNum'
  /** Connects a slide's shape to its layout's. */
  index: number
}

export interface LayoutPlaceholder extends Placeholder {
  box: Box
  size: number
  anchor?: 'b'
}

export interface StandardLayout {
  type: 'title' | 'obj' | 'secHead' | 'twoObj' | 'titleOnly' | 'blank'
  name: string
  title?: LayoutPlaceholder
  bodies: LayoutPlaceholder[]
}

/** What is behind the shapes. */
export type Surface = Pick<PptxSlide, 'background' | 'backdrop'>

const createBand = (y: number, height: number): Box => ({ x: 56, y, width: 868, height })

const TITLE: LayoutPlaceholder = { type: 'title', index: 0, box: createBand(44, 64), size: 34 }
const CONTENT: LayoutPlaceholder = { type: 'obj', index: 1, box: createBand(120, 380), size: 26 }
const LARGE_TITLE: LayoutPlaceholder = { ...TITLE, box: createBand(120, 260), size: 56, anchor: 'b' }
const SUBTITLE: LayoutPlaceholder = { type: 'subTitle', index: 1, box: createBand(396, 100), size: 24 }

export const MASTER_PLACEHOLDERS: LayoutPlaceholder[] = [TITLE, { ...CONTENT, type: 'body' }]

/** In PowerPoint's order. */
export const STANDARD_LAYOUTS: StandardLayout[] = [
  { type: 'title', name: 'Title Slide', title: { ...LARGE_TITLE, type: 'ctrTitle' }, bodies: [SUBTITLE] },
  { type: 'obj', name: 'Title and Content', title: TITLE, bodies: [CONTENT] },
  { type: 'secHead', name: 'Section Header', title: LARGE_TITLE, bodies: [{ ...SUBTITLE, type: 'body' }] },
  {
    type: 'twoObj',
    name: 'Two Content',
    title: TITLE,
    bodies: [56, 506].map((x, index) => ({ ...CONTENT, index: index + 1, box: { ...CONTENT.box, x, width: 418 } })),
  },
  { type: 'titleOnly', name: 'Title Only', title: TITLE, bodies: [] },
  { type: 'blank', name: 'Blank', bodies: [] },
]

function listTexts({ shapes }: PptxSlide, role: TextShape['role']): TextShape[] {
  return shapes.filter(shape => shape.type === 'text').filter(shape => shape.role === role)
}

function getLayoutType(slide: PptxSlide): StandardLayout['type'] {
  if (slide.layout === 'cover') return 'title'
  if (slide.layout === 'section' || slide.layout === 'end') return 'secHead'
  const bodies = listTexts(slide, 'body').length
  if (bodies > 0) return bodies === 2 ? 'twoObj' : 'obj'
  return listTexts(slide, 'title').length > 0 ? 'titleOnly' : 'blank'
}

export function chooseLayout(slide: PptxSlide): StandardLayout {
  const type = getLayoutType(slide)
  return STANDARD_LAYOUTS.find(layout => layout.type === type)!
}

/** Returns the shapes of a slide that fill a placeholder. Further text goes into text boxes. */
export function assignPlaceholders(slide: PptxSlide): Map<TextShape, Placeholder> {
  const { title, bodies } = chooseLayout(slide)
  const pairs = [
    [listTexts(slide, 'title')[0], title] as const,
    ...listTexts(slide, 'body').map((shape, index) => [shape, bodies[index]] as const),
  ]
  return new Map(pairs.flatMap(([shape, placeholder]) => (shape && placeholder ? [[shape, placeholder]] : [])))
}

/** Whether the title is where the master has it, rather than on a panel. */
function hasOrdinaryTitle(slide: PptxSlide): boolean {
  const box = listTexts(slide, 'title')[0]?.box
  return box !== undefined && box.y < CONTENT.box.y && box.width > CONTENT.box.width * 0.75
}

/** Chooses the surface with the least decoration, which leaves what all ordinary slides share, such as a logo. */
export function findMasterSurface(slides: readonly PptxSlide[], background: string): Surface {
  const ordinary = slides.filter(slide => slide.background === background && hasOrdinaryTitle(slide))
  return ordinary.sort((a, b) => (a.backdrop?.length ?? 0) - (b.backdrop?.length ?? 0))[0] ?? { background }
}

/** Finds a cover or divider whose colours its layout can take. A backdrop would fit only that slide's text. */
export function findColourSample(slides: readonly PptxSlide[], layout: StandardLayout): PptxSlide | undefined {
  if (layout.type !== 'title' && layout.type !== 'secHead') return undefined
  return slides.find(slide => chooseLayout(slide) === layout && !slide.backdrop)
}

export function isSameSurface(a: Surface, b: Surface): boolean {
  const [first = [], second = []] = [a.backdrop, b.backdrop]
  return a.background === b.background && first.length === second.length && first.every((byte, i) => byte === second[i])
}
