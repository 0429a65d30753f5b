import type { Link, Nodes, Root } from 'mdast'

type Region = [start: number, end: number]

/** Creates a lookup that returns the end of the code containing an offset, or undefined outside code. */
export function createCodeLookup(tree: Root): (offset: number) => number | undefined {
  return createRegionLookup(
    collect(tree, node => (['code', 'inlineCode'].includes(node.type) ? getNodeRegion(node) : [])),
  )
}

/** Like `createCodeLookup`, but also covers HTML, definitions, images and URLs. */
export function createNonTextLookup(tree: Root, text: string): (offset: number) => number | undefined {
  return createRegionLookup(
    collect(tree, node => {
      switch (node.type) {
        case 'code':
        case 'inlineCode':
        case 'html':
        case 'definition':
        case 'image':
          return getNodeRegion(node)
        case 'link':
          return getUrlRegion(node, text)
        default:
          return []
      }
    }),
  )
}

function getNodeRegion({ position }: Nodes): Region[] {
  return position ? [[position.start.offset!, position.end.offset!]] : []
}

/** Returns the part of a link after its label, or all of an autolink. */
function getUrlRegion(link: Link, text: string): Region[] {
  const [region] = getNodeRegion(link)
  const labelEnd = link.children.at(-1)?.position?.end.offset
  return region && text[region[0]] === '[' && labelEnd !== undefined ? [[labelEnd, region[1]]] : getNodeRegion(link)
}

function collect(node: Nodes, getRegions: (node: Nodes) => Region[]): Region[] {
  const regions: Region[] = []
  const visit = (node: Nodes) => {
    if ('children' in node) node.children.forEach(child => visit(child as Nodes))
    regions.push(...getRegions(node))
  }
  visit(node)
  return regions
}

/** Returns the end of the region that contains an offset. Regions must be sorted and must not overlap. */
export function createRegionLookup(regions: Region[]): (offset: number) => number | undefined {
  return offset => {
    let low = 0
    let high = regions.length
    while (low < high) {
      const middle = (low + high) >> 1
      if (regions[middle]![1] <= offset) low = middle + 1
      else high = middle
    }
    const region = regions[low]
    return region && region[0] <= offset ? region[1] : undefined
  }
}
