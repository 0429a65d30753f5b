import type { Highlight, UnfoldAnimation } from './animation-types.ts'
import type { DiagramElements } from './svg-elements.ts'
import { animateEdge, EDGE_DURATION } from './animate-edge.ts'
import { getFirstNodeId } from './animation-types.ts'

/** The highlighted and past moves of a step, and the beat at which each new move starts. */
export interface StepState {
  now: Set<number>
  past: Set<number>
  beats: Map<number, number>
}

/**
 * Computes what is visible after a number of clicks.
 * @param animation the moves and steps
 * @param step the click count, or `whole` for the full diagram without highlights
 */
export function getStepState(animation: UnfoldAnimation, step: number | 'whole'): StepState {
  const { kind, moves, steps } = animation
  const highlight: Highlight = step === 'whole' ? 'all' : steps[Math.min(step, steps.length - 1)]!
  const before = step === 'whole' ? [] : steps.slice(0, step)
  const isWhole = highlight === 'all' || before.includes('all')
  const past = new Set(isWhole ? moves.keys() : (before as number[][]).flat())
  const now = new Set(highlight === 'all' ? [] : highlight)
  const beats = new Map<number, number>()
  const reached = new Map<string, number>()
  let last = 0
  for (const i of [...now].filter(i => !past.has(i))) {
    const { from, to } = moves[i]!
    // Sequence messages run one after another. A graph edge only waits until its source is reached.
    const beat = kind === 'sequence' ? last++ : (reached.get(from) ?? 0)
    beats.set(i, beat)
    reached.set(to, Math.max(reached.get(to) ?? 0, beat + 1))
  }
  return { now, past, beats }
}

function setElementState(element: SVGElement, state: 'past' | 'now' | 'next', wait = 0): void {
  element.classList.toggle('now', state === 'now')
  element.classList.toggle('next', state === 'next')
  element.style.setProperty('--wait', `${wait}ms`)
}

/**
 * Shows a diagram after a number of clicks.
 * @param drawn the diagram's elements
 * @param step the click count, or `whole`
 * @param motion `travel` animates new edges, `fade` fades them in, `none` is
 * instant
 */
export function showStep(drawn: DiagramElements, step: number | 'whole', motion: 'travel' | 'fade' | 'none'): void {
  const { svg, animation, parts, moveElements: ways, decorations: extras, moveBottoms: feet } = drawn
  const { moves, kind } = animation
  const firstNodeId = getFirstNodeId(animation)
  const createdIds = new Set(animation.parts.flatMap(({ id, isCreated }) => (isCreated ? [id] : [])))
  const { now, past, beats } = getStepState(animation, step)
  const isShown = (i: number) => past.has(i) || now.has(i)
  // Speed up so that one click takes at most 2.5 s.
  const time = Math.min(EDGE_DURATION, 2500 / (Math.max(0, ...beats.values()) + 1))
  const getStartTime = (i: number) => (motion === 'travel' ? (beats.get(i) ?? 0) * time : 0)
  const getArrivalTime = (i: number) => (motion === 'travel' && beats.has(i) ? getStartTime(i) + time * 0.8 : 0)

  svg.classList.toggle('calm', motion === 'none')
  svg.querySelectorAll('.packet, .trail').forEach(element => element.remove())
  for (const [id, elements] of parts) {
    const nodeMoves = moves.flatMap(({ from, to }, i) => (from === id || to === id ? [i] : []))
    const [first] = nodeMoves.filter(i => now.has(i)).sort((a, b) => getStartTime(a) - getStartTime(b))
    const isInitial = kind === 'sequence' ? !createdIds.has(id) : id === firstNodeId
    const isVisible = isInitial || nodeMoves.length === 0 || nodeMoves.some(isShown)
    const wait = first === undefined ? 0 : moves[first]!.from === id ? getStartTime(first) : getArrivalTime(first)
    elements.forEach(element =>
      setElementState(element, first !== undefined ? 'now' : isVisible ? 'past' : 'next', wait),
    )
  }
  ways.forEach((elements, i) => {
    const state = now.has(i) ? 'now' : past.has(i) ? 'past' : 'next'
    elements.forEach(element =>
      setElementState(element, state, element.matches('.line, .head') ? getArrivalTime(i) : getStartTime(i)),
    )
  })
  const bottom = Math.max(0, ...feet.filter((_, i) => isShown(i)))
  for (const { element, members, isFirst, bar } of extras) {
    const fresh = members.filter(i => beats.has(i)).map(getStartTime)
    const isVisible = isFirst || members.length === 0 || members.some(isShown)
    const isOld = members.some(i => past.has(i)) || fresh.length === 0
    setElementState(element, isVisible ? 'past' : 'next', isOld ? 0 : Math.min(...fresh))
    // An activation bar extends to the latest message.
    if (bar) element.setAttribute('height', String(Math.max(0, Math.min(bar.height, bottom - bar.y))))
  }
  if (motion === 'travel') {
    for (const i of beats.keys()) {
      const line = ways[i]!.find(element => element.matches('.line:not(.to-note)'))
      if (line) animateEdge(line, getStartTime(i), time)
    }
  }
}
