import type { Article } from '../../model/article.ts'
import type { NamedPart } from './split-into-parts.ts'
import { ArticleError } from '../../model/diagnostics.ts'
import { parseHeading } from '../../model/headings.ts'
import { describeUnknownSection, findSection } from './find-section.ts'
import { listSubtree } from './split-into-parts.ts'

function hideSubtree(section: NamedPart, parts: NamedPart[]): void {
  for (const part of listSubtree(section, parts)) part.isHidden = true
}

/** Applies a `slide: hide` below a stock ID, unless that only hides a draft of a visible section. */
function applyHideDirectives(parts: NamedPart[], sections: NamedPart[], { hiddenExplicitIds = [] }: Article): void {
  const visibleIds = new Set(['cover', ...sections.map(({ heading }) => parseHeading(heading!).id)])

  for (const id of hiddenExplicitIds.filter(id => !visibleIds.has(id))) {
    const section = findSection(id, parts)
    if (section) hideSubtree(section, parts)
  }
}

/**
 * Hides the sections of a base article that the user's file names.
 * @throws {ArticleError} for an unknown ID, because the section that it means would be published
 */
export function hideSections(
  parts: NamedPart[],
  sections: NamedPart[],
  own: Article,
  moved: Record<string, string>,
): void {
  const { file, meta, report } = own
  const errors: ArticleError[] = []
  applyHideDirectives(parts, sections, own)

  for (const { id, line } of meta.extends?.hide ?? []) {
    if (id === 'cover') {
      report.warn(line, "hide: the cover can't be hidden. Set title and description to change it", 'unknown-section')
      continue
    }

    const section = findSection(id, parts)
    if (section) {
      hideSubtree(section, parts)
      continue
    }

    const redirected = Object.hasOwn(moved, id) ? moved[id]!.split('?')[0] : undefined
    errors.push(
      new ArticleError(file, line, `hide: ${describeUnknownSection(id, parts, redirected)}`, 'unknown-section'),
    )
  }

  const [first, ...others] = errors
  if (!first) return

  first.others.push(...others)
  throw first
}

function isEmpty({ blocks, directives, changes }: NamedPart): boolean {
  const hasContent = blocks.length > 0 || directives.some(({ after }) => after === undefined)
  return !hasContent && (!changes || isEmpty(changes))
}

/** Hides the headings that only grouped sections which are now hidden or elsewhere. */
export function hideEmptyGroups(parts: NamedPart[]): void {
  let nextDepth = 0

  for (const part of parts.toReversed()) {
    part.isHidden ||= part.hadChildren && isEmpty(part) && nextDepth <= part.depth
    if (!part.isHidden) nextDepth = part.depth
  }
}
