import type { Dialect, LineAt } from './dialect.ts'
import { readArguments, titleOf } from './parts/arguments.ts'
import { isLastSide } from './parts/boxes.ts'
import { SIDE, side, SIDES_END, titleLine } from './parts/sides.ts'
import { markdownOf } from './site-templates.ts'

/** `::name[words]{file="a.yaml" #id}` alone on its line, as remark-directive reads it. */
const RE_LEAF = /^([ \t>]*)::([a-z][\w-]*)(?:\[([^\]]*)\])?(?:\{([^{}]*)\})?[ \t]*$/i
/** `:::tip Title`, as Docusaurus, Pandoc, VitePress and Quarto write it. */
const RE_COLONS = /^([ \t>]*):{3,}(?!:)(.*)$/
/** Wrappers of what stands side by side, and each of its sides. */
const RE_SIDES = /^\W*(?:columns|cols|tabs|code-tabs|tab-set|panel-tabset|code-group|cards|grid|row)\b/i
const RE_SIDE = /^\W*(?:column|col|tab-item|tab|card|grid-item-card)\b/i

/**
 * Directives with colons, as remark-directive, Docusaurus, VitePress, Pandoc and Quarto have them:
 * boxes, leaves, words.
 */
export const directives: Dialect = {
  line: line => leaf(line) ?? box(line),
  marks: [
    {
      find: /(?<![\p{L}\p{N}:\]]):[a-z][\w-]*\[(?!\d*\])([^[\]\n]+)\](?:\{[^{}\n]*\})?(?!\()/gu,
      by: ({ match }) => match[1],
    },
  ],
}

/** What a leaf says: a picture, a film, a file's text or its own words. What only its site knows is told of. */
function leaf({ line, at, gathered }: LineAt): string | undefined {
  const [whole, margin = '', name = '', label = '', attributes = ''] = RE_LEAF.exec(line) ?? []
  if (whole === undefined || !/[[{]/.test(line))
    return undefined
  const given = readArguments(attributes.replace(/(?<!\S)[#.][\w-]+/g, ''))
  const id = /(?<!\S)#([\w-]+)/.exec(attributes)?.[1]
  if (id !== undefined && !given.named.has('id'))
    given.named.set('id', id)
  const made = markdownOf({ name, given, start: 0, end: 0, isAlone: true }, '', line.trim(), at, gathered)
  if (!made && !label)
    gathered.leftOut.push({ tag: line.trim(), line: at })
  const address = /^<(https?:.*)>$/.exec(made ?? '')?.[1]
  return margin + (label && address ? `[${label}](<${address}>)` : made || label)
}

/** A box vanishes and keeps what it holds, with its title above it; a tab or a column is a side. */
function box({ line, lines, at }: LineAt): string | undefined {
  const [, margin = '', given] = RE_COLONS.exec(line) ?? []
  if (given === undefined)
    return undefined
  const words = given.replace(/:+$/, '').trim()
  const title = titleOfBox(words)
  if (RE_SIDES.test(words))
    return ''
  if (RE_SIDE.test(words))
    return `${margin}${side(title ?? '')}`
  const isInSides = words === '' && lines.slice(Math.max(0, at - 60), at).some(above => above.includes(SIDE))
  if (isInSides && isLastSide(lines, at, next => RE_SIDE.test(RE_COLONS.exec(next)?.[2] ?? '')))
    return `${margin}${SIDES_END}`
  return title ? `${margin}${titleLine(title, lines[at + 1])}` : margin
}

/** `tip Title`, `tip[Title]` or `{.callout title="Title"}` → `Title`. */
function titleOfBox(words: string): string | undefined {
  const [, bracketed] = /^[\w-]*\[([^\]]*)\](?:\{[^{}]*\})?$/.exec(words) ?? []
  if (bracketed !== undefined)
    return bracketed
  if (words.includes('{'))
    return titleOf(readArguments(words.replace(/^[\w-]+/, '').replace(/[{}]|[.#][\w-]+/g, '')))
  const rest = words.split(/\s+/).slice(1).join(' ')
  // `:::message alert`: what kind of box it is.
  if (/^(?:alert|warn|warning|info|tip|note|danger)$/.test(rest))
    return undefined
  return (/^[\w-]+="/.test(rest) ? titleOf(readArguments(rest)) : rest) || undefined
}
