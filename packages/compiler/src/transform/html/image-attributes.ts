/** Keeps an image's options, and reads its attributes as options, while its block is converted through HTML. */
import type { Element, Nodes } from 'hast'
import type { State as MdastState } from 'hast-util-to-mdast'
import type { Image } from 'mdast'
import type { State as HastState } from 'mdast-util-to-hast'
import type { NodeOption } from '../../model/mdast.ts'
import { defaultHandlers as mdastHandlers } from 'hast-util-to-mdast'
import { defaultHandlers as hastHandlers } from 'mdast-util-to-hast'
import { visit } from 'unist-util-visit'
import { withData } from '../../model/nodes.ts'
import { formatImageOptions, parseImageOptions, RE_IMAGE_OPTIONS } from '../../parse/dialects/shared/image-options.ts'

/** An image node has fields for these. */
const IMAGE_FIELDS = new Set(['src', 'alt', 'title'])

/** `className` → `class`, `dataAutoplay` → `data-autoplay`, `playsInline` → `playsinline` */
function toAttributeName(property: string): string {
  if (property === 'className') return 'class'
  return (/^(?:data|aria)[A-Z]/.test(property) ? property.replaceAll(/[A-Z]/g, '-$&') : property).toLowerCase()
}

function listOptions({ properties }: Element): NodeOption[] {
  return Object.entries(properties).flatMap(([property, raw]) => {
    const value = raw === true ? '' : String(raw)
    const [placeholder] = value.matchAll(RE_IMAGE_OPTIONS)
    if (placeholder) return parseImageOptions(placeholder[1]!)
    return IMAGE_FIELDS.has(property) ? [] : { name: toAttributeName(property), value }
  })
}

export function convertImageToElement(state: HastState, image: Image): Element {
  const element = hastHandlers.image(state, image)
  if (image.data?.options) element.properties.dataOptions = formatImageOptions(image.data.options)
  return element
}

/** The sanitizer removes most attributes, but keeps `data`. */
export function saveImageAttributes<T extends Nodes>(tree: T): T {
  visit(tree as Nodes, 'element', element => {
    if (element.tagName === 'img') element.data = { options: listOptions(element) } as Element['data']
  })
  return tree
}

export function convertElementToImage(state: MdastState, element: Element): Image {
  const image = mdastHandlers.img(state, element)
  const { options } = element.data as { options: NodeOption[] }
  return options.length > 0 ? withData(image, { options }) : image
}
