import type { ArticleMeta } from '../../model/article-meta.ts'
import type { FrontmatterFields } from './fields.ts'
import { closestMatch } from 'leven'
import { isObject } from '../../model/is-object.ts'
import { hasOutlineName } from '../../model/outline-name.ts'
import { parseLanguageTag } from '../../text/prose/language-tag.ts'
import { hasOnlyNames, looksLikeNames } from '../../text/prose/names.ts'
import { readInlineReferences } from '../citations/inline-references.ts'
import { dialects } from '../dialects/registry.ts'
import { listAffiliations } from './affiliations.ts'
import { parseAuthorNames, removeAddresses } from './author-names.ts'
import { parseDate } from './dates.ts'
import { listHideNames, readExtends } from './extends.ts'
import { createTypeError, createWarning, findKeyLine, readIfText, readNames, readText } from './fields.ts'
import { parseFooter, removeMarkup } from './inline-markup.ts'
import { isNameList, normalizeKeys } from './normalize-keys.ts'
import { readBranding } from './read-branding.ts'
import { readDeckSettings } from './slidev-headmatter.ts'

/** Returns the properties that its keys set, with any warnings in `refused`. */
type FieldReader = (fields: FrontmatterFields) => Partial<ArticleMeta>

/** In the order of their diagnostics. List a new key in normalize-keys.ts too. */
const FIELD_READERS: FieldReader[] = [
  readBranding,
  readSite,
  readDraft,
  readPublished,
  readIncremental,
  readScriptFlag,
  readDensity,
  readDialects,
  readBareHeadings,
  readAdaptation,
  readToolSettings,
  readFooter,
  readImage,
  readBibliography,
  readDownloads,
  readTitles,
  createDateReader('date'),
  createDateReader('updated'),
  readAuthors,
  readPossibleAuthors,
  readAffiliations,
  readTags,
  readLanguage,
]

