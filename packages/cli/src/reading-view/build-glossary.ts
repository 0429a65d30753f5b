import type { AliasGroup } from '#client/site'
import type { ReadingView } from '#compiler'
import { resolveProjectPath } from '#base/paths'
import { readUtf8File } from '#base/text'
import { parseYamlMapping } from '#base/yaml'
import content from '#extension/content'

export type GlossaryEntry = readonly [term: string, meaning: string, aliasGroup?: AliasGroup]

/** The aliases are shared by all languages. Any other key is a language, with its definitions by term. */
type GlossaryFile = { aliases?: Record<string, unknown> } & Record<string, Record<string, string>>

/** Unicode classes are slow to compile, so they aren't part of each term's pattern. */
const RE_WORD_START = /(?<![\p{L}\p{N}/-])/uy
const RE_WORD_END = /s?(?![\p{L}\p{N}-])/iuy

function isWholeWord(text: string, start: number, end: number): boolean {
  RE_WORD_START.lastIndex = start
  RE_WORD_END.lastIndex = end
  return RE_WORD_START.test(text) && RE_WORD_END.test(text)
}

/** The article's most frequent spelling of a term, or undefined if it never uses it. */
function findCommonSpelling(term: string, text: string): string | undefined {
  const counts = new Map<string, number>()
  for (const { 0: found, index } of text.matchAll(new RegExp(term, 'giu'))) {
    if (isWholeWord(text, index, index + found.length)) counts.set(found, (counts.get(found) ?? 0) + 1)
  }
  return [...counts].sort((a, b) => b[1] - a[1])[0]?.[0]
}

/** A line of aliases belongs to each term that it has, on either side, so it can list the term's translations. */
function findAliasGroup(names: string[], lines: GlossaryFile['aliases']): AliasGroup | undefined {
  const aliases = Object.entries(lines ?? {})
    .map(([term, others]) => [term, others ?? []].flat().map(word => String(word).toLowerCase()))
    .filter(words => words.some(word => names.includes(word)))
    .flatMap(words => words.filter(word => !names.includes(word)))

  return aliases.length > 0 ? { names, aliases } : undefined
}

/** The glossary terms that an article uses, in its own spelling, sorted alphabetically. */
export async function buildGlossary({ passages }: ReadingView, language: string): Promise<GlossaryEntry[]> {
  if (!content.glossary) return []

  const path = resolveProjectPath(content.glossary)
  const glossaries = parseYamlMapping<GlossaryFile>(path, readUtf8File(path))
  const terms = glossaries[language] ?? glossaries.en ?? {}
  const text = passages
    .map(({ leadHtml, bodyHtml }) => `${leadHtml} ${bodyHtml}`)
    .join(' ')
    .replace(/<pre[\s\S]*?<\/pre>|<[^>]+>/g, ' ')

  // Synonyms appear once, under the glossary's first one that occurs in the article.
  const headings = new Map<string, string>()
  for (const [term, meaning] of Object.entries(terms)) {
    const spelled = headings.get(meaning) ?? findCommonSpelling(term, text)
    if (spelled) headings.set(meaning, spelled)
  }

  const listNames = (meaning: string) => Object.keys(terms).filter(term => terms[term] === meaning)
  return [...headings]
    .map(([meaning, term]): GlossaryEntry => [term, meaning, findAliasGroup(listNames(meaning), glossaries.aliases)])
    .sort(([a], [b]) => a.localeCompare(b, language))
}
