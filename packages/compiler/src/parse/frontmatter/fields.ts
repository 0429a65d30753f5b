import type { FrontmatterWarning } from '../../model/article-meta.ts'
import type { FrontmatterBlock } from './find-frontmatter.ts'
import { ArticleError } from '../../model/diagnostics.ts'
import { isObject } from '../../model/is-object.ts'
import { removeSpans } from '../privacy/remove-spans.ts'
import { findInlineComments } from '../scanner/scan-source.ts'
import { stripHtml } from './author-names.ts'

/** Parsed front matter, with its source for diagnostics. */
export interface FrontmatterFields {
  data: Readonly<Record<string, unknown>>
  /** The keys that were written in another letter case. */
  renamed: string[]
  fence: FrontmatterBlock
  file: string
}

const RE_TEMPLATE_PLACEHOLDER = /^(?:\{\{[^{}]*\}\}|<%[^%]*%>)$/

/** @throws {ArticleError} unless the value is missing, a string, a number or a boolean */
export function readText(fields: FrontmatterFields, key: string): string | undefined {
  const value = fields.data[key]
  if (value === undefined || value === null) return undefined
  if (typeof value === 'number' || typeof value === 'boolean') return String(value)
  if (typeof value !== 'string') throw createTypeError(fields, key, 'a string')

  return RE_TEMPLATE_PLACEHOLDER.test(value) ? undefined : stripHtml(cleanText(value))
}

/** For keys that have other kinds of values in site generators, such as `false`. */
export function readIfText(fields: FrontmatterFields, key: string): string | undefined {
  const value = fields.data[key]
  return typeof value === 'string' || typeof value === 'number' ? readText(fields, key) : undefined
}

/** Reads one name or a list, at the top level or in Zola's `taxonomies`. */
export function readNames(fields: FrontmatterFields, key: string, fallback?: unknown): string[] {
  const { data } = fields
  const taxonomy = isObject(data.taxonomies) ? data.taxonomies[key] : undefined
  const value = data[key] ?? taxonomy ?? fallback ?? []

  return [value].flat().map(item => {
    const name = parseName(item)
    if (name === undefined) throw createTypeError(fields, key, 'a string or a list of strings')
    return name
  })
}

/** An author or a tag is a string or an object with a `name`. */
function parseName(item: unknown): string | undefined {
  if (typeof item === 'string') return cleanText(item)
  if (typeof item === 'number') return String(item)
  const name = isObject(item) && Object.hasOwn(item, 'name') ? item.name : undefined
  // Quarto splits a name into parts.
  const parts = isObject(name)
    ? [name.given, name['non-dropping-particle'], name.family].filter(part => typeof part === 'string').join(' ') ||
      name.literal
    : name
  return typeof parts === 'string' ? cleanText(parts) : undefined
}

const ENTITIES = new Map(Object.entries({ amp: '&', quot: '"', apos: "'", lt: '<', gt: '>', nbsp: ' ' }))

/** Returns one line of well-formed Unicode, without comments or control characters, and with entities decoded. */
export function cleanText(text: string): string {
  const plain = removeSpans(text, findInlineComments(text)).replace(
    /&(?:#(\d{2,6})|([a-z]+));/g,
    (all, code?: string, name = '') =>
      code ? String.fromCodePoint(Math.min(Number(code), 0x10ffff)) : (ENTITIES.get(name) ?? all),
  )
  // oxlint-disable-next-line no-control-regex -- control characters become spaces
  const spacing = /[ \u0000-\u001F\u007F]+/g
  return plain.toWellFormed().replace(spacing, ' ').trim()
}

export function findKeyLine({ fence }: FrontmatterFields, key: string): number {
  const lines = fence.raw.split('\n')
  const find = (flags: string) => lines.findIndex(line => new RegExp(`^\\s*["']?${key}["']?\\s*[:=]`, flags).test(line))
  const found = find('') < 0 ? find('i') : find('')
  return fence.firstLine + Math.max(found, 0)
}

/** A key in another letter case may be meant for another tool, so it gets only a notice. */
export function createWarning(fields: FrontmatterFields, key: string, problem: string): FrontmatterWarning {
  const line = findKeyLine(fields, key)
  const message = `front matter: ${key} ${problem}`
  const isRenamed = fields.renamed.some(name => findKeyLine(fields, name) === line)

  return isRenamed ? { line, message, isNotice: true } : { line, message }
}

export function createTypeError(fields: FrontmatterFields, key: string, expected: string): ArticleError {
  return new ArticleError(fields.file, findKeyLine(fields, key), `front matter: ${key} must be ${expected}`)
}
