import type { Branding } from '../branding.ts'
import type { CslItem } from '../citations/bibliography.ts'
import type { FoundImage } from '../images/image-lookup.ts'
import type { Extends } from './extends.ts'
import type { FrontmatterBlock } from './find-frontmatter.ts'
import type { DeckSettings, DeckTool } from './slidev-headmatter.ts'
import { parse as parseToml, TomlDate, TomlError } from 'smol-toml'
import { isMap, LineCounter, parseDocument } from 'yaml'
import { isFontFile, parseColour, THEME_NAMES } from '../branding.ts'
import { readInlineReferences } from '../citations/inline-references.ts'
import { ArticleError } from '../diagnostics.ts'
import { applyEdits } from '../dialects/shared/collected-content.ts'
import { isObject } from '../is-object.ts'
import { findInlineComments } from '../privacy/find-comments.ts'
import { findRangeMarkers } from '../privacy/range-markers.ts'
import { removeSpans } from '../privacy/source-ranges.ts'
import { parseLanguageTag } from '../prose/language-tag.ts'
import { parseAuthorNames, stripHtml } from './author-names.ts'
import { parseDate } from './dates.ts'
import { explainTomlError, explainYamlError } from './error-hints.ts'
import { listHideNames, readExtends } from './extends.ts'
import { findFrontmatter } from './find-frontmatter.ts'
import { parseFooter, parseTitle } from './inline-markup.ts'
import { normalizeKeys } from './normalize-keys.ts'
import { normalizeKeySpaces } from './normalize-spaces.ts'
import { quoteValues } from './quote-values.ts'
import { readDeckSettings } from './slidev-headmatter.ts'

/** An article's frontmatter. Other keys are ignored. */
export interface ArticleMeta {
  title?: string
  /** The title with its `**bold**` markers, if it has any. */
  markedTitle?: string
  /** The cover's image, as written. */
  image?: string
  /** Set if that image comes from the article's text, where it was resolved already. */
  coverImage?: FoundImage
  /** Defaults to the description. */
  subtitle?: string
  description?: string
  /** ISO date, without time. */
  date?: string
  updated?: string
  authors: string[]
  tags: string[]
  draft: boolean
  /** Jekyll's key. Like `draft`, it keeps the article out of a course, but it doesn't mark the cover. */
  published?: false
  /** BCP 47 tag. */
  language?: string
  /** The site's URL, with a trailing slash. */
  site?: string
  /** BibTeX files, the works in the front matter, the key's line, and whether the cited works are listed. */
  bibliography?: { files: string[]; items: CslItem[]; line: number; isListed: boolean }
  /** The files that links may offer, and the key's line. */
  downloads?: { files: string[]; line: number }
  /** Reveals the items of all lists one click at a time. */
  incremental?: true
  /** The text in the footer of every slide. */
  footer?: string
  /** Shows every paragraph in full instead of selected passages. */
  density?: 'reading' | 'slides'
  /** Theme, logo, colour and font. */
  look?: Branding
  /** The built-in talk that the article adapts. */
  extends?: Extends
  misspeltExtends?: { line: number; message: string }
  /** The values of `hide:`, which has no effect without `extends:`. */
  ignoredHide?: { line: number; names: string[] }
  /** The tool that the frontmatter appears to be written for. */
  tool?: DeckTool
  /** Slidev settings that take effect. */
  headmatter?: DeckSettings['headmatter']
  /** Warnings about unsupported or invalid keys. */
  refused?: { line: number; message: string; isNotice?: boolean }[]
  /** A key was written in another letter case. */
  hasNormalizedKeys?: true
}

/** `bodyLine` is the 1-based line on which `body` starts in the file. */
export interface SplitArticle {
  meta: ArticleMeta
  body: string
  bodyLine: number
  /** The frontmatter's source. */
  raw?: string
  /** All of its keys, as written. */
  data?: Record<string, unknown>
}

/**
 * Splits off the frontmatter. Supports TOML between `+++` (also after white space or without the opening fence), YAML
 * between `---` (also below the title), Pandoc title blocks and unfenced `key: value` lines.
 * @throws {ArticleError} for an unclosed fence, invalid syntax or a value of the wrong type
 */
