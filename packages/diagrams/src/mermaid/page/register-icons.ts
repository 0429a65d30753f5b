import type { PackIcon } from '../pack-icons.ts'
import type { PageGlobals } from './index.ts'
import { REGISTERED_PREFIX } from '../pack-icons.ts'

/** The size of an icon's tile, and its padding around a coloured icon. */
const SIZE = 80
const PADDING = 8

/** Mermaid's sanitizer removes `<use>`, which would leave holes in some logos. */
function inlineReferences(icon: Element): void {
  const originals = new Map(Array.from(icon.querySelectorAll('[id]'), part => [`#${part.id}`, part.cloneNode(true)]))

  for (const use of icon.querySelectorAll('use')) {
    const copy = originals.get(use.getAttribute('href') ?? use.getAttribute('xlink:href') ?? '')?.cloneNode(true)
    if (!(copy instanceof Element)) continue

    const offset = `translate(${use.getAttribute('x') ?? 0} ${use.getAttribute('y') ?? 0})`
    copy.setAttribute('transform', [use.getAttribute('transform'), offset, copy.getAttribute('transform')].join(' '))
    copy.removeAttribute('id')
    for (const { name, value } of use.attributes) {
      if (!copy.hasAttribute(name) && !/^(?:x|y|width|height|.*href)$/.test(name)) copy.setAttribute(name, value)
    }
    use.replaceWith(copy)
  }
}

/** An icon with colours of its own gets a tile, which is light on a dark slide. Any other takes the text's colour. */
function createTile({ viewBox, body }: PackIcon): string {
  const hasColours = !body.includes('currentColor')
  const padding = hasColours ? PADDING : 0
  const size = SIZE - 2 * padding

  // Nothing in a template loads or runs.
  const template = document.createElement('template')
  template.innerHTML = `<svg class="pack-icon" x="${padding}" y="${padding}" width="${size}" height="${size}" viewBox="${viewBox}">${body}</svg>`
  const icon = template.content.firstElementChild!
  inlineReferences(icon)

  return (hasColours ? `<rect class="icon-tile" width="${SIZE}" height="${SIZE}" rx="10"/>` : '') + icon.outerHTML
}

/** Gives Mermaid a diagram's icons. It sanitizes them with the rest of the drawing. */
export function registerIcons(icons: Record<string, PackIcon>): void {
  const { mermaid } = globalThis as unknown as PageGlobals
  const packs = Map.groupBy(Object.keys(icons), name => name.split(':')[0]!)

  for (const [prefix, names] of packs) {
    const tiles = Object.fromEntries(names.map(name => [name.split(':')[1], { body: createTile(icons[name]!) }]))
    mermaid.registerIconPacks([
      { name: REGISTERED_PREFIX + prefix, icons: { prefix, icons: tiles, width: SIZE, height: SIZE } },
    ])
  }
}
