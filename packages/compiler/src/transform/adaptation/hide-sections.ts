/** Applies `hide:` and `show:` to the sections of a base article. */
import type { Article } from '../../model/article.ts'
import type { BaseArticle } from '../../model/compile-options.ts'
import type { NamedPart } from './split-into-parts.ts'
import { listSubtree } from './split-into-parts.ts'

/** Returns the section of an ID, or reports that there is none. `key` starts the message. */
export type SectionFinder = (id: string, line: number, key: string) => NamedPart | undefined

/** Hides the sections that have moved out of a hidden one, except those that `show:` names and their headings. */
function hideFormerSections(ids: string[], shown: NamedPart[], parts: NamedPart[]): NamedPart[] {
  const isShown = (part: NamedPart) =>
    shown.some(other => listSubtree(other, parts).includes(part) || listSubtree(part, parts).includes(other))

  const covered = parts.filter(({ id }) => ids.includes(id)).flatMap(section => listSubtree(section, parts))
  const hidden = covered.filter(part => !part.isHidden && !isShown(part))
  for (const part of hidden) part.isHidden = true

  return hidden.filter(({ blocks, hadChildren }) => blocks.length > 0 || !hadChildren)
}

export function hideSections(
  parts: NamedPart[],
  findSection: SectionFinder,
  { meta, report }: Article,
  { formerSections = {} }: BaseArticle,
): void {
  const { hide = [], show = [] } = meta.extends ?? {}

  const requests = hide.flatMap(({ id, line }) => {
    if (id === 'cover') {
      report.warn(line, "hide: the cover can't be hidden. Set title and description to change it", 'unknown-section')
      return []
    }
    const section = findSection(id, line, 'hide:')
    return section ? [{ id, line, section }] : []
  })
  for (const part of requests.flatMap(({ section }) => listSubtree(section, parts))) part.isHidden = true

  const shown = show.flatMap(({ id, line }) => findSection(id, line, 'show:') ?? [])
  for (const { id, line, section } of requests) {
    const former = [...new Set([id, section.id])].flatMap(key =>
      Object.hasOwn(formerSections, key) ? formerSections[key]! : [],
    )
    const ids = hideFormerSections(former, shown, parts).map(part => part.id)
    if (ids.length === 0) continue

    const problem = `hide: ${id} also hides ${ids.join(' and ')}, which it covered in an earlier release`
    report.notify(
      line,
      `${problem}. To show ${ids.length > 1 ? 'them' : 'it'}, add show: [${ids.join(', ')}]`,
      'subsections-hidden',
    )
  }
}