export function splitFrontMatter(source: string, file: string): SplitArticle {
  const lines = source.split('\n')
  const written = findFrontmatter(lines, file)
  if (!written) return { meta: { authors: [], tags: [], draft: false }, body: source, bodyLine: 1 }
  const fence = { ...written, raw: removeClosedRanges(written.raw) }
  const read = fence.kind === 'TOML' ? { data: readToml(fence, file), quoted: [] } : readYaml(fence, file)
  if (!read) return { meta: { authors: [], tags: [], draft: false }, body: source, bodyLine: 1 }
  const meta = readMeta(read.data, fence, file)
  meta.refused?.unshift(
    ...read.quoted.map(line => ({
      line,
      message: 'front matter: this value is not valid YAML and was read as plain text. Put it in quotes',
    })),
  )
  if (findRangeMarkers(lines.slice(0, fence.bodyLine - 1).join('\n')).ranges.some(({ unclosed }) => unclosed)) {
    meta.refused?.push({
      line: fence.firstLine,
      message:
        'front matter: a hidden range crosses its edge, so some text stays public. Put both markers inside it, or below it',
    })
  }
  fence.unread?.forEach(at => (lines[at] = ''))
  return {
    meta,
    raw: fence.raw,
    data: read.data,
    ...(fence.opens === undefined
      ? { body: lines.slice(fence.bodyLine - 1).join('\n'), bodyLine: fence.bodyLine }
      : {
          body: lines.map((line, i) => (i >= fence.opens! - 1 && i < fence.bodyLine - 1 ? '' : line)).join('\n'),
          bodyLine: 1,
        }),
  }
}

function removeClosedRanges(raw: string): string {
  const closed = findRangeMarkers(raw).ranges.filter(({ unclosed }) => !unclosed)
  return applyEdits(
    raw,
    closed.map(range => ({ ...range, replacement: '' })),
  )
}

function readToml(fence: FrontmatterBlock, file: string): Record<string, unknown> {
  try {
    return parseToml(fence.raw)
  } catch (error) {
    const line = error instanceof TomlError ? error.line : 1
    throw new ArticleError(
      file,
      fence.firstLine + line - 1,
      `invalid TOML front matter: ${explainTomlError(fence.raw.split('\n')[line - 1] ?? '', getErrorSummary(error))}`,
    )
  }
}