const RE_SITE_URL = /^https?:\/\/[^\s"<>]+$/
const RE_TRAILING_SLASHES = /\/*$/
const RE_YES = /^(?:true|yes)$/i
const RE_NO = /^(?:false|no)$/i
const RE_UNPUBLISHED = /^(?:false|no|off)$/i

/**
 * Validates parsed front matter.
 * @throws {ArticleError} for a value of the wrong type, unless a warning is enough
 */
export function readMeta(
  written: Record<string, unknown>,
  context: Pick<FrontmatterFields, 'fence' | 'file'>,
): ArticleMeta {
  const { data, renamed } = normalizeKeys(written)
  const parts = FIELD_READERS.map(read => read({ ...context, data, renamed }))

  const meta: ArticleMeta = { authors: [], tags: [], draft: false }
  Object.assign(meta, ...parts)

  return { ...meta, refused: parts.flatMap(part => part.refused ?? []) }
}

function rejectField(fields: FrontmatterFields, key: string, fix: string): Partial<ArticleMeta> {
  return { refused: [createWarning(fields, key, `is left out: ${fix}`)] }
}

function readSite(fields: FrontmatterFields): Partial<ArticleMeta> {
  const site = readText(fields, 'site')
  if (!site) return {}
  if (RE_SITE_URL.test(site)) return { site: site.replace(RE_TRAILING_SLASHES, '/') }

  return rejectField(fields, 'site', 'use the URL of the site, such as https://example.org/talks/')
}

function readDraft(fields: FrontmatterFields): Partial<ArticleMeta> {
  const draft = fields.data.draft ?? false
  if (typeof draft === 'boolean') return { draft }
  if (typeof draft === 'string' && RE_YES.test(draft)) return { draft: true }
  if (typeof draft === 'string' && RE_NO.test(draft)) return { draft: false }

  throw createTypeError(fields, 'draft', 'true or false')
}

function readPublished(fields: FrontmatterFields): Partial<ArticleMeta> {
  const { published } = fields.data
  const isUnpublished = published === false || (typeof published === 'string' && RE_UNPUBLISHED.test(published))
  return isUnpublished ? { published: false } : {}
}

function readIncremental(fields: FrontmatterFields): Partial<ArticleMeta> {
  const incremental = fields.data.incremental ?? false
  if (incremental === false) return {}
  if (incremental === true) return { incremental }

  return rejectField(fields, 'incremental', 'use true to reveal list items one click at a time')
}

/** Site generators use this key for a page's JavaScript, so any other value is ignored. */
function readScriptFlag({ data, file }: FrontmatterFields): Partial<ArticleMeta> {
  return data.script === true && !hasOutlineName(file) ? { hasScripts: true } : {}
}

function readDensity(fields: FrontmatterFields): Partial<ArticleMeta> {
  const density = fields.data.density ?? 'talk'
  if (density === 'talk') return {}
  if (density === 'reading' || density === 'slides') return { density }

  return rejectField(fields, 'density', 'use talk, reading or slides')
}

function readDialects(fields: FrontmatterFields): Partial<ArticleMeta> {
  const { dialect } = fields.data
  if (dialect === undefined || dialect === null) return {}

  const known = ['gfm', ...dialects.map(({ name }) => name)]
  const names = [dialect].flat().flatMap(name => (typeof name === 'string' ? name.toLowerCase().split(/,\s*/) : ''))
  const unknown = names.find(name => !known.includes(name))
  if (unknown === undefined) return { dialects: names }

  const closest = closestMatch(unknown, known, { maxDistance: 2 })
  return rejectField(fields, 'dialect', closest ? `did you mean ${closest}?` : `use ${known.toSorted().join(', ')}`)
}

function readBareHeadings(fields: FrontmatterFields): Partial<ArticleMeta> {
  const { bareHeadings } = fields.data
  if (bareHeadings === undefined || bareHeadings === null) return {}
  if (bareHeadings === 'section' || bareHeadings === 'kicker') return { bareHeadings }

  return rejectField(fields, 'bareHeadings', 'use section or kicker')
}

function readAdaptation(fields: FrontmatterFields): Partial<ArticleMeta> {
  const adaptation = readExtends(fields)
  const names = listHideNames(fields.data.hide)
  if (adaptation.extends || names.length === 0) return adaptation

  return { ...adaptation, ignoredHide: { line: findKeyLine(fields, 'hide'), names } }
}

function readToolSettings(fields: FrontmatterFields): Partial<ArticleMeta> {
  const { tool, headmatter, ignored } = readDeckSettings(fields.data)
  // With `extends:`, `hide:` is Podium's key instead of Slidev's.
  const refused = ignored
    .filter(({ key }) => key !== 'hide' || !readAdaptation(fields).extends)
    .map(({ key, reason, mayLeak }) => ({ ...createWarning(fields, key, `has no effect. ${reason}`), mayLeak }))

  const settings: Partial<ArticleMeta> = { refused }
  if (tool) settings.tool = tool
  if (Object.keys(headmatter).length > 0) settings.headmatter = headmatter
  return settings
}

function readFooter(fields: FrontmatterFields): Partial<ArticleMeta> {
  const footer = parseFooter(readIfText(fields, 'footer'))
  return footer ? { footer } : {}
}

function readImage(fields: FrontmatterFields): Partial<ArticleMeta> {
  const image = readIfText(fields, 'image')
  return image ? { image } : {}
}

function readBibliography(fields: FrontmatterFields): Partial<ArticleMeta> {
  const { data } = fields
  const files = [data.bibliography].flat().filter((file): file is string => typeof file === 'string' && file !== '')
  const items = readInlineReferences(data.references)
  if (files.length === 0 && items.length === 0) return {}

  const isListed = data['suppress-bibliography'] !== true
  return { bibliography: { files, items, line: findKeyLine(fields, 'bibliography'), isListed } }
}

function readDownloads(fields: FrontmatterFields): Partial<ArticleMeta> {
  const files = fields.data.downloads
  return isPathList(files) ? { downloads: { files, line: findKeyLine(fields, 'downloads') } } : {}
}

/** MyST's `downloads` is a list of objects. */
function isPathList(value: unknown): value is string[] {
  return Array.isArray(value) && value.length > 0 && value.every(item => typeof item === 'string')
}

function readTitles(fields: FrontmatterFields): Partial<ArticleMeta> {
  const markedTitle = readText(fields, 'title')
  const title = removeMarkup(markedTitle)

  const description = removeMarkup(readText(fields, 'description'))
  const subtitle = removeMarkup(readIfText(fields, 'subtitle')) || description

  return { title, ...(title !== markedTitle && { markedTitle }), subtitle, description }
}

function createDateReader(key: 'date' | 'updated'): FieldReader {
  return fields => {
    const value = fields.data[key] ?? ''
    const date = toIsoDate(value)
    if (value === '' || date !== undefined) return { [key]: date }

    // Unlike with `createWarning`, the key's letter case doesn't make this a notice.
    const message = `front matter: ${key} is left out: the date is ambiguous or invalid, so write it as 2026-11-22`
    return { [key]: undefined, refused: [{ line: findKeyLine(fields, key), message }] }
  }
}

function toIsoDate(value: unknown): string | undefined {
  if (typeof value === 'string' && value !== '') return parseDate(value)
  return value instanceof Date && !Number.isNaN(value.valueOf()) ? value.toISOString().slice(0, 10) : undefined
}

function readAuthors(fields: FrontmatterFields): Partial<ArticleMeta> {
  return { authors: parseAuthorNames(readNames(fields, 'authors', fields.data.author)) }
}

/** Returns Hugo's `params.author`, unless one of its themes' switches hides that. */
function findHugoAuthor({ data }: FrontmatterFields): unknown {
  const params = isObject(data.params) ? data.params : {}
  const isHidden = [data, params].some(({ hideAuthor, showAuthor }) => hideAuthor === true || showAuthor === false)
  return isHidden ? undefined : (params.authors ?? params.author)
}

/** These keys can also hold a deadline or a private remark, and other tools give them other kinds of values. */
function readPossibleAuthors(fields: FrontmatterFields): Partial<ArticleMeta> {
  const hugoAuthor = findHugoAuthor(fields)
  const value = hugoAuthor || fields.data.by
  if (!isNameList(value) || fields.data.author || readNames(fields, 'authors').length > 0) return {}

  const names = readNames({ ...fields, data: {} }, 'by', value)
    .filter(Boolean)
    .map(removeAddresses)
  if (names.length === 0) return {}

  const key = hugoAuthor ? 'params.author' : 'by'
  const line = findKeyLine(fields, hugoAuthor ? 'authors?' : 'by')
  // Hugo's key is meant for authors, so it needs less proof.
  if (names.every(hugoAuthor ? looksLikeNames : hasOnlyNames)) return { possibleAuthors: { names, key, line } }

  const message = `front matter: ${key} is left out: it may hold more than names. To publish it, write author instead`
  return { refused: [{ line, message, isNotice: true }] }
}

function readAffiliations(fields: FrontmatterFields): Partial<ArticleMeta> {
  const affiliations = listAffiliations(fields)
  return affiliations.length > 0 ? { affiliations } : {}
}

function readTags(fields: FrontmatterFields): Partial<ArticleMeta> {
  return { tags: readNames(fields, 'tags') }
}

function readLanguage(fields: FrontmatterFields): Partial<ArticleMeta> {
  return { language: parseLanguageTag(readText(fields, 'language') ?? readText(fields, 'lang') ?? '') }
}
