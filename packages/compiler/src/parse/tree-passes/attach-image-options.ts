import type { Image, ImageReference, Nodes, RootContent } from 'mdast'
import type { NodeOption } from '../../model/mdast.ts'
import { withData } from '../../model/nodes.ts'
import { isParent, rewriteTree } from '../../model/tree.ts'
import { parseImageOptions, RE_IMAGE_OPTIONS } from '../dialects/shared/image-options.ts'

const DECKSET_OPTION = String.raw`(?:left|right|fit|fill|inline|original|filtered|hide|\d+%|corner-radius\(\d+\)|autoplay|loop|mute|autoadvance)`
/** `inline 50%` or `autoplay, loop`. With a capital, as in `Original`, it is a description. */
const RE_DECKSET_OPTIONS = new RegExp(`^${DECKSET_OPTION}(?:[ ,]+${DECKSET_OPTION})*$`)
/** `bg right:40% contain`, `w:300` */
const RE_MARP_OPTIONS =
  /^(?:bg|[wh]:\S+|width:\S+|height:\S+)(?: +(?:left|right|contain|cover|fit|auto|vertical|[a-z-]+:\S+|[\d.]+%))*$/

function isImage(node: Nodes | undefined): node is Image | ImageReference {
  return node?.type === 'image' || node?.type === 'imageReference'
}

function addOptions<T extends Nodes>(node: T, options: NodeOption[]): T {
  return withData(node, { options: [...(node.data?.options ?? []), ...options] })
}

/** Deckset and Marp write options in place of the alt text. */
function readAltOptions(image: Image | ImageReference): Nodes {
  const alt = image.alt ?? ''
  const isMarp = RE_MARP_OPTIONS.test(alt)
  if (!isMarp && !RE_DECKSET_OPTIONS.test(alt)) return image

  const options = alt.split(isMarp ? / +/ : /[ ,]+/).map(word => {
    const [name = '', value = ''] = word.split(':')
    return { name, value }
  })
  return addOptions({ ...image, alt: '' }, options)
}

/** A placeholder that follows anything else, such as a link, is only removed. */
function readPlaceholders(siblings: Nodes[]): Nodes[] {
  const nodes: Nodes[] = []

  for (const node of siblings) {
    const [first] = 'value' in node ? node.value.matchAll(RE_IMAGE_OPTIONS) : []
    if (!first || !('value' in node)) {
      nodes.push(node)
      continue
    }

    const previous = nodes.at(-1)
    if (first.index === 0 && isImage(previous)) nodes.splice(-1, 1, addOptions(previous, parseImageOptions(first[1]!)))

    const value = node.value.replace(RE_IMAGE_OPTIONS, '')
    if (value !== '') nodes.push({ ...node, value })
  }

  return nodes
}

/** Moves what other tools write in or after an image to its `data.options`. */
export function attachImageOptions(blocks: RootContent[]): RootContent[] {
  return rewriteTree(readPlaceholders(blocks) as RootContent[], {
    exit(node) {
      if (isImage(node)) return readAltOptions(node)
      return isParent(node) ? ({ ...node, children: readPlaceholders(node.children) } as Nodes) : undefined
    },
  })
}
