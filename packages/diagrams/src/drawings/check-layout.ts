import type { DrawingProblem } from '#compiler'
import type { Bounds, ClickRange, DrawingPart, PartStyle, ShapePart, TextPart } from './types.ts'
import { findSurfaces, isOpaque, isWithinClips, listShapesAt, sharesClick } from './find-surfaces.ts'
import { containsPoint, entersPolygon, getBounds, getCenter, getCorners, intersects } from './geometry.ts'
import { joinSpans } from './layout-text.ts'
import { quote } from './parse-svg.ts'
import { groupByState } from './states.ts'

const MIN_FONT_SIZE = 18
const CANVAS_TOLERANCE = 3

function formatBounds({ left, top, right, bottom }: Bounds): string {
  return `x ${Math.round(left)} to ${Math.round(right)}, y ${Math.round(top)} to ${Math.round(bottom)}`
}

function getName(part: DrawingPart): string {
  if (part.type === 'text') return quote(joinSpans(part).trim())
  return part.type === 'icon' ? `the icon ${quote(part.name)}` : `the <${part.name}>`
}

/** An overlay only shades another shape. */
function isOverlay(part: DrawingPart): boolean {
  return part.type === 'shape' && part.overlaid !== undefined
}

function isInState({ style }: DrawingPart): boolean {
  return sharesClick(style, style.state)
}

/** Returns the clicks at which a part is visible with these classes. */
function limitToState({ from, to, state }: PartStyle): ClickRange {
  return { from: Math.max(from, state.from), to: Math.min(to, state.to) }
}

/** Returns the first click at which a part that moves is seen where it is in this state. */
function findMoveClick({ style }: DrawingPart): number | undefined {
  return style.moves.length > 0 ? limitToState(style).from : undefined
}

/** A problem of one part, or between two. */
interface Conflict {
  problem: string
  fix: string
  other?: DrawingPart
  click?: number
}

function findTextConflict(text: TextPart, other: DrawingPart, isAbove: boolean): Conflict | undefined {
  const center = getCenter(text.bounds)
  // Text that only reaches into a clip is reported for the shape that cuts.
  if (!isWithinClips(other, center)) return undefined

  const isReplaced = other.style.from !== text.style.from
  const fix = isReplaced
    ? 'Move one, or end the earlier one with a range, such as data-click="0-1"'
    : 'Move one of them'

  if (other.type !== 'shape') {
    // The earlier of two texts reports their overlap.
    if (other.type === 'text' && !isAbove) return undefined
    const corners = other.type === 'text' ? other.ink : getCorners(other.bounds)
    const overlaps = containsPoint([corners], center) || entersPolygon([...corners, corners[0]!], text.ink)
    return overlaps ? { problem: 'overlaps', fix } : undefined
  }

  if (other.kind === 'grid') return undefined

  const isCrossed = [...other.outlines, ...other.arrowheads].some(outline => entersPolygon(outline, text.ink))
  const isInside = other.isFilled && containsPoint(other.outlines, center)
  if (isAbove && isOpaque(other) && (isCrossed || isInside)) return { problem: 'is covered by', fix }
  if (!isCrossed) return undefined
  if (isInside) return { problem: 'leaves its box,', fix: 'Shorten or move the text, or enlarge the box' }
  return { problem: other.isFilled ? 'runs into' : 'is crossed by', fix }
}

/** Returns the first conflict of each kind. */
function checkText(text: TextPart, parts: DrawingPart[], clicks: number, idealViewBox: string): Conflict[] {
  const conflicts: Conflict[] = []
  if (text.fontSize < MIN_FONT_SIZE - 0.1) {
    const problem = `is too small: ${Math.floor(text.fontSize)} px on the slide, under ${MIN_FONT_SIZE}`
    conflicts.push({ problem, fix: `Use ${idealViewBox}, and don't scale text down` })
  }

  const textIndex = parts.indexOf(text)
  const surfaces = findSurfaces(text, parts, clicks)
    .filter(surface => sharesClick(surface, text.style.state))
    .map(surface => ({
      ...surface,
      index: surface.shape ? parts.indexOf(surface.shape) : 0,
    }))
  for (const [index, other] of parts.entries()) {
    if (other === text || !isInState(other) || !intersects(text.bounds, other.bounds)) continue
    // The shape below the text hides whatever was painted before it.
    const shared = surfaces.find(surface => index >= surface.index && sharesClick(surface, limitToState(other.style)))
    if (!shared) continue

    const conflict = findTextConflict(text, other, index > textIndex)
    if (conflict && !conflicts.some(({ problem }) => problem === conflict.problem))
      conflicts.push({ ...conflict, other, click: Math.max(shared.from, limitToState(other.style).from) })
  }
  return conflicts
}

function checkArrowheads(arrow: ShapePart, parts: DrawingPart[]): Conflict[] {
  return arrow.arrowheads.flatMap(head => {
    const center = getCenter(getBounds(head))
    if (!isWithinClips(arrow, center)) return []

    const above = listShapesAt(parts.slice(parts.indexOf(arrow) + 1).filter(isInState), center)
    const other = above.find(({ style }) => sharesClick(limitToState(style), limitToState(arrow.style)))
    if (!other) return []

    const click = Math.max(arrow.style.from, limitToState(other.style).from)
    return [
      {
        problem: 'has its arrowhead covered by',
        fix: 'End the arrow before that shape, or draw it later',
        other,
        click,
      },
    ]
  })
}

/** Checks the parts at every click. `toViewBox` converts pixels to the coordinates that the author wrote. */
export function checkLayout(
  parts: DrawingPart[],
  clicks: number,
  canvas: Bounds,
  toViewBox: (bounds: Bounds) => Bounds,
  idealViewBox: string,
): DrawingProblem[] {
  const describe = (part: DrawingPart): string => `${getName(part)} (${formatBounds(toViewBox(part.bounds))})`

  function checkPart(part: DrawingPart, siblings: DrawingPart[]): Conflict[] {
    const conflicts: Conflict[] = []
    const { left, top, right, bottom } = part.bounds
    const overflow = Math.max(-left, -top, right - canvas.right, bottom - canvas.bottom)
    // A clipped part ends with the shape that cuts it, which is checked itself.
    if (overflow > CANVAS_TOLERANCE && !part.clips)
      conflicts.push({ problem: 'leaves the canvas', fix: `Keep it within ${formatBounds(toViewBox(canvas))}` })
    if (part.type === 'text') conflicts.push(...checkText(part, siblings, clicks, idealViewBox))
    if (part.type === 'shape') conflicts.push(...checkArrowheads(part, siblings))
    return conflicts
  }

  const problems: DrawingProblem[] = []
  const reported = new Set<string>()
  for (const siblings of groupByState(parts.filter(part => !isOverlay(part)))) {
    for (const [index, part] of siblings.entries()) {
      if (!isInState(part)) continue

      // A conflict that lasts for several states is reported for the first.
      const conflicts = checkPart(part, siblings).filter(({ problem }) => !reported.has(`${index} ${problem}`))
      for (const { problem, fix, other, click = findMoveClick(part) } of conflicts) {
        const words = [describe(part), problem, other && describe(other), click && `at click ${click}`]
        problems.push({ line: part.line, message: `${words.filter(Boolean).join(' ')}. ${fix}` })
        reported.add(`${index} ${problem}`)
      }
    }
  }
  return problems
}
