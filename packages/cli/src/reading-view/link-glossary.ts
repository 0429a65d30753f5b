import type { AliasGroup } from '#client/site'
import type { PagePassage } from './passages.ts'
import { countWords } from '#compiler'
import { escapeHtml } from '../site/meta-tags.ts'
import { extractHtmlText, replaceHtmlText } from './html-text.ts'

const RE_GLOSSARY_TITLE =
  /^(?:(?:appendix|annexe) \w+\W+|[\d.]+ )?(?:glossary(?: of terms)?|key terms|terminology|vocabulary|glossaire|lexique|vocabulaire|glossar|glos+[aá]rio|用語集|术语表)$/iu

/** The ways to write a definition. Each captures the opening tag's name, and the term. */
const RE_ENTRY = new RegExp(
  [
    /<(p|li)>(?=<strong>(.+?)<\/strong>)/,
    /<(tr)>(?=\s*<td[^>]*>(.+?)<\/td>)/,
    /<(li)>(?=\s*<p>((?:[^<:–—]|<\/?code>)+)<\/p>\s*<p>)/,
    /<(p|li)>(?=((?:[^<:.\n]|<\/?code>)+?)(?:\s?:\s|\s[-–—]\s|\n(?!<)))/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'g',
)
const MAX_TERM_WORDS = 5

const UNLINKED_ELEMENTS = ['a', 'code', 'pre', 'kbd', 'th', 'svg', 'math', 'ruby', 'h1', 'h2', 'h3', 'h4', 'h5', 'h6']
/** Chinese and Japanese have no spaces between words. */
const WORD_CHARACTER = String.raw`(?![\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}])[\p{L}\p{N}\p{M}_-]`

/** A term as the text spells it, and the ID of its definition. */
type Term = [spelling: string, id: string]

const toKey = (text: string) => text.toLowerCase().replace(/\s+/g, ' ')

export const getTermId = (term: string): string => `glossary:${toKey(term).replaceAll(' ', '-')}`

/** Reads "Time to live (TTL, expiry):". A long text is not a term. */
function parseTerm(text: string): AliasGroup {
  const [, name = '', aliases] = /^(.*?)(?: \(([^()]+)\))?$/s.exec(text.replace(/(?<![\s:.])[\s:.]+$/, '')) ?? []
  return countWords(name) > MAX_TERM_WORDS
    ? { names: [], aliases: [] }
    : { names: [name], aliases: aliases?.split(/,\s*/) ?? [] }
}

/** Of the aliases, only acronyms are linked, because the parentheses may hold a remark instead. */
function listSpellings({ names, aliases }: AliasGroup): string[] {
  return [...names, ...aliases.filter(alias => /^\p{Lu}{2,}$/u.test(alias))]
}

/** Returns the indexes of the article's own glossary and its subsections. */
export function findGlossary(passages: readonly PagePassage[]): number[] {
  const first = passages.findIndex(({ id, title }) => id === 'glossary' || RE_GLOSSARY_TITLE.test(title))
  if (first < 0) return []
  const end = passages.findIndex(({ level }, index) => index > first && level <= passages[first]!.level)
  return [...passages.keys()].slice(first, end < 0 ? undefined : end)
}

/** Gives each definition an ID. A subsection without a list of definitions defines its heading. */
function readDefinitions(passage: PagePassage, isSubsection: boolean, ids: Set<string>) {
  // The first term of a glossary in paragraphs looks like a lead.
  const lead = passage.leadHtml.replace(/^<p>|<\/p>$/g, '')
  const html = lead
    ? `<p><strong>${lead}</strong>${passage.bodyHtml.startsWith('<p>') ? ` ${passage.bodyHtml.slice(3)}` : `</p>${passage.bodyHtml}`}`
    : passage.bodyHtml
  const terms: Term[] = []
  const groups: AliasGroup[] = []
  const bodyHtml = html.replace(RE_ENTRY, (tag, ...captures: (string | undefined)[]) => {
    const [name, term = ''] = captures.slice(0, 8).filter(Boolean)
    const group = parseTerm(extractHtmlText(term))
    const spellings = listSpellings(group)
    const id = getTermId(spellings[0] ?? '')
    if (!spellings[0] || ids.has(id)) return tag
    ids.add(id)
    groups.push(group)
    terms.push(...spellings.map((spelling): Term => [spelling, id]))
    return `<${name} id="${escapeHtml(id)}">`
  })

  if (isSubsection && groups.length < 2 && passage.title.length > 1) {
    const group = parseTerm(passage.title)
    return { passage, terms: listSpellings(group).map((spelling): Term => [spelling, passage.id]), groups: [group] }
  }
  return { passage: terms.length > 0 ? { ...passage, leadHtml: '', bodyHtml } : passage, terms, groups }
}

/** Returns the aliases in the article's own glossary, by the ID of the passage that defines them. */
export function mapOwnAliases(passages: readonly PagePassage[]): Map<string, AliasGroup[]> {
  const ids = new Set<string>()

  return new Map(
    findGlossary(passages).map((index, nth) => {
      const { passage, groups } = readDefinitions(passages[index]!, nth > 0, ids)
      return [passage.id, groups.filter(({ aliases }) => aliases.length > 0)]
    }),
  )
}

/**
 * Returns a function that links the first use of each term that isn't `linked` yet. A term matches in the plural and at the
 * start of a sentence. Otherwise the case matters, because a Job is not a job.
 */
function createLinker(terms: readonly Term[]): (html: string, linked: Set<string>) => string {
  const ids = new Map(
    terms.flatMap(([spelling, id]) => {
      // The article's text is escaped by hast-util-to-html.
      const escaped = spelling.replaceAll('&', '&#x26;').replaceAll('<', '&#x3C;').replace(/\s+/g, ' ')
      return [escaped, escaped.charAt(0).toUpperCase() + escaped.slice(1)].map(form => [form, id] as const)
    }),
  )
  const forms = [...ids.keys()]
    .filter(form => form.length > 1)
    .sort((a, b) => b.length - a.length)
    .map(form => form.split(' ').map(RegExp.escape).join('\\s+'))
  if (forms.length === 0) return html => html
  const pattern = new RegExp(`(?<!${WORD_CHARACTER}|[/#.])(${forms.join('|')})s?(?!${WORD_CHARACTER})`, 'gu')
  return (html, linked) =>
    replaceHtmlText(html, UNLINKED_ELEMENTS, text =>
      text.replace(pattern, (match, form: string) => {
        const id = ids.get(form.replace(/\s+/g, ' '))
        if (id === undefined || linked.has(id)) return match
        linked.add(id)
        return `<a class="term" href="#${escapeHtml(id)}">${match}</a>`
      }),
    )
}

/** A glossary capitalizes its entries, whatever their spelling in a sentence. */
const addLowerCase = ([spelling, id]: Term): Term[] =>
  /^\p{Lu}\p{Ll}/u.test(spelling)
    ? [
        [spelling, id],
        [spelling.toLowerCase(), id],
        [spelling.charAt(0).toLowerCase() + spelling.slice(1), id],
      ]
    : [[spelling, id]]

/**
 * Links terms to the article's glossary, or to the built-in one.
 * @param passages the page's passages
 * @param builtInTerms as the article spells them. Their definitions have the IDs of `getTermId`.
 * @returns the passages, and the IDs of the terms that the article defines itself
 */
export function linkGlossaryTerms(
  passages: readonly PagePassage[],
  builtInTerms: readonly string[],
): { passages: PagePassage[]; ownIds: Set<string> } {
  const ownIds = new Set<string>()
  const glossary = new Map(
    findGlossary(passages).map((index, nth) => [index, readDefinitions(passages[index]!, nth > 0, ownIds)]),
  )
  const link = createLinker([
    ...builtInTerms.map((term): Term => [term, getTermId(term)]),
    ...[...glossary.values()].flatMap(({ terms }) => terms.flatMap(addLowerCase)),
  ])
  const linked = new Set<string>()
  return {
    ownIds,
    passages: passages.map((passage, index) => {
      // Each link is a tab stop, so a term gets one per chapter.
      if (passage.kind === 'chapter') linked.clear()
      return (
        glossary.get(index)?.passage ?? {
          ...passage,
          leadHtml: link(passage.leadHtml, linked),
          bodyHtml: link(passage.bodyHtml, linked),
        }
      )
    }),
  }
}
