import type { FrontmatterFields } from './fields.ts'
import { isObject } from '../../model/is-object.ts'
import { stripHtml } from './author-names.ts'
import { cleanText } from './fields.ts'

type Data = Readonly<Record<string, unknown>>

const AFFILIATION_KEYS = ['affiliation', 'affiliations', 'institute']

/** A Pandoc superscript that ties an author to an affiliation: `^1^`. */
const RE_MARKER = /\^[^\s^]+\^/g
/** What separates the institutes in one Beamer value. */
const RE_AND = /\\and\b/

/**
 * Lists the institutions in Quarto's, Pandoc's and MyST's forms, each once, in the order of the authors. Values of
 * other shapes belong to other tools, and are ignored.
 */
export function listAffiliations({ data }: FrontmatterFields): string[] {
  const shared = listEntries(data)
  const definitions = indexDefinitions(shared)
  const authors = [data.authors ?? data.author].flat().filter(isObject)

  const own = authors.flatMap(listEntries).flatMap(entry => resolveEntry(entry, definitions))
  const names = [...own, ...shared].flatMap(entry => getName(entry).split(RE_AND))

  return [...new Set(names.map(name => stripHtml(cleanText(name.replace(RE_MARKER, '')))).filter(Boolean))]
}

function listEntries(owner: Data): unknown[] {
  return AFFILIATION_KEYS.flatMap(key => owner[key] ?? [])
}

function indexDefinitions(entries: unknown[]): Map<string, unknown> {
  const pairs = entries.filter(isObject).flatMap((entry): [string, unknown][] => {
    const id = entry.id ?? entry.index
    return id === undefined ? Object.entries(entry) : [[String(id), entry]]
  })
  return new Map(pairs)
}

/** An author can refer to definitions: `ref: a` in Quarto, `a; b` in MyST, or `1, 2` in Pandoc's templates. */
function resolveEntry(entry: unknown, definitions: ReadonlyMap<string, unknown>): unknown[] {
  const reference = isObject(entry) ? (entry.ref ?? (getName(entry) ? undefined : entry.id)) : entry
  if (typeof reference !== 'string' && typeof reference !== 'number') return [entry]

  return String(reference)
    .split(/;|(?<=^[\d, ]+),/)
    .map(id => id.trim())
    .map(id => definitions.get(id) ?? (isObject(entry) || /^\d+$/.test(id) ? undefined : id))
}

function getName(entry: unknown): string {
  if (typeof entry === 'string') return entry
  if (!isObject(entry)) return ''

  // Pandoc's scholarly metadata writes a definition as `id: name`.
  const [only, ...others] = Object.keys(entry)
  const isPair = only !== undefined && others.length === 0 && !['id', 'ref', 'url'].includes(only)
  const name = entry.name ?? entry.institution ?? entry.organization ?? entry.department ?? (isPair && entry[only])
  return typeof name === 'string' ? name : ''
}
