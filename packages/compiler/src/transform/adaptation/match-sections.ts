/** Decides which of the user's sections change a stock section, and gives the others IDs of their own. */
import type { Heading } from 'mdast'
import type { NamedPart, Part } from './split-into-parts.ts'
import { closestMatch } from 'leven'
import { parseHeading } from '../../model/headings.ts'
import { getIllustrationKey } from '../../model/illustration-types.ts'
import { createText, getStartLine } from '../../model/nodes.ts'
import { findSection } from './find-section.ts'
import { getSlideId, isClosing, splitAtBreak } from './split-into-parts.ts'

/** A heading that only has a slide's name, or that repeats another above a scene, doesn't mean that slide. */
function getExplicitId(heading: Heading): string | undefined {
  return heading.data?.isRepeated ? undefined : parseHeading(heading).id
}

/** The stock text, captions and script don't fit another picture, or a closing slide. */
export function replacesWhole(section: Part): boolean {
  const [{ directives }] = splitAtBreak(section)
  return isClosing(section) || directives.some(({ config }) => getIllustrationKey(config) !== undefined)
}

/** Links each section that has the ID of a visible stock section with it. */
export function matchSections(sections: NamedPart[], stock: NamedPart[]): void {
  const hasOwnClosing = sections.some(isClosing)

  for (const section of sections) {
    const id = getExplicitId(section.heading!)
    const match = id === undefined ? undefined : findSection(id, stock)
    if (!match || match.changes) continue

    // A hidden closing slide leaves an empty one.
    const isPresent = !match.isHidden || (id === 'end' && !hasOwnClosing)
    const isBoundary = match.id === 'cover' || isClosing(match)
    if (!isPresent || (isBoundary && replacesWhole(section))) continue

    match.changes = section
    section.stock = match
    section.id = match.id
  }
}

/** A typo in a stock ID adds a slide instead of changing one. It is only a notice, because the ID may be meant. */
export function reportSimilarIds(sections: NamedPart[], stock: NamedPart[]): void {
  const unchangedIds = stock.filter(({ isHidden, changes }) => !isHidden && !changes).map(({ id }) => id)

  for (const { article, heading } of sections.filter(section => !section.stock)) {
    const id = getExplicitId(heading!)
    if (id === undefined || findSection(id, stock)) continue

    const similar = closestMatch(id.toLowerCase(), unchangedIds, {
      maxDistance: Math.min(2, Math.floor(id.length / 3)),
    })
    if (!similar || id.startsWith(`${similar}-`)) continue

    const message = `the talk has no slide "${id}", so this section is added. To change "${similar}", use that ID`
    article.report.notify(getStartLine(heading!, article), message, 'unknown-section')
  }
}

/**
 * Gives a new ID to each added section whose ID is in use, so that it doesn't take over that slide's options. Returns
 * the new IDs of those that the user's links may mean.
 */
export function renameDuplicates(sections: NamedPart[], stock: NamedPart[]): Map<string, string> {
  const taken = new Set(['end', ...stock.flatMap(({ id, isHidden }) => (isHidden ? [] : id))])
  const changed = new Set(stock.flatMap(part => (part.changes ? [part.id, getSlideId(part)] : [])))
  const used = new Set([...taken, ...sections.map(({ id }) => id)])
  const renamed = new Map<string, string>()

  for (const section of sections.filter(({ stock }) => !stock)) {
    const { article, heading } = section
    const { title, id = section.id } = parseHeading(heading!)
    if (!taken.has(id)) continue

    let number = 1
    while (used.has(`${id}-${number}`)) number++
    section.id = `${id}-${number}`
    section.heading = { ...heading!, children: [...title, createText(` {#${section.id}}`)] }
    used.add(section.id)

    if (!changed.has(id)) {
      renamed.set(id, section.id)
    } else if (getExplicitId(heading!) === id) {
      const message = `another section already changes ${id}, so this one is added as ${section.id}. Merge the two, or rename it`
      article.report.warn(getStartLine(heading!, article), message, 'duplicate-id')
    }
  }
  return renamed
}
