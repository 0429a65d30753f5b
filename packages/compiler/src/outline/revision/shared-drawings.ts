/** A drawing is shared if another one uses a part of it. It keeps its name, so that one correction changes every slide. */
import type { AuthorOutline, Draft } from './draft.ts'
import { findBlockName, mentionsDrawing, selectDrawings } from '../drawing-names.ts'

type Drawings = Draft['drawings']

const RE_ID = /(\sid\s*=\s*["'])([^"']+)/g
const RE_PART_URL = /(href\s*=\s*["'])([^"'#]*)#([^"']+)/g

export function isShared(name: string, drawings: Drawings): boolean {
  return [...drawings].some(([other, source]) => other !== name && mentionsDrawing(source, name))
}

export function isRedrawn(name: string, { author, drawings }: Draft): boolean {
  return drawings.get(name) !== author?.drawings.get(name)?.source
}

/** Whether a drawing must be written to the outline, as a new block or in place of its block. */
export function needsNewBlock(name: string, draft: Draft): boolean {
  if (!draft.drawings.has(name)) return false
  if (isRedrawn(name, draft)) return true

  // As a file, a figure of the article would go on using the parts' file.
  const { block, isInArticle } = draft.author!.drawings.get(name)!
  const used = selectDrawings(draft.drawings, name)
  return !block && isInArticle && [...used.keys()].some(other => isRedrawn(other, draft))
}

/** Returns a shared drawing with the author's private parts, or undefined if its public version is what to save. */
export function restorePrivateParts(name: string, { author, drawings, sections, fields }: Draft): string | undefined {
  const original = author!.drawings.get(name)
  if (!original?.hasPrivateParts || !(author!.isReserved(name) || isShared(name, drawings))) return undefined

  const slides = [fields.get('image'), ...sections.map(({ publicText }) => publicText)].join('\n')
  return original.merge(drawings.get(name)!, mentionsDrawing(slides, name))
}

function listIds(source = ''): Set<string> {
  return new Set(Array.from(source.matchAll(RE_ID), match => match[2]!))
}

/** Finds another ID for each new part that has the ID of one which the model doesn't see. */
function mapTakenIds(source: string, fullSource: string, publicSource: string): Map<string, string> {
  const written = listIds(source)
  const existing = listIds(fullSource)
  const seen = listIds(publicSource)
  const conflictingIds = [...written].filter(id => existing.has(id) && !seen.has(id))

  return new Map(
    conflictingIds.map((id): [string, string] => {
      let number = 2
      while (existing.has(`${id}-${number}`) || written.has(`${id}-${number}`)) number++
      return [id, `${id}-${number}`]
    }),
  )
}

/** Renames the parts of an answer's drawings that would replace the author's unused or hidden ones. */
export function renameTakenParts(added: Drawings, author?: AuthorOutline): Map<string, string> {
  const renamed = new Map<string, Map<string, string>>()
  for (const [name, source] of added) {
    const original = author?.drawings.get(findBlockName(author.drawings, name))
    if (original) renamed.set(name, mapTakenIds(source, original.fullSource, original.source))
  }

  function renameParts(name: string, source: string): string {
    const getId = (owner: string, id: string) => renamed.get(owner)?.get(id) ?? id
    return source
      .replace(RE_ID, (_, start: string, id: string) => start + getId(name, id))
      .replace(RE_PART_URL, (_, start: string, url: string, id: string) => {
        return `${start}${url}#${getId(url ? findBlockName(added, url) : name, id)}`
      })
  }

  return new Map(Array.from(added, ([name, source]) => [name, renameParts(name, source)]))
}
