import type { Element } from '@xmldom/xmldom'
import type { DrawingProblem } from '#compiler'
import type { PartStyle } from './types.ts'
import { closestMatch } from 'leven'
import { isElement, isText } from '#base/xml'
import { MAX_CLICKS } from './parse-click-entries.ts'
import { getLine, quote, readAttribute, readProperty } from './parse-svg.ts'
import { checkMoves } from './read-moves.ts'
import { CLASSES, parseChanges, ROOT_CLASSES, splitClasses } from './read-style.ts'

const RE_GEOMETRY =
  /^(?:[cdr]?[xy][12]?|[rd]|width|height|points|transform|viewBox|text-anchor|baseline-shift|font-style)$/
const RE_SECOND_SUBPATH = /z\s*m/i
const RE_TURNS_OR_SCALES = /matrix|rotate|scale|skew/
const RE_DEFAULT_ORIGIN = /^(?:0(?:px|%)? 0(?:px|%)?|left top|top left|view-box)$/
const RE_NON_WORD = /[^\w-]+/
const RE_WORD_ENDING = /(?:ing|ed)$/
const RE_STRUCTURE = /^(?:id|class|href|xmlns|version|role)$|^(?:data|aria)-|:/

const CLIP_FIX = 'Use <g class="clipped">, which is cut to its first shape'

/** Attributes without which the drawing says something else, with their fixes. */
const CONTENT_ATTRIBUTES = new Map([
  ['marker-end', 'Use class="arrow"'],
  ['marker-start', 'Use class="arrow both"'],
  ['text-decoration', 'Use class="muted" or class="bold"'],
  ['data-clicks', 'Did you mean "data-click"?'],
  ['v-click', 'Did you mean "data-click"?'],
  ['clip-path', CLIP_FIX],
  ['mask', CLIP_FIX],
])

function hasArrowhead(marker: string, { kind, modifiers }: PartStyle): boolean {
  return kind === 'arrow' && (marker === 'marker-end' || (marker === 'marker-start' && modifiers.includes('both')))
}

/** Finds the property that would move the centre of a rotation or a scale. */
function findOriginProperty(element: Element): string | undefined {
  if (!RE_TURNS_OR_SCALES.test(readProperty(element, 'transform') ?? '')) return undefined
  return ['transform-origin', 'transform-box'].find(
    name => !RE_DEFAULT_ORIGIN.test(readProperty(element, name) ?? '0 0'),
  )
}

/** Whether a `dy` that isn't undoing an earlier one also moves the text after its `<tspan>`. */
function shiftsRestOfLine(element: Element): boolean {
  const next = element.nextSibling
  if (element.localName !== 'tspan' || element.hasAttribute('x') || !next || !isText(next) || !next.data.trim())
    return false

  return Array.from(element.parentNode!.childNodes).find(node => isElement(node) && node.hasAttribute('dy')) === element
}

/** Another form of a word comes first, because "blur" is spelled more like "blue" than like "blurred". */
function suggestClass(name: string, known: string[]): string | undefined {
  const stem = name.replace(RE_WORD_ENDING, '')
  const otherForm = stem.length > 3 ? known.find(other => other.startsWith(stem)) : undefined
  return otherForm ?? closestMatch(name, known, { maxDistance: name.length > 4 ? 2 : 1 })
}

function checkClasses(classes: string[], known: string[], line: number): DrawingProblem[] {
  const unknown = new Set(classes.filter(name => !known.includes(name)))

  return Array.from(unknown, name => {
    const closest = suggestClass(name, known)
    const fix = closest ? `Did you mean "${closest}"?` : `Valid classes: ${known.join(', ')}`
    return { line, message: `unknown class ${quote(name)}. ${fix}` }
  })
}

function checkChanges(element: Element): DrawingProblem[] {
  const line = getLine(element)
  const changes = parseChanges(element)
  const classes = changes.flatMap(change => change?.classes ?? [])
  if (!changes.includes(undefined)) return checkClasses(classes, CLASSES, line)

  const value = readAttribute(element, 'data-class')!
  const fix = `Write a click from 1 to ${MAX_CLICKS} and classes, such as "2: solid orange" or "1: focus; 3: idle"`
  // Other tools keep their own data in this attribute.
  const isNotice = !value.split(RE_NON_WORD).some(word => CLASSES.includes(word))
  return [{ line, message: `data-class=${quote(value)} is not valid. ${fix}`, isNotice }]
}

/** Reports the classes and attributes of an element that have no effect. */
export function checkMarkup(element: Element, style: PartStyle): DrawingProblem[] {
  const line = getLine(element)
  const known = element.localName === 'svg' ? [...CLASSES, ...ROOT_CLASSES] : [...CLASSES, 'clipped']
  const classes = splitClasses(readAttribute(element, 'class'))
  const problems = [...checkClasses(classes, known, line), ...checkChanges(element), ...checkMoves(element)]

  if (classes.includes('clipped') && !['g', 'svg'].includes(element.localName))
    problems.push({ line, message: `the class "clipped" has no effect on <${element.localName}>. ${CLIP_FIX}` })

  for (const [name, fix] of CONTENT_ATTRIBUTES) {
    if ((readProperty(element, name) ?? 'none') === 'none' || hasArrowhead(name, style)) continue
    problems.push({ line, message: `the attribute ${quote(name)} is ignored. ${fix}` })
  }

  if (readProperty(element, 'fill-rule') === 'evenodd' && RE_SECOND_SUBPATH.test(readAttribute(element, 'd') ?? ''))
    problems.push({ line, message: 'the attribute "fill-rule" is ignored. Draw a hole in the opposite direction' })

  const origin = findOriginProperty(element)
  if (origin) {
    const fix = 'Put the centre in the transform, as in "rotate(10 435 165)"'
    problems.push({ line, message: `the attribute ${quote(origin)} is ignored. ${fix}` })
  }

  if (shiftsRestOfLine(element)) {
    const message =
      '"dy" also moves the rest of the line. For a subscript or an exponent, use baseline-shift="sub" or "super"'
    problems.push({ line, message, isNotice: true })
  }

  for (const { name } of Array.from(element.attributes)) {
    if (RE_GEOMETRY.test(name) || RE_STRUCTURE.test(name) || CONTENT_ATTRIBUTES.has(name) || name === origin) continue
    const message = `the attribute ${quote(name)} is ignored. Remove it, or use a class`
    problems.push({ line, message, isNotice: true })
  }
  return problems
}
