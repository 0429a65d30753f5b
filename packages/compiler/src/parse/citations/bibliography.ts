/** Reads BibTeX and BibLaTeX files with Citation.js. Only cited entries are parsed, so a broken one affects no other. */
import type { InputOptions, plugins } from '@citation-js/core'
import type { Bibliography, CslItem } from '../../model/citations.ts'

let parser: typeof plugins | undefined

/** The parser is large, so it is loaded only for an article with a bibliography. A browser must do so before compiling. */
export async function loadBibtexParser(source: string): Promise<void> {
  if (parser || !/bibliography/i.test(source)) return
  const [core] = await Promise.all([import('@citation-js/core'), import('@citation-js/plugin-bibtex')])
  parser = core.plugins
}

/** Node can load it in the middle of a compilation. */
function requireParser(): typeof plugins {
  const require = globalThis.process.getBuiltinModule('node:module').createRequire(import.meta.url)
  require('@citation-js/plugin-bibtex')
  return require('@citation-js/core').plugins
}

/** The library's type requires every option, although each has a default. */
const ENTRY_OPTIONS = { forceType: '@biblatex/entries+list', generateGraph: false } as InputOptions

const RE_ENTRY_START = /^(?=[ \t]*@\w+\s*[{(])/m
const RE_ENTRY_HEAD = /^\s*@(\w+)\s*[{(]\s*([^\s,={}]*)/
const RE_CROSSREF = /\bcrossref\s*=\s*["{]([^"{}]+)/i

/** Removes `%` comments, and the text between entries, where an `@` would start another one. */
function trimEntry(text: string): string {
  const entry = text.replaceAll(/^[ \t]*%.*$/gm, '')
  return entry.slice(0, entry.lastIndexOf(/^\s*@\w+\s*\(/.test(entry) ? ')' : '}') + 1)
}

/** The fields from which Citation.js fills a `CslItem`. */
const RE_SHOWN_FIELD = new RegExp(
  '^(?:(?:book|main|journal|issue)?(?:sub)?title(?:addon)?|author|editor|date|year|month|journal|publisher|' +
    'organization|institution|school|howpublished|volume|number|issue|pages|eid|doi|url|language|langid|crossref|' +
    'type|entrysubtype)$',
)
const RE_DOLLAR = /(?<!\\)\$/g

/** Reference managers escape a URL for LaTeX, although it is a verbatim field. */
function unescapeUrl(value: string): string {
  return value
    .replace(/^\s*\\url\b/, '')
    .replaceAll(/\\textunderscore\b ?/g, '_')
    .replaceAll(/\\textasciitilde\b ?/g, '~')
    .replaceAll(/\\(?=[_%&#$~])|[{}]/g, '')
    .trim()
}

/** Leaves out the fields that no reference shows: an abstract is often not valid LaTeX, which BibTeX never notices. */
function prepareFields(fields: Record<string, string | number>): Record<string, string> {
  const shown = Object.entries(fields).filter(([name]) => RE_SHOWN_FIELD.test(name))
  return Object.fromEntries(
    shown.map(([name, field]) => {
      const value = String(field)
      if (name === 'url' || name === 'doi') return [name, unescapeUrl(value)]
      // A single dollar sign is a price, not a formula.
      return [name, value.match(RE_DOLLAR)?.length === 1 ? value.replace(RE_DOLLAR, '\\$$') : value]
    }),
  )
}

/** @param files each file's name and text. The first definition of a key wins */
export function createBibliography(files: { name: string; text: string }[]): Bibliography {
  const entries = new Map<string, { name: string; text: string }>()
  let strings = ''
  for (const { name, text: fileText } of files) {
    for (const text of fileText.normalize('NFC').split(RE_ENTRY_START)) {
      const [, type = 'comment', key = ''] = RE_ENTRY_HEAD.exec(text) ?? []
      if (/^string$/i.test(type)) strings += `${trimEntry(text)}\n`
      else if (!/^(?:comment|preamble)$/i.test(type) && !entries.has(key)) entries.set(key, { name, text })
    }
  }
  const parse = (key: string): ReturnType<Bibliography['find']> => {
    const entry = entries.get(key)
    if (!entry) return undefined
    parser ??= requireParser()
    const parent = entries.get(RE_CROSSREF.exec(entry.text)?.[1] ?? '')?.text ?? ''
    try {
      const text = [strings, trimEntry(entry.text), trimEntry(parent)].join('\n')
      // With a fixed type, Citation.js never takes the text for a URL to fetch.
      const raw = parser.input.data(text, '@biblatex/text').map(entry => ({
        ...entry,
        properties: prepareFields(entry.properties),
      }))
      const [item] = parser.input.chain(raw, ENTRY_OPTIONS)
      // BibLaTeX reads "Taylor and Francis" as a list of two.
      const publisher = [item?.publisher ?? []].flat().join(' and ')
      return { ...item, id: key, publisher } as CslItem
    } catch {
      // Its errors have no common type, and quote the file.
      return { problem: `its entry in ${entry.name} is not valid BibTeX. Check its commas and braces` }
    }
  }
  const parsed = new Map<string, ReturnType<Bibliography['find']>>()
  return {
    keys: [...entries.keys()],
    find: key => parsed.get(key) ?? parsed.set(key, parse(key)).get(key),
  }
}
