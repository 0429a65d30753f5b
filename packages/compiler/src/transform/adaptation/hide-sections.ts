import type { Article } from '../../model/article.ts'
import type { NamedPart } from './split-into-parts.ts'
import { ArticleError } from '../../model/diagnostics.ts'
import { describeUnknownSection, findSection } from './find-section.ts'
import { listSubtree } from './split-into-parts.ts'

/**
 * Applies `hide:` to the sections of a base article.
 * @throws {ArticleError} for an unknown ID, because the section that it means would be published
 */
export function hideSections(parts: NamedPart[], { file, meta, report }: Article, moved: Record<string, string>): void {
  const errors: ArticleError[] = []

  for (const { id, line } of meta.extends?.hide ?? []) {
    if (id === 'cover') {
      report.warn(line, "hide: the cover can't be hidden. Set title and description to change it", 'unknown-section')
      continue
    }

    const section = findSection(id, parts)
    if (section) {
      for (const part of listSubtree(section, parts)) part.isHidden = true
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
