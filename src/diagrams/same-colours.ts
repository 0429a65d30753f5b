import type { Film } from '../unfold/lib/film.ts'
import { readDrawing } from '../components/drawings.ts'

/** The colour of each part that a deck's diagrams name, by its name in small letters: `--part-0` is 0. */
export type PartColours = Record<string, number>

/** So many colours has a deck for what it speaks of: `--part-0` and so on. */
export const hues = 5

/** A part of a drawing: its name, and its colour where it has one of the deck's. */
interface Part { id: string, name: string, colour?: number }

const RE_NODE = /<g class="node[^"]*"(?: style="([^"]*)")? data-node="([^"]*)">(.*)/g
const RE_COLOURED = /<g class="(?:node|edge)[^"]*" style="[^"]*" data-(?:node|from)="([^"]*)"/g

function nameOf(words: string) {
  return words
    .replace(/<\/text>/g, ' ')
    .replace(/<[^>]*>/g, '')
    .replace(/&\w+;/g, ' ')
    .replace(/\s+/g, ' ')
    .trim()
    .toLowerCase()
}

/** "app 2" is one of the apps. */
const kindOf = (name: string) => name.replace(/[\s_-]*\d+$/, '')

function partsIn(svg: string): Part[] {
  return [...svg.matchAll(RE_NODE)].map(([, style = '', id, content]) => {
    const colour = /--part-(\d)/.exec(style)?.[1]
    return { id: id!, name: nameOf(content!), ...colour === undefined ? {} : { colour: Number(colour) } }
  })
}

function recoloured(svg: string, colours: ReadonlyMap<string, number | undefined>): string {
  return svg.replace(RE_COLOURED, (tag, id: string) => {
    if (!colours.has(id))
      return tag
    const colour = colours.get(id)
    return colour === undefined ? tag.replace(/ style="[^"]*"/, '') : tag.replace(/--part-\d/g, `--part-${colour}`)
  })
}

/** A part's colour, with a tint of it and the colour of words on it, as variables of the page. */
export function styleOf(colour: number): string {
  const own = `var(--part-${colour})`
  return `--hue:${own};--tint:color-mix(in oklab,${own} 12%,var(--paper));--on:var(--paper)`
}

/** A drawing whose parts have no colours yet, with those that the deck's diagrams have given them. */
export function inColours(svg: string, colours: PartColours): string {
  const known = new Map(
    partsIn(svg).flatMap(({ id, name }): [string, number][] =>
      Object.hasOwn(colours, name) ? [[id, colours[name]!]] : []),
  )
  return svg.replace(/<g class="(?:node|edge)[^"]*"(?= data-(?:node|from)="([^"]*)")/g, (tag, id: string) =>
    known.has(id) ? `${tag} style="${styleOf(known.get(id)!)}"` : tag)
}

/**
 * Who takes part in a sequence keeps the colour that it had before;
 * who is new gets one that nobody has or, if need be, nobody here.
 */
function castOf(parts: readonly Part[], known: PartColours): Map<string, number> {
  const taken = new Set(Object.values(known))
  const here = new Set(parts.flatMap(({ name }) => known[name] ?? []))
  return new Map(parts.filter(({ colour }) => colour !== undefined).map(({ id, name, colour }) => {
    const free = [colour!, ...Array.from({ length: hues }, (_, i) => i)]
    const own = known[name]
      ?? free.find(one => !taken.has(one) && !here.has(one))
      ?? free.find(one => !here.has(one))
      ?? colour!
    known[name] ??= own
    taken.add(own)
    here.add(own)
    return [id, own]
  }))
}

/**
 * In other diagrams those whom a sequence has shown keep their colours;
 * the others have none that belongs to one of them.
 */
function metBefore(parts: readonly Part[], known: PartColours): Map<string, number | undefined> {
  const colourOf = ({ name }: Part) => known[name] ?? known[kindOf(name)]
  if (!parts.some(part => colourOf(part) !== undefined))
    return new Map()
  const taken = new Set(Object.values(known))
  return new Map(parts.filter(({ colour }) => colour !== undefined).map((part) => {
    const own = colourOf(part)
    return [part.id, own ?? (taken.has(part.colour!) ? undefined : part.colour)]
  }))
}

/**
 * A part has the same colour in all diagrams of a deck. Those who speak in a sequence decide:
 * there, each has a colour of its own.
 * @param drawings of the deck in its order, by any key
 * @returns the drawings with these colours, and whose they are
 */
export function withSameColours<Key>(drawings: ReadonlyMap<Key, string>): {
  drawings: Map<Key, string>
  colours: PartColours
} {
  const colours: PartColours = {}
  const films = new Map<Key, Film['kind'] | undefined>(
    [...drawings].map(([key, svg]) => [key, readDrawing(svg)?.film?.kind]),
  )
  const result = new Map(drawings)
  for (const isCast of [true, false]) {
    for (const [key, svg] of drawings) {
      const kind = films.get(key)
      if (kind && (kind === 'sequence') === isCast)
        result.set(key, recoloured(svg, (isCast ? castOf : metBefore)(partsIn(svg), colours)))
    }
  }
  return { drawings: result, colours }
}
