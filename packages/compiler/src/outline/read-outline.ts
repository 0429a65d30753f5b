import type { Diagnostic } from '../model/diagnostics.ts'
import type { DrawingBlock } from './drawing-blocks.ts'
import { ArticleError } from '../model/diagnostics.ts'
import { hasOutlineName, OUTLINE_SUFFIX } from '../model/outline-name.ts'
import { createHiddenLineTest } from '../parse/privacy/hidden-ranges.ts'
import { maskCode } from '../parse/scanner/find-code.ts'
import { convertScriptsToNotes, findIgnoredScript } from '../parse/speaker-notes/find-scripts.ts'
import { createLineLookup } from '../text/line-lookup.ts'
import { extractDrawingBlocks, findClosingRemark, RE_FENCE } from './drawing-blocks.ts'
import { findFrontmatter, hasScriptFlag, readKey } from './frontmatter-keys.ts'

/** A `<!-- from: … -->`, `<!-- adds: … -->` or `<!-- unverified: … -->` comment. */
export interface OutlineComment {
  name: 'from' | 'adds' | 'unverified'
  value: string
  line: number
}

/** The slides' words, and what they cite. */
export interface Outline {
  /** The article's path, relative to the outline. */
  source: string
  sourceLine: number
  /** Its site and its handout have the article too. */
  publishSource: boolean
  /** The speaking time that the slides must not exceed. */
  minutes?: { value: number; line: number }
  /** The time of a slide that doesn't set its own. */
  minutesPerSlide?: { value: number; line: number }
  /** The lines of the front matter keys that the cover shows. */
  coverLines: { title?: number; subtitle?: number }
  /**
   * The file without its citations, its drawings and the text around the outline, and with its scripts as notes. Line
   * numbers are preserved.
   */
  markdown: string
  markdownWithCitations: string
  comments: OutlineComment[]
  /** The drawings that its code blocks supply, by file name. */
  drawings: Map<string, DrawingBlock>
  warnings: Diagnostic[]
  notices: Diagnostic[]
}

