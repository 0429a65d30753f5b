import type { DrawingSource, PartLookup } from '#compiler'
import type { UseTarget } from './index-targets.ts'
import { indexTargets } from './index-targets.ts'
import { parsePartHref } from './parse-part-href.ts'
import { readHref, tryParseSvg } from './parse-svg.ts'

/** Lists the `href` of each `<use>`, even a hidden one, that names a part of another drawing which no block supplies. */
export function listMissingParts(
  { url, source }: Pick<DrawingSource, 'url' | 'source'>,
  findBlock?: PartLookup,
): string[] {
  const targetsByUrl = new Map<string, Map<string, UseTarget> | undefined>()

  function isMissing(href: string): boolean {
    const part = parsePartHref(href, url)
    if (!part) return false

    // A block also answers to paths in other folders. Once it is saved as a file, those would name other files.
    const block = findBlock?.(part.urls[0]!)
    if (!block || 'problem' in block || !part.urls.includes(block.url)) return true

    if (!targetsByUrl.has(block.url)) {
      const root = tryParseSvg(block.source)
      targetsByUrl.set(block.url, root && indexTargets(root))
    }
    return !targetsByUrl.get(block.url)?.has(`#${part.id}`)
  }

  const elements = Array.from(tryParseSvg(source)?.getElementsByTagName('*') ?? [])
  return elements
    .filter(({ localName }) => localName === 'use')
    .map(readHref)
    .filter(isMissing)
}
