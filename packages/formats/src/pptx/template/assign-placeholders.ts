import type { PptxSlide, Shape, TextShape } from '../types.ts'
import type { Layout, LayoutType } from './types.ts'

export function listTexts(shapes: readonly Shape[], role: TextShape['role']): TextShape[] {
  return shapes.filter(shape => shape.type === 'text').filter(shape => shape.role === role)
}

export function getLayoutType({ kind, shapes }: PptxSlide<Shape>): LayoutType {
  if (kind !== 'content') return kind === 'cover' ? 'title' : 'secHead'

  const bodies = listTexts(shapes, 'body').length
  if (bodies > 0) return bodies === 2 ? 'twoObj' : 'obj'
  return listTexts(shapes, 'title').length > 0 ? 'titleOnly' : 'blank'
}

/** Puts the title and the first bodies into a layout's placeholders. If those are too few, lists come first. */
export function assignPlaceholders(shapes: Shape[], layout: Pick<Layout, 'title' | 'bodies'>): Shape[] {
  const [title] = listTexts(shapes, 'title')
  const texts = listTexts(shapes, 'body')
  const lists = texts.filter(({ paragraphs }) => paragraphs.some(({ marker }) => marker))
  const chosen = [...new Set([...lists, ...texts])].slice(0, layout.bodies.length)
  const bodies = texts.filter(text => chosen.includes(text))

  return shapes.map(shape => {
    if (shape.type !== 'text') return shape
    if (shape === title) return { ...shape, placeholder: layout.title, shrinksToFit: true }
    return { ...shape, placeholder: layout.bodies[bodies.indexOf(shape)] }
  })
}

/** Returns a slide's number in its own style. */
export function createSlideNumber(
  { box, size, color }: NonNullable<PptxSlide['slideNumber']>,
  text: string,
  { slideNumber }: Pick<Layout, 'slideNumber'>,
): TextShape {
  const runs = [{ text, size, color, isSlideNumber: true }]
  return { type: 'text', role: 'other', box, paragraphs: [{ runs, align: 'end' }], placeholder: slideNumber }
}
