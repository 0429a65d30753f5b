import type { DrawingProblem } from '#compiler'
import type { PartStyle } from './types.ts'
import { closestMatch } from 'leven'
import { getLine, quote, readAttribute, readProperty } from './parse-svg.ts'
import { CLASSES, splitClasses } from './read-style.ts'

const RE_GEOMETRY = /^(?:[cdr]?[xy][12]?|[rd]|width|height|points|transform|viewBox|text-anchor|baseline-shift)$/
const RE_SECOND_SUBPATH = /z\s*m/i
const RE_STRUCTURE = /^(?:id|class|href|xmlns|version|role)$|^(?:data|aria)-|:/

/** Attributes without which the drawing says something else, with their fixes. */
const CONTENT_ATTRIBUTES = new Map([
  ['marker-end', 'Use class="arrow"'],
  ['marker-start', 'Use class="arrow both"'],
  ['text-decoration', 'Use class="muted" or class="bold"'],
  ['data-clicks', 'Did you mean "data-click"?'],
  ['v-click', 'Did you mean "data-click"?'],
  ['clip-path', 'Draw only the visible part'],
  ['mask', 'Draw only the visible part'],
])

function hasArrowhead(marker: string, { kind, modifiers }: PartStyle): boolean {
  return kind === 'arrow' && (marker === 'marker-end' || (marker === 'marker-start' && modifiers.includes('both')))
}

/** Reports the classes and attributes of an element that have no effect. */
export function checkMarkup(element: Element, style: PartStyle): DrawingProblem[] {
  const line = getLine(element)
  const problems: DrawingProblem[] = []

  for (const name of new Set(splitClasses(readAttribute(element, 'class')))) {
    if (CLASSES.includes(name)) continue
    const closest = closestMatch(name, CLASSES, { maxDistance: name.length > 4 ? 2 : 1 })
    const fix = closest ? `Did you mean "${closest}"?` : `Valid classes: ${CLASSES.join(', ')}`
    problems.push({ line, message: `unknown class ${quote(name)}. ${fix}` })
  }

  for (const [name, fix] of CONTENT_ATTRIBUTES) {
    if ((readProperty(element, name) ?? 'none') === 'none' || hasArrowhead(name, style)) continue
    problems.push({ line, message: `the attribute ${quote(name)} is ignored. ${fix}` })
  }

  if (readProperty(element, 'fill-rule') === 'evenodd' && RE_SECOND_SUBPATH.test(readAttribute(element, 'd') ?? ''))
    problems.push({ line, message: 'the attribute "fill-rule" is ignored. Draw a hole in the opposite direction' })

  for (const { name } of Array.from(element.attributes)) {
    if (RE_GEOMETRY.test(name) || RE_STRUCTURE.test(name) || CONTENT_ATTRIBUTES.has(name)) continue
    const message = `the attribute ${quote(name)} is ignored. Remove it, or use a class`
    problems.push({ line, message, isNotice: true })
  }
  return problems
}
