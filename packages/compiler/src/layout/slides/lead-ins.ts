import type { Nodes } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { LeadInAction } from '../../text/lead-in-markers.ts'
import type { TransformContext } from '../transform-context.ts'
import { closestMatch } from 'leven'
import { getStartLine } from '../../model/nodes.ts'
import { isScript } from '../../model/scripts.ts'
import { rewriteLeadIns } from '../../text/lead-in-markers.ts'
import { getRole } from '../layouts/registry.ts'
import { toRouteAlias } from '../links/route-aliases.ts'
import { listChapters } from '../sections/plan-dividers.ts'
import { getCustomSlideName } from './custom-slides.ts'

function rewriteScript(slide: Slide, decide: (ids: string[], paragraph: Nodes) => LeadInAction): Slide {
  if (!slide.notes.some(isScript)) return slide
  return { ...slide, notes: slide.notes.flatMap(block => (isScript(block) ? rewriteLeadIns(block, decide) : block)) }
}

/** A marker can have an ID as it is in the article, or as it is in a URL. */
function listSpellings(ids: string[]): string[] {
  return ids.flatMap(id => [id, toRouteAlias(id)])
}

function listOwnIds({ id, alias, mergedIds = [] }: Slide): string[] {
  return [id, id.split('/')[0]!, alias, ...mergedIds]
}

/** Reports each marker with an unknown ID, and removes it, so that its words stay. Runs before any slide is dropped. */
export function checkLeadIns(slides: Slide[], { article, structure, report }: TransformContext): Slide[] {
  if (!slides.some(({ notes }) => notes.some(isScript))) return slides

  const shownIds = listSpellings([
    ...slides.flatMap(listOwnIds),
    ...structure.sections.flatMap(({ anchors }) => anchors),
    ...article.directives.flatMap(({ file }) => (file === undefined ? [] : getCustomSlideName(file))),
  ])
  const knownIds = new Set([...shownIds, ...listSpellings([...article.hiddenIds])])

  function checkIds(ids: string[], paragraph: Nodes): LeadInAction {
    const unknownIds = ids.filter(id => !knownIds.has(id))
    for (const id of unknownIds) {
      const closest = closestMatch(id, shownIds, { maxDistance: Math.ceil(id.length / 3) })
      const fix = closest ? `Did you mean "${closest}"?` : "Use the ID in the slide's URL, or delete the marker"
      report.warn(getStartLine(paragraph, article), `[next ${id}]: no slide has this ID. ${fix}`, 'unknown-section')
    }
    return unknownIds.length === ids.length ? 'keep' : undefined
  }

  return slides.map(slide => rewriteScript(slide, checkIds))
}

/** Removes the `[next ID]` markers, and each lead-in whose slide doesn't follow. A divider may come in between. */
export function applyLeadIns(slides: Slide[], { structure }: TransformContext): Slide[] {
  const chapters = listChapters(structure.sections)

  function listNextIds(index: number): string[] {
    const later = slides.slice(index + 1)
    const content = later.findIndex(slide => getRole(slide) !== 'divider')
    const ids = later.slice(0, content < 0 ? undefined : content + 1).flatMap(listOwnIds)

    const headings = chapters.filter(({ sections }) => sections.some(({ id }) => ids.includes(id)))
    return listSpellings([...ids, ...headings.flatMap(({ head }) => head.anchors)])
  }

  return slides.map((slide, index) =>
    rewriteScript(slide, ids => (listNextIds(index).some(id => ids.includes(id)) ? 'keep' : 'drop')),
  )
}
