/**
 * Citations are found in the Markdown, where `\@name` can still be told from `@name`, and become placeholders. They are
 * formatted once hidden content is gone, so that only public text decides what the references list.
 */
import type { ArticleMeta } from '../../model/article-meta.ts'
import type { Bibliography, Citations } from '../../model/citations.ts'
import type { TextLookup } from '../../model/compile-options.ts'
import type { Reporter } from '../../model/diagnostics.ts'
import { CITATION_END, CITATION_START } from '../../model/sentinel-characters.ts'
import { createBibliography } from './bibliography.ts'

export const RE_CITATION_PLACEHOLDER: RegExp = new RegExp(`${CITATION_START}(\\d+)${CITATION_END}`, 'g')

export function createPlaceholder({ uses }: Citations, use: Citations['uses'][number]): string {
  return `${CITATION_START}${uses.push(use) - 1}${CITATION_END}`
}

/** Returns undefined for an article without a bibliography. */
export function createCitations(
  { bibliography }: ArticleMeta,
  findText: TextLookup,
  report: Reporter,
): Citations | undefined {
  if (!bibliography) return undefined
  const readFiles = () => {
    const files = bibliography.files.flatMap(name => {
      const isBibtex = /\.bib(?:tex|latex)?$/i.test(name)
      const text = isBibtex ? findText(name) : undefined
      if (text !== undefined) return [{ name, text }]
      const problem = isBibtex
        ? "can't be read. It must be UTF-8, in the article's folder or project, and at most 1 MB"
        : 'is not a .bib file. Export it as BibTeX'
      report.warn(bibliography.line, `bibliography ${name} ${problem}`, 'bibliography-not-loaded')
      return []
    })
    const { items } = bibliography
    if (files.length + items.length === 0) return undefined
    const { keys, find } = createBibliography(files)
    const inline = new Map(items.map(item => [item.id, item]))
    return { keys: [...inline.keys(), ...keys], find: (key: string) => inline.get(key) ?? find(key) }
  }
  let cached: { value?: Bibliography } | undefined
  return { getBibliography: () => (cached ??= { value: readFiles() }).value, uses: [], hasListPlaceholder: false }
}
