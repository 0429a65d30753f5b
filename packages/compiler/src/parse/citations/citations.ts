/**
 * Citations are found in the Markdown, where `\@name` can still be told from `@name`, and become placeholders. They are
 * formatted once hidden content is gone, so that only public text decides what the references list.
 */
import type { Reporter } from '../../model/diagnostics.ts'
import type { ArticleMeta } from '../frontmatter/frontmatter.ts'
import type { TextLookup } from '../includes/parse-include.ts'
import type { Bibliography } from './bibliography.ts'
import { createBibliography } from './bibliography.ts'

export interface Citations {
  /** Reads the files on first use. Undefined if none can be read. */
  getBibliography: () => Bibliography | undefined
  /** What the placeholders refer to. */
  uses: { key: string; part: 'author' | 'year' }[]
  /** The article marks where the references go. */
  hasListPlaceholder: boolean
}

/** Stands for the list of references. */
export const REFERENCES_PLACEHOLDER = '\uFDE2'
export const RE_CITATION_PLACEHOLDER: RegExp = /\uFDE0(\d+)\uFDE1/g

export function createPlaceholder({ uses }: Citations, use: Citations['uses'][number]): string {
  return `\uFDE0${uses.push(use) - 1}\uFDE1`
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
        ? "can't be read. It must be in the article's folder or project, and at most 1 MB"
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
