import { ArticleError } from '../../model/diagnostics.ts'
import { COMMENT_PATTERN } from '../../model/html-comments.ts'
import { parseEmailHeader } from './email-header.ts'

/** The location and raw text of the frontmatter. Lines are 1-based. */
export interface FrontmatterBlock {
  kind: 'TOML' | 'YAML'
  raw: string
  firstLine: number
  bodyLine: number
  /** The line of the opening fence, if content precedes it. */
  opens?: number
  /** Further lines to drop, 0-based: an email signature. */
  unread?: number[]
}

const RE_TOML_LINE = /^\s*(?:[\w-]+(?:\.[\w-]+)*\s*=|\[|#|$)/
const RE_YAML_FIRST = /^(?:["']?[\p{L}_][\p{L}\p{N}_-]*(?: [\p{L}\p{N}_-]+)*["']?[ \t]*:(?:\s|$)|#|\{)/u
const RE_BARE_TOML =
  /^(?:title|description|date|updated|draft|slug|weight|template|path|aliases|authors|in_search_index)\s*=\s*\S/
/** Deckset settings, which appear unfenced at the top of a file. */
const RE_DECKSET_KEY =
  /^(?:footer|header|slidenumbers|slidecount|slide-(?:transition|dividers)|build-lists|autoscale|theme|presenter-notes|code-language|background-(?:color|image)|(?:header|text|link|quote|table|list|footer)-[\w-]+)\s*:\s*\S/i
const RE_PLAIN_KEY = /^(?:title|author|authors|date|slug|category|tags|summary|lang|language)\s*:\s*\S/i
/** Keys that describe an article rather than a single slide. */
const RE_ARTICLE_KEY =
  /^(?:lang|language|date|updated|author|authors|description|tags|categories|draft|slug|weight|permalink)\s*[:=]/

/** @throws {ArticleError} if the frontmatter is never closed */
export function findFrontmatter(lines: string[], file: string): FrontmatterBlock | undefined {
  const first = lines.findIndex(line => line.trim() !== '')
  if (first < 0) return undefined

  const opening = lines[first]!.trim()
  if (opening === '+++') return findFencedToml(lines, first, file)
  if (/^---\s*$/.test(lines[first]!)) return findFencedYaml(lines, first, file)
  if (RE_BARE_TOML.test(opening)) return findUnfencedToml(lines, first)

  return (
    findJson(lines, first) ??
    findTitleBlock(lines, first) ??
    parseEmailHeader(lines, first) ??
    findUnfencedKeys(lines, first) ??
    findBelowComments(lines) ??
    findBelowTitle(lines, first)
  )
}

/** Returns the first line below `open` that is one of the fences, or -1. */
function findClosingFence(lines: string[], open: number, ...fences: string[]): number {
  return lines.findIndex((line, index) => index > open && fences.includes(line.trimEnd()))
}

/** `open` and `close` are the 0-based lines of the fences. */
function createFencedBlock(fence: string, lines: string[], open: number, close: number): FrontmatterBlock {
  const kind = fence.startsWith('+') ? 'TOML' : 'YAML'
  return { kind, raw: lines.slice(open + 1, close).join('\n'), firstLine: open + 2, bodyLine: close + 2 }
}

function createUnclosedError(file: string, open: number, fence: string): ArticleError {
  const message = `the front matter opened by ${fence} is never closed: add a line ${fence} after it`
  return new ArticleError(file, open + 1, message)
}

function findFencedToml(lines: string[], first: number, file: string): FrontmatterBlock | undefined {
  const close = findClosingFence(lines, first, '+++')
  if (close > 0) return createFencedBlock('+++', lines, first, close)

  const next = lines[first + 1] ?? ''
  if (next.trim() === '' || !RE_TOML_LINE.test(next)) return undefined
  throw createUnclosedError(file, first, '+++')
}

function findFencedYaml(lines: string[], first: number, file: string): FrontmatterBlock | undefined {
  const close = findClosingFence(lines, first, '---', '...')
  const firstKey = lines.slice(first + 1).find(line => line.trim() !== '') ?? ''
  const isEmpty = close === first + 1 && lines.slice(close + 1).some(line => line.trim() !== '')
  if (!RE_YAML_FIRST.test(firstKey) && !isEmpty) return undefined

  if (close < 0) throw createUnclosedError(file, first, '---')
  return createFencedBlock('---', lines, first, close)
}

/** JSON is YAML too. */
function findJson(lines: string[], first: number): FrontmatterBlock | undefined {
  if (lines[first]!.trim() !== '{' || !/^\s*"[\w-]+"\s*:/.test(lines[first + 1] ?? '')) return undefined

  const close = findClosingFence(lines, first, '}')
  if (close < 0) return undefined
  return { kind: 'YAML', raw: lines.slice(first, close + 1).join('\n'), firstLine: first + 1, bodyLine: close + 2 }
}

/** Pandoc's title block: up to three paragraphs, each after a %, for the title, the authors and the date. */
function findTitleBlock(lines: string[], first: number): FrontmatterBlock | undefined {
  const values: string[] = []
  const raw: string[] = []
  let end = first
  for (; end < lines.length && /^(?:%(?:[^%{]|$)|[ \t]+\S)/.test(lines[end]!); end++) {
    const [, opens, content = ''] = /^(%?)(.*)$/s.exec(lines[end]!)!
    if (opens && values.length === 3) return undefined
    values.splice(
      opens ? values.length : -1,
      opens ? 0 : 1,
      opens ? content.trim() : `${values.at(-1)} ${content.trim()}`,
    )
    raw.push('')
  }
  // In `%s is a format`, it is text.
  if (!/^%(?:\s|$|\p{Lu}\p{Ll})/u.test(lines[first]!) || (lines[end] ?? '').trim() !== '') return undefined
  const [title = '', authors = '', date = ''] = values.map(value => value.replace(/\*\*|__|[*`]/g, '').trim())
  if (title + authors + date === '') return undefined

  const keys = { title, authors: authors.split(/\s*;\s*/).filter(Boolean), date }
  raw[0] = JSON.stringify(Object.fromEntries(Object.entries(keys).filter(([, value]) => value.length > 0)))
  return { kind: 'YAML', raw: raw.join('\n'), firstLine: first + 1, bodyLine: end + 1 }
}

/** Unfenced `Title: …` lines at the top, as in Pelican and MultiMarkdown. */
function findUnfencedKeys(lines: string[], first: number): FrontmatterBlock | undefined {
  const isDeckset = RE_DECKSET_KEY.test(lines[first]!)
  if (!RE_PLAIN_KEY.test(lines[first]!) && !isDeckset) return undefined
  const length = lines.slice(first).findIndex(line => !/^[A-Z][\w -]{0,24}:(?:\s|$)/i.test(line))
  const keyLines = lines.slice(first, length < 0 ? undefined : first + length)
  if (
    (keyLines.length < 2 && !/^(?:slide|build|auto)/i.test(keyLines[0]!)) ||
    (length >= 0 && lines[first + length]!.trim() !== '')
  ) {
    return undefined
  }
  const raw = keyLines.map(line => {
    const [, key = '', value = ''] = /^([^:]+):(.*)$/s.exec(line)!
    const serialized = /^tags$|^authors$/i.test(key)
      ? JSON.stringify(value.split(',').map(item => item.trim()))
      : JSON.stringify(value.trim())
    return `${key.trim().toLowerCase()}: ${serialized}`
  })
  return { kind: 'YAML', raw: raw.join('\n'), firstLine: first + 1, bodyLine: first + keyLines.length + 1 }
}

/** Comments of HTML, Obsidian, MDX, Jinja and Markdown itself, up to an opening fence. */
const RE_LEADING_COMMENT = new RegExp(
  String.raw`\s*(?:${COMMENT_PATTERN}|%%[\s\S]*?%%|\{/\*[\s\S]*?\*/\}|\{#[\s\S]*?#\}|\[(?://|comment)\]:.*)`,
  'gy',
)
const RE_KEY_LINE = /^(?:["']?[\w.-]+["']?[ \t]*(?::(?:\s|$)|=)|[\s#[\]]|- |$)/
/** Such a block hides a Slidev slide, which front matter doesn't. */
const RE_HIDDEN_SLIDE = /^(?:hide|disabled|exclude):[ \t]*true/

/** Frontmatter that only comments precede, such as a licence header or a linter's settings. */
function findBelowComments(lines: string[]): FrontmatterBlock | undefined {
  const comments = lines.join('\n').match(RE_LEADING_COMMENT)?.join('')
  if (comments === undefined) return undefined
  const commentLines = comments.split('\n')
  const opens = lines.findIndex((line, at) => at >= commentLines.length && line.trim() !== '')
  const fence = /^(?:---|\+\+\+)(?=\s*$)/.exec(lines[opens] ?? '')?.[0]
  if (fence === undefined) return undefined

  const close = findClosingFence(lines, opens, fence, '...')
  const keyLines = lines.slice(opens + 1, close)
  const isFrontmatter =
    close > 0 &&
    lines[commentLines.length - 1]?.trimEnd() === commentLines.at(-1)?.trimEnd() &&
    /^(?:#.*\n)*["'[]?[\w.-]+["']?[ \t]*[:=\]]/.test(keyLines.join('\n')) &&
    keyLines.every(line => RE_KEY_LINE.test(line) && !RE_HIDDEN_SLIDE.test(line))
  return isFrontmatter ? { ...createFencedBlock(fence, lines, opens, close), opens: opens + 1 } : undefined
}

/** Frontmatter below the title or a comment, which a site generator would show as text. */
function findBelowTitle(lines: string[], first: number): FrontmatterBlock | undefined {
  let opens = first
  for (let isTitled = false; opens < Math.min(lines.length, first + 60); opens++) {
    const line = lines[opens]!
    if (/^(?:---|\+\+\+)\s*$/.test(line)) break
    if (/^\s*<!--/.test(line)) {
      while (opens < lines.length - 1 && !lines[opens]!.includes('-->')) opens++
    } else if (line.trim() !== '') {
      if (isTitled || !/^#\s/.test(line)) return undefined
      isTitled = true
    }
  }

  const fence = lines[opens]?.trimEnd() ?? ''
  const close = findClosingFence(lines, opens, fence)
  if (opens === first || close < 0) return undefined

  const keyLines = lines.slice(opens + 1, close)
  // A Slidev slide's frontmatter doesn't describe the article.
  const hasArticleKey = keyLines.some(line => RE_ARTICLE_KEY.test(line))
  const hasMarkdown = keyLines.some(line => line.trim() === '' || /^#{1,6}\s/.test(line))
  return hasArticleKey && !hasMarkdown
    ? { ...createFencedBlock(fence, lines, opens, close), opens: opens + 1 }
    : undefined
}

/** TOML without an opening fence: up to `+++`, or as long as the lines look like TOML. */
function findUnfencedToml(lines: string[], first: number): FrontmatterBlock {
  let end = first
  while (end < lines.length && lines[end]!.trimEnd() !== '+++' && RE_TOML_LINE.test(lines[end]!)) end++
  const closed = lines[end]?.trimEnd() === '+++'
  return {
    kind: 'TOML',
    raw: lines.slice(first, end).join('\n'),
    firstLine: first + 1,
    bodyLine: closed ? end + 2 : end + 1,
  }
}
