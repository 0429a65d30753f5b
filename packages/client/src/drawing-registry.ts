import type { ActorName } from '#diagrams/symbols'
import type { UnfoldAnimation } from '#unfold'

/** The caption of a diagram step: an actor and what it does. */
export interface DiagramStepCaption {
  actor?: ActorName
  name?: string
  words: string
}

/** A rendered diagram SVG, parsed for display in a component. */
export interface ParsedDrawing {
  /** Attributes of the `svg` element. */
  attributes: Record<string, string>
  /** Inner markup. `{id}` must be replaced by a prefix that is unique in the document. */
  content: string
  /** Node IDs to highlight at each click. */
  steps: string[][]
  /** The edge-by-edge animation, for diagrams that define no steps. */
  animation?: UnfoldAnimation
  /** Captions: before the first click, at each click, and for the numbered variant. */
  captions?: { first?: string; steps: DiagramStepCaption[]; question?: string; answer?: string }
}

const drawings = new Map<string, string>()

/** Registers a drawing for `<Diagram>`. Called by the script that `importDrawings` adds to a slide. */
export function addDrawing(name: string, svg: string): void {
  drawings.set(name, svg)
}

const entities: Record<string, string> = { '&quot;': '"', '&lt;': '<', '&gt;': '>', '&amp;': '&' }

/** Returns undefined if no slide has registered the drawing. */
export function findDrawing(name: string): ParsedDrawing | undefined {
  return parseDrawing(drawings.get(name) ?? '')
}

/** Parses an SVG rendered by Podium. Returns undefined for anything else. */
export function parseDrawing(svg: string): ParsedDrawing | undefined {
  const [, head, content] = svg.match(/^<svg ([^>]*)>([\s\S]*)<\/svg>\s*$/) ?? []
  if (head === undefined || content === undefined) return undefined
  const attributes = Object.fromEntries(
    [...head.matchAll(/([\w-]+)="([^"]*)"/g)].map(([, key, value]) => [
      key!,
      value!.replace(/&(?:quot|lt|gt|amp);/g, entity => entities[entity]!),
    ]),
  )
  const { 'data-steps': steps = '[]', 'data-tellings': captions, 'data-film': animation, ...svgAttributes } = attributes
  return {
    attributes: svgAttributes,
    content,
    steps: JSON.parse(steps) as string[][],
    ...(animation ? { animation: JSON.parse(animation) as UnfoldAnimation } : {}),
    ...(captions ? { captions: JSON.parse(captions) as ParsedDrawing['captions'] & object } : {}),
  }
}
