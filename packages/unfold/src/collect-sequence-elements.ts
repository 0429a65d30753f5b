import type { UnfoldAnimation } from './animation-types.ts'
import type { Decoration, DiagramElements } from './svg-elements.ts'
import { cloneMarkers, createSvgElement, queryAll, resizeMarker } from './svg-elements.ts'

/** Finds the elements of each move in a Mermaid sequence diagram, and enlarges its text. */
export function collectSequenceElements(svg: SVGSVGElement, animation: UnfoldAnimation): DiagramElements {
  const parts: DiagramElements['parts'] = new Map()
  for (const element of queryAll(svg, '[data-et=participant]')) {
    parts.set(element.dataset.id!, [element])
    element.classList.add('part')
  }
  const shapes = animation.moves.map(({ id }) =>
    queryAll(svg, `:is([data-et=message], [data-et=note])[data-id="${id}"]`),
  )
  const boxes = shapes.map(([shape]) => shape?.getBBox() ?? new DOMRect())
  const moveElements = shapes.map(([shape], i): SVGGraphicsElement[] => {
    if (!shape || animation.moves[i]!.isNote) return shape ? [shape] : []
    shape.classList.add('line')
    const markers = cloneMarkers(shape, String(i))
    markers.forEach(resizeMarker)
    return [shape, ...markers, ...findMessageLabels(shape)] as SVGGraphicsElement[]
  })
  moveElements.forEach(inlineSequenceNumber)
  enlargeMessageLabels(moveElements)

  const moveBottoms = boxes.map(box => box.y + box.height)
  const decorations = collectDecorations(svg, boxes)
  // Without mirrored participants, Mermaid's lifelines end far too low.
  const ends = [...parts.values()].map(([element]) => (element as SVGGraphicsElement).getBBox())
  const bottom = Math.max(...moveBottoms.map(y => y + 22), ...ends.map(box => box.y + box.height))
  for (const line of queryAll(svg, '[data-et=life-line]')) {
    const id = line.dataset.id!
    const move = animation.parts.find(part => part.id === id)?.destroyedBy
    parts.get(id)?.push(line)
    line.classList.add('life')
    line.setAttribute('y2', String(bottom))
    if (move !== undefined && moveElements[move]![0])
      moveElements[move]!.push(endLifeline(line, moveElements[move]![0], moveBottoms[move]!))
  }
  moveElements.flat().forEach(element => element.classList.add('way'))
  return { svg, animation, parts, moveElements, decorations, moveBottoms }
}

/** Ends a destroyed participant's lifeline with a cross, which it returns. */
function endLifeline(lifeline: SVGElement, message: SVGElement, y: number): SVGGraphicsElement {
  const x = Number(lifeline.getAttribute('x1'))
  // Mermaid leaves a gap for the mirrored participant.
  const getDistance = (end: string): number => Math.abs(Number(message.getAttribute(end)) - x)
  const end = getDistance('x1') < getDistance('x2') ? 'x1' : 'x2'
  if (message.matches('line'))
    message.setAttribute(end, String(x + Math.sign(Number(message.getAttribute(end)) - x) * 4))
  lifeline.setAttribute('y2', String(y + 20))
  const style = `fill: none; stroke: ${getComputedStyle(message).stroke}; stroke-width: 3px`
  const cross = createSvgElement('path', { d: `M${x - 10} ${y + 10}l20 20m0 -20l-20 20`, style })
  lifeline.ownerSVGElement!.append(cross)
  return cross
}

/** Frames, their later conditions, background bands and activation bars, each with the moves that reveal it. */
function collectDecorations(svg: SVGSVGElement, boxes: DOMRect[]): Decoration[] {
  const centres = boxes.map(box => box.y + box.height / 2)
  const findMoves = (top: number, bottom: number): number[] => {
    const inside = centres.flatMap((y, i) => (y >= top && y <= bottom ? [i] : []))
    // An empty section appears with the next move, or else with the last.
    const next = centres.findIndex(y => y >= top)
    return inside.length > 0 ? inside : [next < 0 ? centres.length - 1 : next]
  }
  const frames = queryAll(svg, '[data-et=control-structure], :scope > rect.rect').flatMap((frame): Decoration[] => {
    const { y, height } = (frame.querySelector<SVGGraphicsElement>('.loopLine + .loopLine') ?? frame).getBBox()
    const sections = queryAll(frame, ':scope > *').map((element): Decoration => {
      const box = element.getBBox()
      const isBottomEdge = box.y >= y + height - 1
      return { element, members: findMoves(isBottomEdge ? y : Math.max(y, box.y), y + height) }
    })
    return sections.length > 0 ? sections : [{ element: frame, members: findMoves(y, y + height) }]
  })
  const bars = queryAll(svg, 'rect[class^=activation]').map((element): Decoration => {
    const { y, height } = element.getBBox()
    return { element, members: findMoves(y - 12, y + height + 2), bar: { y, height } }
  })
  const decorations = [...frames, ...bars]
  decorations.forEach(({ element }) => element.classList.add('extra'))
  return decorations
}

/** Mermaid emits a message's text before its line, and its number and connection circles after. */
function findMessageLabels(line: Element): SVGGraphicsElement[] {
  const labels: Element[] = []
  let before = line.previousElementSibling
  for (; before?.matches('.messageText, foreignObject'); before = before.previousElementSibling) labels.push(before)
  let after = line.nextElementSibling
  const trailing = '.sequenceNumber, line:not([data-et]), g:not([data-et]):has(> circle)'
  for (; after?.matches(trailing); after = after.nextElementSibling) labels.push(after)
  return labels as SVGGraphicsElement[]
}

/** `autonumber` badges are too small for an audience, so prefix the label with the number instead. */
function inlineSequenceNumber([line, ...others]: SVGElement[]): void {
  const number = others.find(element => element.matches('.sequenceNumber'))
  const words = others.findLast(element => element.matches('.messageText, foreignObject'))
  if (!number || !words) return
  const container = words.querySelector('div div, tspan') ?? words
  container.prepend(`${number.textContent}. `)
  container.normalize()
  number.remove()
  const hasDot = (element: SVGElement) => element.getAttribute('marker-start')?.includes('sequencenumber')
  for (const element of [line!, ...others].filter(hasDot))
    element === line ? element.removeAttribute('marker-start') : element.remove()
}

/** Mermaid leaves twice the room that labels need. Enlarges single-line labels up to their arrows' length. */
function enlargeMessageLabels(ways: SVGGraphicsElement[][]): void {
  const labelled = ways.flatMap(([line, ...others]) => {
    const words = others.filter(element => element.matches('.messageText'))
    return line?.matches('line') && words.length === 1 ? [{ line, words: words[0]! }] : []
  })
  const maxScales = labelled.map(({ line, words }) => (line.getBBox().width - 24) / words.getBBox().width)
  const scale = Math.min(1.36, ...maxScales.map(room => Math.max(1, room)))
  for (const { line, words } of labelled) {
    const size = Number.parseFloat(words.style.fontSize) * scale
    words.style.fontSize = `${size}px`
    words.setAttribute('dy', '0')
    words.setAttribute('y', String(Number(line.getAttribute('y1')) - size * 0.66))
  }
}
