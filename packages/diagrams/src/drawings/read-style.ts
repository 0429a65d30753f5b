import type { Element } from '@xmldom/xmldom'
import type { ClickRange, Matrix, PartStyle } from './types.ts'
import { appendTransform } from './geometry.ts'
import { readMoves } from './moves.ts'
import { formatTransform, parseTransform } from './normalize-transform.ts'
import { MAX_CLICKS, parseClickEntries } from './parse-click-entries.ts'
import { isInRange, readAttribute, readProperty, rejectAttribute } from './parse-svg.ts'
import { readTextPaint } from './visibility.ts'

interface ClassChange {
  click: number
  classes: string[]
}

export const HUES = 'blue teal purple orange pink gold yellow red green brown focus contrast good bad muted'.split(' ')
export const TONES = ['pale', 'dark']
/** Of several kinds on one element, the first in this list applies. */
export const KINDS = ['arrow', 'grid', 'line', 'code', 'group', 'tint', 'solid', 'box']
export const SIZES = ['huge', 'large', 'medium', 'small']
const ANCHORS = ['start', 'end']
const SCRIPTS = ['sub', 'super']
const MODIFIERS = ['thick', 'dashed', 'both', 'mono', 'bold', 'italic', 'heading', 'shaded', 'glow']
const BLUR_CLASSES = ['blurred', 'sharp']
export const CLASSES = [...HUES, ...TONES, 'idle', ...KINDS, ...SIZES, ...ANCHORS, ...MODIFIERS, ...BLUR_CLASSES]
/** They set the drawing's height. */
export const ROOT_CLASSES = ['tall', 'full']

const RE_SPACE = /\s+/
const RE_CLICKS = /^(\d+)(?: ?[-–] ?(\d+))?$/

export function splitClasses(value = ''): string[] {
  return value.split(RE_SPACE).filter(Boolean)
}

/** Returns the entries of `data-class` as written, with undefined for a malformed one. */
export function parseChanges(element: Element): (ClassChange | undefined)[] {
  return parseClickEntries(element, 'data-class').map(
    entry => entry && { click: entry.click, classes: splitClasses(entry.value) },
  )
}

/** Returns the changes that take effect, earliest first. */
export function readChanges(element: Element): ClassChange[] {
  return parseChanges(element)
    .filter(change => change !== undefined)
    .map(({ click, classes }) => ({ click, classes: classes.filter(name => CLASSES.includes(name)) }))
    .filter(({ classes }) => classes.length > 0)
    .sort((a, b) => a.click - b.click)
}

function readClicks(element: Element, parent: ClickRange): ClickRange {
  const [, first, last] = RE_CLICKS.exec(readAttribute(element, 'data-click') ?? '0') ?? []
  const from = Number(first)
  const to = Number(last ?? Infinity)
  if (!first || from > to || Number(last ?? first) > MAX_CLICKS)
    rejectAttribute(element, 'data-click', `Write a click up to ${MAX_CLICKS}, such as "1", or a range, such as "1-2"`)

  return { from: Math.max(from, parent.from), to: Math.min(to, parent.to) }
}

function readMatrix(element: Element, parent: Matrix): Matrix {
  const transform = readProperty(element, 'transform')
  if (!transform || transform === 'none') return parent

  const functions = parseTransform(transform)
  const matrix = functions && appendTransform(parent, formatTransform(functions))
  if (matrix?.every(isInRange)) return matrix
  return rejectAttribute(element, 'transform', 'Write numbers without units, as in "translate(20 40) rotate(90)"')
}

function readNumericShift(element: Element): string | undefined {
  const shift = Number.parseFloat(readProperty(element, 'baseline-shift') ?? '')
  if (!shift) return undefined
  return shift > 0 ? 'super' : 'sub'
}

/** Lists an element's `class` as a change at click 0, and the later changes. */
export function listChanges(element: Element): ClassChange[] {
  const initial = { click: 0, classes: splitClasses(readAttribute(element, 'class')) }
  return [initial, ...readChanges(element)]
}

/** A colour on a click wakes an element up, also in an idle group, until it or the group becomes idle again. */
function findIdleClick(changes: ClassChange[], inherited: number | undefined): number | undefined {
  let since = inherited
  for (const { click, classes } of changes) {
    if (since !== undefined && click < since) continue

    if (classes.includes('idle')) since = click
    else if (click > 0 && classes.some(name => HUES.includes(name))) since = undefined
  }
  return since
}

/** `sharp` ends an inherited blur. On a group, it also ends the blur that its parts had before that click. */
function readBlur(changes: ClassChange[], parent: PartStyle): { isBlurred: boolean; sharpSince: number } {
  const { sharpSince = 0 } = parent
  const last = changes.findLast(({ classes }) => classes.some(name => BLUR_CLASSES.includes(name)))

  if (!last) return { isBlurred: parent.modifiers.includes('blurred'), sharpSince }
  if (last.classes.includes('sharp')) return { isBlurred: false, sharpSince: Math.max(last.click, sharpSince) }
  return { isBlurred: last.click >= sharpSince, sharpSince }
}

/** Every string in the result is a known name, never text from the file. */
export function readStyle(element: Element, parent: PartStyle): PartStyle {
  const changes = listChanges(element).filter(({ click }) => click <= parent.state.from)
  const classes = changes.flatMap(change => change.classes)
  const findClass = (names: string[]): string | undefined =>
    changes.flatMap(change => names.find(name => change.classes.includes(name)) ?? []).at(-1)
  const findValue = (attribute: string, values: string[]): string | undefined =>
    values.find(value => value === readProperty(element, attribute))
  const script = findValue('baseline-shift', SCRIPTS) ?? readNumericShift(element)
  if (findValue('font-style', ['italic'])) classes.push('italic')

  // A state, such as `bad`, overrides a colour.
  const hue = findClass(HUES.toReversed())?.replace('yellow', 'gold') ?? parent.hue
  const idleSince = findIdleClick(changes, parent.idleSince)
  const isIdle = idleSince !== undefined

  const modifiers = MODIFIERS.filter(name => classes.includes(name) || parent.modifiers.includes(name))
  const { isBlurred, sharpSince } = readBlur(changes, parent)
  if (isBlurred) modifiers.push('blurred')

  return {
    ...readClicks(element, parent),
    state: parent.state,
    matrix: readMatrix(element, parent.matrix),
    moves: readMoves(element, parent),
    // What is empty or gone stays so in an idle group.
    hue: isIdle && hue !== 'muted' ? 'idle' : hue,
    tone: isIdle ? undefined : (findClass(TONES) ?? parent.tone),
    idleSince,
    sharpSince,
    kind: findClass(KINDS) ?? parent.kind,
    size: findClass(SIZES) ?? parent.size,
    anchor: findClass(ANCHORS) ?? findValue('text-anchor', [...ANCHORS, 'middle']) ?? parent.anchor,
    scripts: script ? [...parent.scripts, script] : parent.scripts,
    paint: readTextPaint(element, parent.paint),
    modifiers,
  }
}
