import type { VNode } from 'vue'
import { h } from 'vue'
import { formatItems } from './format-items.ts'
import { getChildren, getElements, isList } from './vnodes.ts'

interface CalloutNote {
  top: number
  /** Where each of its lines of code ends. */
  ends: [x: number, y: number][]
  /** The clicks at which one of those lines is highlighted. */
  clicks: number[]
}

/** The `callouts` of a slide's front matter. Lengths are in px, from the panel's top left corner. */
export interface Callouts {
  /** The panel's size. */
  width: number
  height: number
  hasNames: boolean
  /** The number of clicks that move the highlight. */
  clicks: number
  notes: CalloutNote[]
}

/** The width between the panel and a badge, and a badge's radius. */
const BEND = 36
const RADIUS = 15

/** Dots cross the panel, and a curve leads from its edge to the badge. The origin is the note's top left corner. */
function drawJoiningLines({ top, ends }: CalloutNote, panelWidth: number): VNode {
  const dots = ends.map(([x, y]) => `M0 ${y - top}H${x - panelWidth}`)
  const curves = ends.map(([, y]) => `M0 ${y - top}C${BEND * 0.6} ${y - top} ${BEND * 0.4} ${RADIUS} ${BEND} ${RADIUS}`)

  return h('svg', { 'class': 'callout-line', 'fill': 'none', 'stroke-width': 2, 'aria-hidden': 'true' }, [
    h('path', { 'd': dots.join(''), 'stroke': 'var(--badge)', 'stroke-dasharray': '0 6', 'stroke-linecap': 'round' }),
    h('path', { d: curves.join(''), stroke: 'var(--curve)' }),
  ])
}

/** Places each item of a list beside its line of code. Returns other nodes unchanged. */
export function formatCallouts(node: VNode, callouts: Callouts, isMarked: (clicks: number[]) => boolean): VNode {
  if (!isList(node)) return node

  const list = formatItems(node, { hasNames: callouts.hasNames, hasNumbers: true })
  const items = getElements(list, 'li').map((item, index) => {
    // A hand-edited slide may have gained an item.
    const note = callouts.notes[index] ?? { top: callouts.height - 2 * RADIUS, ends: [], clicks: [] }
    const props = { ...item.props, class: { marked: isMarked(note.clicks) }, style: { top: `${note.top}px` } }
    return h('li', props, [drawJoiningLines(note, callouts.width), ...getChildren(item)])
  })

  return h('ol', list.props, items)
}