/** An unquoted colour, which YAML would read as a comment. */
const RE_COLOUR = /^(colou?r:[ \t]+)(#[\da-f]{3,6})[ \t]*$/gim

/** A template placeholder, which YAML would read as a mapping. */
const RE_TEMPLATE_VALUE = /^([\w-]+:[ \t]+)(\{\{[^{}"\n]*\}\})[ \t]*$/gm

interface ParsedYaml {
  data: Record<string, unknown>
  /** Lines whose values had to be quoted. */
  quoted: number[]
}

function readYaml(rawFence: FrontmatterBlock, file: string): ParsedYaml | undefined {
  const fence = {
    ...rawFence,
    raw: normalizeKeySpaces(rawFence.raw).replace(RE_COLOUR, '$1"$2"').replace(RE_TEMPLATE_VALUE, '$1"$2"'),
  }
  const lineCounter = new LineCounter()
  const options = { prettyErrors: false, logLevel: 'silent' } as const
  const strict = parseDocument(fence.raw, { ...options, lineCounter })
  const lenient = strict.errors.length > 0 ? parseDocument(indentQuoted(fence.raw), options) : strict
  const repaired = lenient.errors.length > 0 ? quoteValues(fence.raw) : undefined
  const quoted = repaired && parseDocument(repaired.raw, { ...options, uniqueKeys: false })
  const document = lenient.errors.length === 0 ? lenient : quoted?.errors.length === 0 ? quoted : strict
  const error = document.errors[0]
  if (error) {
    const { line } = lineCounter.linePos(error.pos[0])
    throw new ArticleError(
      file,
      fence.firstLine + Math.max(line, 1) - 1,
      `invalid YAML front matter: ${explainYamlError(getErrorSummary(error))}`,
    )
  }
  if (document.contents === null) return { data: {}, quoted: [] }
  if (!isMap(document.contents)) return undefined
  try {
    return {
      data: document.toJS({ maxAliasCount: 100 }) as Record<string, unknown>,
      quoted: document === quoted ? repaired!.lines.map(line => fence.firstLine + line) : [],
    }
  } catch (error) {
    throw new ArticleError(file, fence.firstLine, `invalid YAML front matter: ${getErrorSummary(error)}`)
  }
}

/** Indents the continuation lines of quoted strings. Site generators accept them unindented, but YAML doesn't. */
function indentQuoted(raw: string): string {
  let isOpen = false
  return raw
    .split('\n')
    .map(line => {
      const wasOpen = isOpen
      isOpen = wasOpen ? !/(?<!\\)"\s*$/.test(line) : /^[\w-]+:\s*"(?:[^"\\]|\\.)*$/.test(line)
      return wasOpen ? ` ${line}` : line
    })
    .join('\n')
}

function getErrorSummary(error: unknown): string {
  const [line = ''] = (error instanceof Error ? error.message : String(error)).split('\n')
  return line.replace(/^Invalid TOML document: /, '').trim()
}

function readMeta(written: Record<string, unknown>, fence: FrontmatterBlock, file: string): ArticleMeta {
  const { data, renamed } = normalizeKeys(written)
  const getOwn = (from: unknown, key: string): unknown =>
    isObject(from) && Object.hasOwn(from, key) ? from[key] : undefined
  const throwTypeError = (key: string, expected: string): never => {
    throw new ArticleError(file, findKeyLine(fence, key), `front matter: ${key} must be ${expected}`)
  }
  const readText = (key: string): string | undefined => {
    const value = getOwn(data, key)
    if (value === undefined || value === null) return undefined
    if (typeof value === 'number' || typeof value === 'boolean') return String(value)
    // An unexpanded template placeholder.
    if (typeof value === 'string' && /^(?:\{\{[^{}]*\}\}|<%[^%]*%>)$/.test(value)) return undefined
    return typeof value === 'string' ? stripHtml(cleanText(value)) : throwTypeError(key, 'a string')
  }
  const refused: NonNullable<ArticleMeta['refused']> = []
  const readDate = (key: string): string | undefined => {
    const value = getOwn(data, key)
    if (value === undefined || value === null || value === '') return undefined
    const found =
      value instanceof TomlDate || value instanceof Date
        ? Number.isNaN(value.valueOf())
          ? undefined
          : value.toISOString().slice(0, 10)
        : typeof value === 'string'
          ? parseDate(value)
          : undefined
    if (found === undefined) {
      refused.push({
        line: findKeyLine(fence, key),
        message: `front matter: ${key} is left out: the date is ambiguous or invalid, so ` + 'write it as 2026-11-22',
      })
    }
    return found
  }
  const readTextList = (key: string, value: unknown): string[] => {
    if (value === undefined || value === null) return []
    const items = Array.isArray(value) ? value : [value]
    return items.map(item => getAuthorName(item) ?? throwTypeError(key, 'a string or a list of strings'))
  }
  const readBranding = (): Branding => {
    const warnIgnored = (key: string, fix: string) =>
      void refused.push({ line: findKeyLine(fence, key), message: `front matter: ${key} is left out: ${fix}` })
    const readString = (key: string) =>
      typeof getOwn(data, key) === 'string'
        ? cleanText(getOwn(data, key) as string)
        : getOwn(data, key) === undefined
          ? undefined
          : warnIgnored(key, 'use a quoted string')
    const key = getOwn(data, 'color') === undefined ? 'colour' : 'color'
    const [logo, colour, font] = [readString('logo'), readString(key), readString('font')]
    if (colour && !parseColour(colour)) warnIgnored(key, 'write it as "#a4123f"')
    const isFont = font && (isFontFile(font) || /^[\p{L}\d][\p{L}\d -]*$/u.test(font))
    if (font && !isFont) warnIgnored('font', 'use the name of one installed font, such as Georgia, or of a font file')
    const themeName = getOwn(data, 'theme')
    const theme = THEME_NAMES.find(name => typeof themeName === 'string' && name === themeName.trim().toLowerCase())
    if (themeName !== undefined && !theme) {
      refused.push({
        line: findKeyLine(fence, 'theme'),
        message: 'front matter: theme has no effect: use paper, night or journal',
      })
    }
    return {
      ...(theme && { theme }),
      ...(logo && { logo: { address: logo, line: findKeyLine(fence, 'logo') } }),
      ...(colour && parseColour(colour) && { colour: parseColour(colour) }),
      ...(isFont && { font: { name: font, line: findKeyLine(fence, 'font') } }),
    }
  }
  const branding = readBranding()
  const site = readText('site')
  const isSite = /^https?:\/\/[^\s"<>]+$/.test(site ?? '')
  if (site && !isSite)
    refused.push({
      line: findKeyLine(fence, 'site'),
      message: 'front matter: site is left out: use the URL of the site, such as https://example.org/talks/',
    })
  const rawDraft = getOwn(data, 'draft') ?? false
  const draft =
    typeof rawDraft === 'string' && /^(?:true|false|yes|no)$/i.test(rawDraft) ? /^[ty]/i.test(rawDraft) : rawDraft
  if (typeof draft !== 'boolean') throwTypeError('draft', 'true or false')
  const published = getOwn(data, 'published')
  const isUnpublished = published === false || (typeof published === 'string' && /^(?:false|no|off)$/i.test(published))
  const incremental = getOwn(data, 'incremental') ?? false
  if (typeof incremental !== 'boolean') {
    refused.push({
      line: findKeyLine(fence, 'incremental'),
      message: 'front matter: incremental is left out: use true to reveal list items one click at a time',
    })
  }
  const density = getOwn(data, 'density') ?? 'talk'
  if (density !== 'talk' && density !== 'reading' && density !== 'slides') {
    refused.push({
      line: findKeyLine(fence, 'density'),
      message: 'front matter: density is left out: use talk, reading or slides',
    })
  }
  const adaptation = readExtends(data, fence, key => findKeyLine(fence, key))
  const hideNames = adaptation.extends ? [] : listHideNames(data.hide)
  const { tool, headmatter, ignored } = readDeckSettings(data)
  for (const { key, reason } of ignored.filter(({ key }) => key !== 'hide' || !adaptation.extends))
    refused.push({ line: findKeyLine(fence, key), message: `front matter: ${key} has no effect. ${reason}` })
  // Site generators have other kinds of values for these keys, such as `false`.
  const readIfText = (key: string) =>
    ['string', 'number'].includes(typeof getOwn(data, key)) ? readText(key) : undefined
  const [footer, image] = [parseFooter(readIfText('footer')), readIfText('image')]
  const files = [getOwn(data, 'bibliography')]
    .flat()
    .filter(file => typeof file === 'string' && file !== '') as string[]
  const items = readInlineReferences(getOwn(data, 'references'))
  const isListed = getOwn(data, 'suppress-bibliography') !== true
  const downloads = getOwn(data, 'downloads')
  const taxonomies = getOwn(data, 'taxonomies')
  // These keys may be meant for another tool.
  const renamedLines = renamed.map(key => findKeyLine(fence, key))
  for (const problem of refused.filter(({ line }) => renamedLines.includes(line))) problem.isNotice = true
  return {
    ...parseTitle(readText('title')),
    subtitle: parseTitle(readIfText('subtitle')).title || readText('description'),
    description: readText('description'),
    date: readDate('date'),
    updated: readDate('updated'),
    authors: parseAuthorNames(
      readTextList('authors', getOwn(data, 'authors') ?? getOwn(taxonomies, 'authors') ?? getOwn(data, 'author')),
    ),
    tags: readTextList('tags', getOwn(data, 'tags') ?? getOwn(taxonomies, 'tags')),
    draft: draft === true,
    ...(isUnpublished && { published: false }),
    language: parseLanguageTag(readText('language') ?? readText('lang') ?? ''),
    ...(files.length + items.length > 0 && {
      bibliography: { files, items, line: findKeyLine(fence, 'bibliography'), isListed },
    }),
    ...(isPathList(downloads) && { downloads: { files: downloads, line: findKeyLine(fence, 'downloads') } }),
    ...(incremental === true && { incremental }),
    ...((density === 'reading' || density === 'slides') && { density }),
    ...(isSite && { site: site!.replace(/\/*$/, '/') }),
    ...(footer && { footer }),
    ...(image && { image }),
    ...(Object.keys(branding).length > 0 && { look: branding }),
    ...adaptation,
    ...(hideNames.length > 0 && { ignoredHide: { line: findKeyLine(fence, 'hide'), names: hideNames } }),
    ...(tool && { tool }),
    ...(Object.keys(headmatter).length > 0 && { headmatter }),
    ...(renamed.length > 0 && { hasNormalizedKeys: true }),
    refused,
  }
}

/** MyST's `downloads` is a list of objects. */
function isPathList(value: unknown): value is string[] {
  return Array.isArray(value) && value.length > 0 && value.every(item => typeof item === 'string')
}

/** An author is a string or an object with a `name`. */
function getAuthorName(item: unknown): string | undefined {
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

const ENTITIES: Record<string, string> = { amp: '&', quot: '"', apos: "'", lt: '<', gt: '>', nbsp: ' ' }

/** Returns one line of well-formed Unicode, without comments or control characters, and with entities decoded. */
function cleanText(text: string): string {
  const plain = removeSpans(text, findInlineComments(text)).replace(
    /&(?:#(\d{2,6})|([a-z]+));/g,
    (all, code?: string, name = '') =>
      code ? String.fromCodePoint(Math.min(Number(code), 0x10ffff)) : (ENTITIES[name] ?? all),
  )
  // eslint-disable-next-line no-control-regex -- control characters become spaces
  const spacing = /[ \u0000-\u001F\u007F]+/g
  return plain.toWellFormed().replace(spacing, ' ').trim()
}

function findKeyLine(fence: FrontmatterBlock, key: string): number {
  const lines = fence.raw.split('\n')
  const find = (flags: string) => lines.findIndex(line => new RegExp(`^\\s*["']?${key}["']?\\s*[:=]`, flags).test(line))
  const found = find('') < 0 ? find('i') : find('')
  return fence.firstLine + Math.max(found, 0)
}
