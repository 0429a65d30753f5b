import type { Element } from '@xmldom/xmldom'
import type { DrawingPart, PartStyle } from './types.ts'
import { DrawingError, getLine, readAttribute } from './parse-svg.ts'
import { splitClasses } from './read-style.ts'

/** On a clipped group, they apply once, to the whole. */
const GROUP_EFFECTS = ['shaded', 'glow']

export function isClipped(element: Element): boolean {
  return ['g', 'svg'].includes(element.localName) && splitClasses(readAttribute(element, 'class')).includes('clipped')
}

/** Cuts a group's parts to the first of its shapes, and adds the overlay that shades them all. */
export function clipParts(group: Element, { modifiers, moves }: PartStyle, parts: DrawingPart[]): DrawingPart[] {
  const clip = parts.find(part => part.type === 'shape')
  if (!clip) return parts

  // A <clipPath> can't hold a group, so there is room for one transform.
  if (clip.style.moves.length > moves.length + 1)
    throw new DrawingError(getLine(group), 'the first shape of a clipped group moves twice. Keep one data-transform')

  const applied = GROUP_EFFECTS.filter(name => modifiers.includes(name))
  for (const part of parts.filter(other => other !== clip)) {
    part.clips = [clip, ...(part.clips ?? [])]
    part.style = { ...part.style, modifiers: part.style.modifiers.filter(name => !applied.includes(name)) }
  }

  // Every state needs the same parts, so the overlay exists whether or not the shape is shaded.
  const overlay = { ...clip, arrowheads: [], isTranslucent: true, overlaid: clip }
  clip.hasOverlay = true
  return clip.isFilled ? [...parts, overlay] : parts
}
