import type { UnfoldAnimation } from '#unfold'
import { parseDrawing } from '../components/drawing-registry.ts'

/** Palette index by lowercase node name: 0 is `--part-0`. */
export type NodeColours = Record<string, number>

/** Number of `--part-N` colours. */
export const PALETTE_SIZE = 5

/** A node's name, and its palette index if it has one. */
interface ColouredNode {
  id: string
  name: string
  colour?: number
}

const RE_NODE = /<g class="node[^"]*"(?: style="([^"]*)")? data-node="([^"]*)">(.*)/g
const RE_COLOURED = /<g class="(?:node|edge)[^"]*" style="[^"]*" data-(?:node|from)="([^"]*)"/g

function extractName(markup: string) {
  return markup
    .replace(/<\/text>/g, ' ')
    .replace(/<[^>]*>/g, '')
    .replace(/&\w+;/g, ' ')
    .replace(/\s+/g, ' ')
    .trim()
    .toLowerCase()
}

/** "app 2" is an instance of "app". */
const stripInstanceNumber = (name: string) => name.replace(/[\s_-]*\d+$/, '')

function parseNodes(svg: string): ColouredNode[] {
  return [...svg.matchAll(RE_NODE)].map(([, style = '', id, content]) => {
    const colour = /--part-(\d)/.exec(style)?.[1]
    return { id: id!, name: extractName(content!), ...(colour === undefined ? {} : { colour: Number(colour) }) }
  })
}

function recolour(svg: string, colours: ReadonlyMap<string, number | undefined>): string {
  return svg.replace(RE_COLOURED, (tag, id: string) => {
    if (!colours.has(id)) return tag
    const colour = colours.get(id)
    return colour === undefined ? tag.replace(/ style="[^"]*"/, '') : tag.replace(/--part-\d/g, `--part-${colour}`)
  })
}

/** Sets the CSS variables for a node's colour, tint and text colour. */
export function createColourStyle(colour: number): string {
  const assigned = `var(--part-${colour})`
  return `--hue:${assigned};--tint:color-mix(in oklab,${assigned} 12%,var(--paper));--on:var(--paper)`
}

/** Applies the deck's node colours to an uncoloured SVG. */
export function applyNodeColours(svg: string, colours: NodeColours): string {
  const known = new Map(
    parseNodes(svg).flatMap(({ id, name }): [string, number][] =>
      Object.hasOwn(colours, name) ? [[id, colours[name]!]] : [],
    ),
  )
  return svg.replace(/<g class="(?:node|edge)[^"]*"(?= data-(?:node|from)="([^"]*)")/g, (tag, id: string) =>
    known.has(id) ? `${tag} style="${createColourStyle(known.get(id)!)}"` : tag,
  )
}

/**
 * A known participant keeps its colour. A new one gets a colour unused in the deck or, failing that, in this diagram.
 */
function assignParticipantColours(nodes: readonly ColouredNode[], known: NodeColours): Map<string, number> {
  const taken = new Set(Object.values(known))
  const here = new Set(nodes.flatMap(({ name }) => known[name] ?? []))
  return new Map(
    nodes
      .filter(({ colour }) => colour !== undefined)
      .map(({ id, name, colour }) => {
        const free = [colour!, ...Array.from({ length: PALETTE_SIZE }, (_, i) => i)]
        const assigned =
          known[name] ??
          free.find(one => !taken.has(one) && !here.has(one)) ??
          free.find(one => !here.has(one)) ??
          colour!
        known[name] ??= assigned
        taken.add(assigned)
        here.add(assigned)
        return [id, assigned]
      }),
  )
}

/** In other diagrams, sequence participants keep their colours, and no other node may use those. */
function reuseParticipantColours(nodes: readonly ColouredNode[], known: NodeColours): Map<string, number | undefined> {
  const getKnownColour = ({ name }: ColouredNode) => known[name] ?? known[stripInstanceNumber(name)]
  if (!nodes.some(part => getKnownColour(part) !== undefined)) return new Map()
  const taken = new Set(Object.values(known))
  return new Map(
    nodes
      .filter(({ colour }) => colour !== undefined)
      .map(part => {
        const assigned = getKnownColour(part)
        return [part.id, assigned ?? (taken.has(part.colour!) ? undefined : part.colour)]
      }),
  )
}

/**
 * Gives a node the same colour in all diagrams of a deck. Sequence diagrams take priority, since each participant needs
 * a distinct colour.
 * @param drawings the deck's SVGs in order, by any key
 * @returns the recoloured SVGs and the colour assignment
 */
export function unifyNodeColours<Key>(drawings: ReadonlyMap<Key, string>): {
  drawings: Map<Key, string>
  colours: NodeColours
} {
  const colours: NodeColours = {}
  const kinds = new Map<Key, UnfoldAnimation['kind'] | undefined>(
    [...drawings].map(([key, svg]) => [key, parseDrawing(svg)?.animation?.kind]),
  )
  const result = new Map(drawings)
  for (const isSequence of [true, false]) {
    for (const [key, svg] of drawings) {
      const kind = kinds.get(key)
      if (kind && (kind === 'sequence') === isSequence)
        result.set(
          key,
          recolour(svg, (isSequence ? assignParticipantColours : reuseParticipantColours)(parseNodes(svg), colours)),
        )
    }
  }
  return { drawings: result, colours }
}
