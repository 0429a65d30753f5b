/** A blur or a clip hides nothing from a reader of the file, so it may not be applied to what could be private. */
import type { Element } from '@xmldom/xmldom'
import type { DrawingProblem } from '#compiler'
import type { ClickRange, PartStyle } from './types.ts'
import { isClipped } from './clip-parts.ts'
import { getLine } from './parse-svg.ts'
import { listChanges } from './read-style.ts'

function isEverBlurred(element: Element): boolean {
  return listChanges(element).some(({ classes }) => classes.includes('blurred'))
}

function isEverSharp(element: Element, { from, to }: ClickRange): boolean {
  const changes = listChanges(element).filter(({ classes }) => classes.includes('blurred') || classes.includes('sharp'))
  const isSharpAt = (click: number): boolean =>
    changes.findLast(change => change.click <= click)?.classes.includes('sharp') ?? true

  return [from, ...changes.map(({ click }) => click)].some(click => from <= click && click <= to && isSharpAt(click))
}

/** Whether an element blurs or clips its content at any click. */
export function isObscuring(element: Element): boolean {
  return isClipped(element) || isEverBlurred(element)
}

function describeLeak(element: Element, style: PartStyle, parent: PartStyle): string | undefined {
  const name = element.localName
  if (!['text', 'tspan', 'image'].includes(name)) return undefined

  if (parent.isObscured) {
    const fix = name === 'image' ? 'Move it out, and crop it with #xywh= or blur it on its own' : 'Move it out'
    return `<${name}> is in a blurred or clipped group, but the file would still contain all of it. ${fix}`
  }
  if (name !== 'image')
    return isEverBlurred(element)
      ? `<${name}> is blurred, but the file would still contain it. Draw a shape instead`
      : undefined

  if (isEverSharp(element, style)) return undefined
  return '<image> is always blurred, but the file would contain it unblurred. Reveal it with data-class="1: sharp", or blur the image file'
}

/** Returns why an element must be left out. The answer is the same in every state. */
export function checkObscured(element: Element, style: PartStyle, parent: PartStyle): DrawingProblem | undefined {
  const message = describeLeak(element, style, parent)
  return message ? { line: getLine(element), message, code: 'obscured-content' } : undefined
}
