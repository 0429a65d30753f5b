import type { ArticleMeta } from '../../model/article-meta.ts'
import type { FrontmatterBlock } from './find-frontmatter.ts'
import { parse as parseToml, TomlError } from 'smol-toml'
import { isMap, LineCounter, parseDocument } from 'yaml'
import { ArticleError } from '../../model/diagnostics.ts'
import { applyEdits } from '../../text/apply-edits.ts'
import { normalizeKeySpaces } from '../normalize-source.ts'
import { findRangeMarkers } from '../privacy/range-markers.ts'
import { explainTomlError, explainYamlError } from './error-hints.ts'
import { findFrontmatter } from './find-frontmatter.ts'
import { readMeta } from './read-meta.ts'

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

interface ParsedFrontmatter {
  data: Record<string, unknown>
  /** Lines whose values had to be quoted. */
  quoted: number[]
}

const UNQUOTED_WARNING = 'front matter: this value is not valid YAML and was read as plain text. Put it in quotes'
const CROSSING_RANGE_WARNING =
  'front matter: a hidden range crosses its edge, so some text stays public. Put both markers inside it, or below it'

/**
 * Splits off the frontmatter. Supports TOML between `+++` (also after white space or without the opening fence), YAML
 * between `---` (also below the title), Pandoc title blocks and unfenced `key: value` lines.
 * @throws {ArticleError} for an unclosed fence, invalid syntax or a value of the wrong type
 */
export function splitFrontMatter(source: string, file: string): SplitArticle {
  const lines = source.split('\n')
  const written = findFrontmatter(lines, file)
  const fence = written && { ...written, raw: removeClosedRanges(written.raw) }
  const parsed = fence && (fence.kind === 'TOML' ? readToml(fence, file) : readYaml(fence, file))
  if (!fence || !parsed) return { meta: { authors: [], tags: [], draft: false }, body: source, bodyLine: 1 }

  const meta = readMeta(parsed.data, { fence, file })
  meta.refused?.unshift(...parsed.quoted.map(line => ({ line, message: UNQUOTED_WARNING })))
  if (findRangeMarkers(lines.slice(0, fence.bodyLine - 1).join('\n')).ranges.some(({ unclosed }) => unclosed))
    meta.refused?.push({ line: fence.firstLine, message: CROSSING_RANGE_WARNING, mayLeak: true })

  return { meta, raw: fence.raw, data: parsed.data, ...extractBody(lines, fence) }
}

/** Frontmatter below other content is blanked, so that the body keeps its line numbers. */
function extractBody(lines: string[], fence: FrontmatterBlock): Pick<SplitArticle, 'body' | 'bodyLine'> {
  const { bodyLine, opens, unread = [] } = fence
  const body = [...lines]
  for (const line of unread) body[line] = ''

  if (opens === undefined) return { body: body.slice(bodyLine - 1).join('\n'), bodyLine }
  return { body: body.fill('', opens - 1, bodyLine - 1).join('\n'), bodyLine: 1 }
}

function removeClosedRanges(raw: string): string {
  const closed = findRangeMarkers(raw).ranges.filter(({ unclosed }) => !unclosed)
  return applyEdits(
    raw,
    closed.map(range => ({ ...range, replacement: '' })),
  )
}

function readToml(fence: FrontmatterBlock, file: string): ParsedFrontmatter {
  try {
    return { data: parseToml(fence.raw), quoted: [] }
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

function readYaml(rawFence: FrontmatterBlock, file: string): ParsedFrontmatter | undefined {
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

/** A top-level key and its value. */
const RE_FIELD = /^([\w-]+(?: [\w-]+)*:[ \t]+)(\S.*)$/
/** YAML syntax inside a value: a colon before a space, or a leading indicator character. */
const RE_NEEDS_QUOTES = /:(?:\s|$)|^[@`%*&!]|^\{[{%]|^\[[^\]]*\][ \t]*[^\s#]/

/** Adds the quotes that YAML requires and authors often omit. Also returns the changed lines. */
function quoteValues(raw: string): { raw: string; lines: number[] } {
  const lines: number[] = []
  const quoted = raw.split('\n').map((rawLine, at) => {
    const line = rawLine.replace(/^\t+/, tabs => '  '.repeat(tabs.length))
    const [, key = '', value = ''] = RE_FIELD.exec(line) ?? []
    const text = getIntendedString(value.trim())
    if (text === undefined) return line
    lines.push(at)
    return key + JSON.stringify(text)
  })
  return { raw: quoted.join('\n'), lines }
}

/** Returns the intended string if YAML would misread or reject the value. */
function getIntendedString(value: string): string | undefined {
  const quote = /^["']/.exec(value)?.[0]
  if (quote === undefined) return RE_NEEDS_QUOTES.test(value) ? value : undefined
  const inner = value.slice(1, -1)
  const isWhole = quote === '"' ? /^(?:[^"\\]|\\.)*$/.test(inner) : !/'/.test(inner.replaceAll("''", ''))
  return value.length > 1 && value.endsWith(quote) && !isWhole ? inner : undefined
}

function getErrorSummary(error: unknown): string {
  const [line = ''] = (error instanceof Error ? error.message : String(error)).split('\n')
  return line.replace(/^Invalid TOML document: /, '').trim()
}
