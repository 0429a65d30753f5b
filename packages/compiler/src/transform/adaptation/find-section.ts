import type { NamedPart } from './split-into-parts.ts'
import { closestMatch } from 'leven'
import { isClosing } from './split-into-parts.ts'

/** Finds a section by the ID in its URL. */
export function findSection(id: string, parts: NamedPart[]): NamedPart | undefined {
  return parts.find(part => (id === 'end' ? isClosing(part) : part.id === id))
}

/** Suggests `redirected`, the section that this ID's URL opens, or else a similar ID. */
export function describeUnknownSection(id: string, parts: NamedPart[], redirected?: string): string {
  const ids = parts.map(part => part.id)
  const closest =
    ids.find(other => other === redirected) ?? closestMatch(id, ids, { maxDistance: Math.ceil(id.length / 3) })
  const fix = closest ? `Did you mean "${closest}"?` : "Use the ID in the slide's URL"
  return `no section has the ID "${id}". ${fix}`
}
