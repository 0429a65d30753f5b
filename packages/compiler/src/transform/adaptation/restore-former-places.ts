/** Returns a section that has moved to another chapter to its former place, if an adapted talk depends on that place. */
import type { Article } from '../../model/article.ts'
import type { BaseArticle } from '../../model/compile-options.ts'
import type { NamedPart } from './split-into-parts.ts'
import { findSubtreeEnd, listSubtree } from './split-into-parts.ts'

/** Returns the line that inserts a section after this one, or hides its new chapter without hiding the section itself. */
function findDependentLine(section: NamedPart, parts: NamedPart[], { meta, directives }: Article): number | undefined {
  const ownIds = listSubtree(section, parts).map(({ id }) => id)
  const insertion = directives.find(({ after }) => after !== undefined && ownIds.includes(after))
  if (insertion) return insertion.line

  const { hide = [] } = meta.extends ?? {}
  const chapterIds = parts
    .filter(part => part !== section && listSubtree(part, parts).includes(section))
    .map(({ id }) => id)
  return hide.find(({ id }) => chapterIds.includes(id))?.line
}

/** Returns the sections that it moved, with the line that needs each. Call it before any section is hidden. */
export function restoreFormerPlaces(
  parts: NamedPart[],
  own: Article,
  { formerPlaces = {} }: BaseArticle,
): { sections: NamedPart[]; line: number }[] {
  return Object.entries(formerPlaces).flatMap(([id, previousId]) => {
    const section = parts.find(part => part.id === id)
    const previous = parts.find(part => part.id === previousId)
    const line = section && findDependentLine(section, parts, own)
    if (!section || !previous || line === undefined) return []

    const sections = parts.splice(parts.indexOf(section), listSubtree(section, parts).length)
    const depthChange = previous.depth - section.depth
    for (const part of sections) part.depth += depthChange
    parts.splice(findSubtreeEnd(parts, parts.indexOf(previous)), 0, ...sections)

    return [{ sections, line }]
  })
}

export function reportFormerPlaces(restored: ReturnType<typeof restoreFormerPlaces>, { report }: Article): void {
  for (const { sections, line } of restored) {
    const id = sections.find(({ blocks, isHidden }) => blocks.length > 0 && !isHidden)?.id
    if (!id) continue

    const problem = `${id} has moved to another chapter, but keeps its former place here because of this line`
    report.notify(line, `${problem}. To leave it out, add it to hide`, 'section-moved')
  }
}