const RE_COMMENT = /<!--\s*(from|adds|unverified)\s*:((?:(?!<!--)[\s\S])*?)-->/gi
const RE_CITATION = /^<!--\s*from\s*:\s*["“]/m
const TIME_EXAMPLES = { minutes: 10, minutesPerSlide: 0.75 }

/** Whether a text has citations, whatever its file's name. */
export function hasCitations(text: string): boolean {
  return RE_CITATION.test(text) && RE_CITATION.test(maskCode(text))
}

/** Finds the end of the fence around a chat model's answer, which often has fences of the same length inside. */
function findClosingFence(lines: string[], from: number, marker: string): number {
  const fences = lines.flatMap((line, at) => {
    const [, found, info = ''] = RE_FENCE.exec(line) ?? []
    return at > from && found?.startsWith(marker) ? [{ at, isBare: info.trim() === '' }] : []
  })
  // Inner fences come in pairs, and the second of a pair has no language.
  const closing = fences.find(({ isBare }, index) => index % 2 === 0 && isBare && !fences[index + 1]?.isBare)
  return closing?.at ?? lines.length
}

/** Blanks the text around the outline. `isEndKnown` is false if text after it can't be told from the last slide. */
export function removeWrapper(lines: string[], open: number, close: number): { kept: string[]; isEndKnown: boolean } {
  const [, marker] = RE_FENCE.exec(lines.slice(0, open).findLast(line => line.trim() !== '') ?? '') ?? []
  const next = lines.findIndex((line, at) => at > close && line.trim() !== '')
  const wrapsOnlyFrontmatter = marker !== undefined && lines[next]?.trim() === marker
  const end = marker === undefined || wrapsOnlyFrontmatter ? lines.length : findClosingFence(lines, close, marker)
  return {
    kept: lines.slice(0, end).map((line, at) => (at < open || (wrapsOnlyFrontmatter && at === next) ? '' : line)),
    isEndKnown: end < lines.length,
  }
}

/** Podium escapes the code in a comment that it writes. */
function unescapeComment(value: string): string {
  return value.replaceAll('&lt;', '<').replaceAll('&gt;', '>')
}

/** Citations are taken out before parsing, so that no dialect or formula rule rewrites them. */
function extractComments(text: string): Pick<Outline, 'markdown' | 'comments'> {
  const masked = maskCode(text)
  const comments: OutlineComment[] = []
  const getLine = createLineLookup(text)

  const markdown = text.replace(RE_COMMENT, (comment, name: string, value: string, at: number) => {
    if (!masked.startsWith('<!--', at)) return comment

    const words = value.replace(/\s+/g, ' ').trim()
    comments.push({
      name: name.toLowerCase() as OutlineComment['name'],
      value: name.toLowerCase() === 'from' ? words : unescapeComment(words),
      line: getLine(at) + 1,
    })
    return `<!-- ${comment.replace(/[^\n]/g, '')} -->`
  })

  const isHiddenLine = createHiddenLineTest(markdown)
  return { markdown, comments: comments.filter(comment => !isHiddenLine(comment.line - 1)) }
}

export function isNone({ name, value }: OutlineComment): boolean {
  return name === 'from' && /^["“]?none["”]?\.?$/i.test(value)
}

/** Lists each `adds:` of an outline with its slide's title. A `from: none` has no value. */
export function listAdditions(text: string): { line: number; title: string; value?: string }[] {
  const lines = text.split('\n')
  const findTitle = (line: number) =>
    lines
      .slice(0, line)
      .findLast(above => above.startsWith('## '))
      ?.slice(3) ?? ''

  return extractComments(text)
    .comments.filter(comment => comment.name === 'adds' || isNone(comment))
    .map(({ name, line, value }) => ({ line, title: findTitle(line), value: name === 'adds' ? value : undefined }))
}

/**
 * Reads an outline, also from a chat model's answer with a code fence or remarks around it.
 * @returns undefined for an article: an outline has both the suffix `.outline.md` and a `source:` path
 * @throws {ArticleError} if the file has citations but no source, or no slide
 */
export function readOutline(rawText: string, file: string): Outline | undefined {
  if (!hasOutlineName(file)) return undefined
  const text = rawText.replace(/^\uFEFF+/, '').replace(/\r\n?/g, '\n')
  const lines = text.split('\n')
  const frontmatter = findFrontmatter(lines)
  const source = readKey(lines, 'source')
  if (!frontmatter || !source?.value || /^https?:/i.test(source.value)) {
    if (!RE_CITATION.test(text)) return undefined
    const example = `${file.slice(0, -OUTLINE_SUFFIX.length).replace(/^.*[\\/]/, '')}.md`
    const message = `the outline doesn't name its article. Start it with the lines "---", "source: ${example}" and "---"`
    throw new ArticleError(file, source?.line ?? 1, message, 'source-not-found')
  }

  const { rest, drawings } = extractDrawingBlocks(lines, frontmatter.close)
  const { kept, isEndKnown } = removeWrapper(rest, frontmatter.open, frontmatter.close)
  if (!kept.slice(frontmatter.close).some(line => /^ {0,3}##\s/.test(line)))
    throw new ArticleError(file, frontmatter.close + 1, 'the outline has no slides. Start each slide with a ## heading')

  const remark = isEndKnown ? undefined : findClosingRemark(kept, drawings)
  const markdownWithCitations = kept.slice(0, remark).join('\n')
  const hasScripts = hasScriptFlag(text)
  const subtitle = readKey(lines, 'subtitle') ?? readKey(lines, 'description')
  const outline: Outline = {
    source: source.value,
    sourceLine: source.line,
    publishSource: readKey(lines, 'publishSource')?.value.toLowerCase() === 'true',
    coverLines: { title: readKey(lines, 'title')?.line, subtitle: subtitle?.line },
    ...extractComments(hasScripts ? convertScriptsToNotes(markdownWithCitations) : markdownWithCitations),
    markdownWithCitations,
    drawings,
    warnings: [],
    notices: [],
  }
  if (lines.slice(0, frontmatter.open).some(line => line.trim() !== '')) {
    const message = isEndKnown
      ? `only the code block is read as the outline. You can remove the text around it${drawings.size > 0 ? ', except the drawings' : ''}`
      : 'the text above the front matter is ignored. Remove it, and any remarks after the last slide'
    outline[isEndKnown ? 'notices' : 'warnings'].push({ code: 'text-around-outline', file, line: 1, message })
  }
  if (remark !== undefined) {
    const message = 'the text after the drawings is ignored. To show it on the last slide, move it above them'
    outline.notices.push({ code: 'text-around-outline', file, line: remark + 1, message })
  }

  const ignoredScript = findIgnoredScript(markdownWithCitations, hasScripts)
  if (ignoredScript) outline.notices.push({ code: 'script-not-enabled', file, ...ignoredScript })

  for (const key of ['minutes', 'minutesPerSlide'] as const) {
    const time = readKey(lines, key)
    if (time && Number(time.value) > 0) {
      outline[key] = { value: Number(time.value), line: time.line }
    } else if (time) {
      const message = `front matter: ${key} is left out: use a number, such as ${TIME_EXAMPLES[key]}`
      outline.warnings.push({ code: 'frontmatter-value', file, line: time.line, message })
    }
  }
  return outline
}
