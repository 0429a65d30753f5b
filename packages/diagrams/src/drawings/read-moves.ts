/** Parses `data-transform`. Its results hold only numbers and known names, never text from the file. */
import type { Element } from '@xmldom/xmldom'
import type { DrawingProblem } from '#compiler'
import type { MoveEntry, TransformFunction } from './types.ts'
import { formatTransform, parseTransform } from './normalize-transform.ts'
import { MAX_CLICKS, parseClickEntries } from './parse-click-entries.ts'
import { getLine, isInRange, readAttribute } from './parse-svg.ts'

const MAX_FUNCTIONS = 8
const MOVE_FUNCTIONS = ['translate', 'rotate', 'scale']
const RE_ATTEMPTED_MOVE = /translate|rotate|scale|^\d+ *:/

const ENTRY_FIX =
  `Write a click from 1 to ${MAX_CLICKS}, then "none" or up to ${MAX_FUNCTIONS} of translate, rotate and scale ` +
  'without units, as in "1: translate(200 0); 2: rotate(90 400 200)"'

function isMoveFunction({ name, values }: TransformFunction): boolean {
  return MOVE_FUNCTIONS.includes(name) && values.every(isInRange)
}

/** Returns the entries as written, with undefined for a malformed one. */
function parseMoveEntries(element: Element): (MoveEntry | undefined)[] {
  return parseClickEntries(element, 'data-transform').map(entry => {
    if (!entry) return undefined

    const functions = entry.value === 'none' ? [] : parseTransform(entry.value)
    const isValid = functions && functions.length <= MAX_FUNCTIONS && functions.every(isMoveFunction)
    return isValid ? { click: entry.click, functions } : undefined
  })
}

/** Returns the entries that take effect, earliest first. SVG can't transform a part of a text. */
export function readMoveEntries(element: Element): MoveEntry[] {
  if (element.localName === 'tspan') return []

  return parseMoveEntries(element)
    .filter(entry => entry !== undefined)
    .sort((a, b) => a.click - b.click)
}

/** It never quotes the attribute, which may hold an editor's private data. */
export function checkMoves(element: Element): DrawingProblem[] {
  const line = getLine(element)
  const entries = parseMoveEntries(element)
  const index = entries.indexOf(undefined)

  if (index >= 0) {
    const isNotice = !RE_ATTEMPTED_MOVE.test(readAttribute(element, 'data-transform')!)
    return [{ line, message: `entry ${index + 1} of data-transform is not valid. ${ENTRY_FIX}`, isNotice }]
  }

  if (entries.length === readMoveEntries(element).length) return []
  return [{ line, message: "a <tspan> can't move. Put data-transform on a <text>" }]
}

/** Removes what isn't a move from the attribute. */
export function pruneMoves(element: Element): void {
  const entries = readMoveEntries(element)
  if (entries.length === parseMoveEntries(element).length) return

  const value = entries.map(({ click, functions }) => `${click}: ${formatTransform(functions) || 'none'}`).join('; ')
  if (value) element.setAttribute('data-transform', value)
  else element.removeAttribute('data-transform')
}
