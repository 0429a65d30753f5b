import type { DrawingProblem } from '#compiler'
import { closestMatch } from 'leven'
import { getLine, quote, readAttribute } from './parse-svg.ts'
import { CLASSES, splitClasses } from './read-style.ts'

const RE_GEOMETRY = /^(?:[cdr]?[xy][12]?|[rd]|width|height|points|transform|viewBox|text-anchor|baseline-shift)$/
const RE_STRUCTURE = /^(?:id|class|href|xmlns|version|role)$|^(?:data|aria)-|:/

/** Attributes without which the drawing says something else, with their fixes. */
const CONTENT_ATTRIBUTES = new Map([
  ['marker-end', 'Use class="arrow"'],
  ['marker-start', 'Use class="arrow both"'],
  ['clip-path', 'Draw only the visible part'],
  ['mask', 'Draw only the visible part'],
])

/** Reports the classes and attributes of an element that have no effect. */
export function checkMarkup(element: Element): DrawingProblem[] {
  const line = getLine(element)
  const problems: DrawingProblem[] = []

  for (const name of new Set(splitClasses(readAttribute(element, 'class')))) {
    if (CLASSES.includes(name)) continue
    const closest = closestMatch(name, CLASSES, { maxDistance: name.length > 4 ? 2 : 1 })
    const fix = closest ? `Did you mean "${closest}"?` : `Valid classes: ${CLASSES.join(', ')}`
    problems.push({ line, message: `unknown class ${quote(name)}. ${fix}` })
  }

  for (const { name } of Array.from(element.attributes)) {
    if (RE_GEOMETRY.test(name) || RE_STRUCTURE.test(name)) continue
    const fix = CONTENT_ATTRIBUTES.get(name)
    const message = `the attribute ${quote(name)} is ignored. ${fix ?? 'Remove it, or use a class'}`
    problems.push({ line, message, isNotice: !fix })
  }
  return problems
}
