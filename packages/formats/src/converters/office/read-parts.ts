/** The parts of an Office file, and the relationships between them. */
import type { Element } from '@xmldom/xmldom'
import { getChildren, parsePart } from './xml.ts'

/** Part path → content. */
export type WordPackage = Map<string, Uint8Array>

export type PartReader = Pick<WordPackage, 'get'>

export interface Relationships {
  /** `type` is the last segment of the type URI. `target` is a part path, or the URL of an external resource. */
  entries: { id: string; type: string; target: string }[]
}

export function readXmlPart(parts: PartReader, path: string | undefined): Element | undefined {
  const bytes = parts.get(path ?? '')
  return bytes && parsePart(bytes)
}

function resolvePartPath(folder: string, target: string): string {
  const segments: string[] = []
  for (const segment of (target.startsWith('/') ? target : folder + target).split('/')) {
    if (segment === '..') segments.pop()
    else if (segment !== '' && segment !== '.') segments.push(segment)
  }
  return segments.join('/')
}

/** `source` is a part path, or '' for the package itself. */
export function readRelationships(parts: PartReader, source: string): Relationships {
  const folder = source.slice(0, source.lastIndexOf('/') + 1)
  const root = readXmlPart(parts, `${folder}_rels/${source.slice(folder.length)}.rels`)
  const entries = getChildren(root).map(element => {
    const target = element.getAttribute('Target') ?? ''
    return {
      id: element.getAttribute('Id') ?? '',
      type: element.getAttribute('Type')?.split('/').at(-1) ?? '',
      target: element.getAttribute('TargetMode') === 'External' ? target : resolvePartPath(folder, target),
    }
  })
  return { entries }
}

/** Finds a related part by relationship, then under its conventional name. */
export function findPart(parts: WordPackage, { entries }: Relationships, type: string, name = type): string {
  return entries.find(entry => entry.type === type && parts.has(entry.target))?.target ?? `word/${name}.xml`
}
