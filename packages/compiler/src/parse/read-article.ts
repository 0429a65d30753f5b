import type { Nodes as Node, Root } from 'mdast'
import type { ArticleMeta } from '../model/article-meta.ts'
import type { Article, Macros, SourceFormula } from '../model/article.ts'
import type { Citations } from '../model/citations.ts'
import type { TextLookup } from '../model/compile-options.ts'
import type { DeckEntry } from '../model/deck-config.ts'
import type { Leak, Reporter } from '../model/diagnostics.ts'
import type { LayoutRules } from '../model/layout-rules.ts'
import type { PrivateIds } from './dialects/dialect.ts'
import type { HasSlideConfig } from './dialects/rewrite-lines.ts'
import type { ComponentProblem } from './dialects/shared/podium-tags.ts'
import type { ExtractedFormulas } from './markdown/extract-formulas.ts'
import type { ClassifiedSource } from './privacy/classify.ts'
import type { PublicLinesReader } from './privacy/public-lines.ts'
import { ArticleError, createReporter } from '../model/diagnostics.ts'
import { CURRENT_RULES } from '../model/layout-rules.ts'
import { guardInlineDirectives, replaceSentinels, stripPlaceholders } from '../model/sentinel-characters.ts'
import { markEscapedHeadings } from '../transform/keep-heading-ids.ts'
import { createCitations } from './citations/citations.ts'
import { decodeText } from './decode-text.ts'
import { rewriteInline, rewriteTags } from './dialects/apply-dialect-rules.ts'
import { removeLinePlaceholders } from './dialects/pdf/line-placeholders.ts'
import { rewriteLines } from './dialects/rewrite-lines.ts'
import { assignPanes } from './dialects/shared/assign-panes.ts'
import { createCollectedContent } from './dialects/shared/collected-content.ts'
import { inferHeadings } from './dialects/shared/infer-headings.ts'
import { filterPublicProblems } from './dialects/shared/podium-tags.ts'
import { preserveVerse } from './dialects/shared/preserve-verse.ts'
import { markTableCaptions } from './dialects/shared/table-captions.ts'
import { unwrapBlockTables } from './dialects/shared/unwrap-block-tables.ts'
import { convertSlidevPages } from './dialects/slidev-pages.ts'
import { extractEmbeddedImages, restoreEmbeddedImages } from './embedded-images.ts'
import { splitFrontMatter } from './frontmatter/frontmatter.ts'
import { normalizeMarkerSpaces } from './frontmatter/normalize-spaces.ts'
import { resolveIncludes } from './includes/resolve-includes.ts'
import { markSolutions } from './mark-solutions.ts'
import { escapePlaceholders } from './markdown/escape-placeholders.ts'
import { extractFormulas } from './markdown/extract-formulas.ts'
import { unwrapIndentedFences } from './markdown/fences-in-html.ts'
import { createCodeLookup } from './markdown/find-code-regions.ts'
import { reportInlineLimits } from './markdown/inline-limits.ts'
import { parseCached, parseMarkdown } from './markdown/parse.ts'
import { stripCodeAnnotations } from './markdown/strip-code-annotations.ts'
import { classifySource, restoreCommentLines } from './privacy/classify.ts'
import { collectHiddenMacros } from './privacy/collect-hidden-macros.ts'
import { findInlineComments } from './privacy/find-comments.ts'
import { findPrivateTargets } from './privacy/find-private-targets.ts'
import { hidesChunksByDefault } from './privacy/private-code-chunks.ts'
import { listPublicLines } from './privacy/public-lines.ts'
import { removeOrphanedFootnotes } from './privacy/remove-orphaned-footnotes.ts'
import { isDecksetFile } from './speaker-notes/is-deck.ts'
import { getLineOffsets } from './speaker-notes/line-index.ts'
import { createNoteNode, insertNoteNodes } from './speaker-notes/note-nodes.ts'
import { findUnsupportedMarkup } from './unsupported-markup.ts'

/** Size limit for the text, without embedded images: parsing slows down beyond it. */
export const MAX_ARTICLE_BYTES = 1_000_000
/** Size limit with embedded images. */
const MAX_FILE_BYTES = 50_000_000

/** Word documents are ZIP files too. */
const ZIP_SIGNATURE = [...'PK\u0003\u0004'].map(char => char.charCodeAt(0))
const ZIP_ERROR_MESSAGE = 'this is a ZIP archive: unpack it, or rename it to .docx if it is a Word document'

/**
 * Decodes an article's bytes.
 * @throws {ArticleError} when there are too many, or when `decodeText` doesn't support their encoding.
 */
export function decodeArticle(bytes: Uint8Array, file: string, warn?: (message: string) => void): string {
  if (ZIP_SIGNATURE.every((byte, at) => bytes[at] === byte)) throw new ArticleError(file, 1, ZIP_ERROR_MESSAGE)
  if (bytes.length > MAX_FILE_BYTES) {
    const fix = 'split it, or save its images as files'
    throw new ArticleError(file, 1, `the article has ${bytes.length} bytes, more than ${MAX_FILE_BYTES}: ${fix}`)
  }
  const { text, encoding } = decodeText(bytes, file)
  const urls = bytes.length > MAX_ARTICLE_BYTES ? extractEmbeddedImages(text).urls : []
  const size = bytes.length - urls.reduce((sum, url) => sum + url.length, 0) * (encoding.startsWith('utf-16') ? 2 : 1)
  if (size > MAX_ARTICLE_BYTES) {
    const fix = 'split it into several articles'
    throw new ArticleError(file, 1, `the article has ${size} bytes, more than ${MAX_ARTICLE_BYTES}: ${fix}`)
  }
  if (encoding === 'windows-1252')
    warn?.(`${file}:1: the article is not UTF-8 and was read as Windows-1252: check its accents and save it as UTF-8`)
  return text
}

/**
 * Reads only the frontmatter.
 * @throws {ArticleError} if it is invalid
 */
export function readArticleMeta(source: string, file: string): ArticleMeta {
  return splitFrontMatter(normalizeSource(source), file).meta
}

/**
 * Parses an article: frontmatter and Markdown (CommonMark and GFM).
 * @param rawSource the whole file
 * @param file the name to use in diagnostics
 * @param findText loads included files; without it, nothing is included
 * @param config slide options by heading id
 * @param rules those of a release, to read the article as it did
 * @throws {ArticleError} for invalid frontmatter
 */
export function readArticle(
  rawSource: string,
  file: string,
  findText: TextLookup = () => undefined,
  config: DeckEntry['slides'] = {},
  rules: LayoutRules = CURRENT_RULES,
): Article {
  const { text: rawText, urls: embeddedImages } = extractEmbeddedImages(rawSource)
  const source = normalizeSource(rawText)
  const { meta, body, bodyLine, raw = '' } = splitFrontMatter(source, file)
  const { misspeltExtends: typo } = meta
  if (body.trim() === '' && !meta.extends) {
    const message = typo?.message ?? 'the article is empty: write a heading or a paragraph'
    throw new ArticleError(file, typo?.line ?? bodyLine, message)
  }
  const report = createReporter(file)
  if (typo) report.notify(typo.line, typo.message, 'frontmatter-value')
  const formulas: SourceFormula[] = []
  const hiddenMacros: Macros = new Map()
  const nearMisses: Leak[] = []
  const citations = createCitations(meta, findText, report)
  const configured = new Set(Object.keys(config).map(key => key.split('/')[0]!))
  const { text, tree: read } = reportInlineLimits(source, file, () =>
    readBody(body, {
      file,
      report,
      bodyLine,
      findText,
      isPlanned: id => configured.has(id),
      formulas,
      hiddenMacros,
      nearMisses,
      citations,
      depth: 0,
      tool: meta.tool,
      isDeckset: isDecksetFile(source),
      rules,
      hidesChunks: hidesChunksByDefault(raw, body),
    }),
  )
  const children = inferHeadings(preserveVerse(read.children, text), meta.title !== undefined)
  const tree = restoreEmbeddedImages({ ...read, children }, embeddedImages)
  meta.refused?.forEach(({ line, message, isNotice }) =>
    report[isNotice ? 'notify' : 'warn'](line, message, 'frontmatter-value'),
  )
  findUnclosedFences(tree, text.split('\n')).forEach(line =>
    report.warn(line + bodyLine - 1, 'unclosed code block. Add ``` on a line after it', 'unclosed-code-block'),
  )
  const lines = source.split('\n').length
  return {
    file,
    meta,
    text,
    tree,
    bodyLine,
    lines,
    report,
    directives: [],
    slideDirectives: [],
    speakerNotes: [],
    formulas,
    hiddenMacros,
    nearMisses,
    embeddedImages,
    citations,
  }
}

// eslint-disable-next-line no-control-regex
const RE_ANSI_ESCAPE = /\u001B\[[\d;]*[a-z]/gi

/** Removes byte order marks, carriage returns, ANSI colours and NUL characters, and normalizes to NFC. */
function normalizeSource(text: string): string {
  return text
    .toWellFormed()
    .normalize('NFC')
    .replace(/^\uFEFF+/, '')
    .replace(/\r\n?/g, '\n')
    .replace(RE_ANSI_ESCAPE, '')
    .replace(/\0/g, '')
}

interface ReadContext {
  file: string
  report: Reporter
  /** Line of the file on which the text begins, or that includes it. */
  bodyLine: number
  findText: TextLookup
  isPlanned: HasSlideConfig
  /** Collects the formulas of this file and of the files it includes. */
  formulas: SourceFormula[]
  hiddenMacros: Macros
  nearMisses: Leak[]
  /** In an included file, names the place of a line that counts from 0: `part.md:12`. */
  describeLine?: (line: number) => string
  citations?: Citations
  /** Include depth: 0 for the article itself. */
  depth: number
  /** Executable chunks are private unless they set `echo` themselves. */
  hidesChunks: boolean
  /** The whole text is a speaker note. */
  isNote?: boolean
  tool?: ArticleMeta['tool']
  isDeckset?: boolean
  rules?: LayoutRules
}

interface Body {
  text: string
  tree: Root
  classified: ClassifiedSource
  componentProblems: ComponentProblem[]
}

const CARET_NOTICE =
  'a paragraph that starts with ^ is a speaker note, as in Deckset. To publish it, write \\^ or put the ^ in backticks'

/** Stops circular includes. */
const MAX_INCLUDE_DEPTH = 3

/** Parses Markdown, converts other tools' syntax and resolves includes. */
function readBody(body: string, context: ReadContext): Body {
  const { report, bodyLine, depth } = context
  const targets = findPrivateTargets(body, markdown => readPublicLines(markdown, context))

  for (const [id, line] of targets) {
    const message = `section ${id} has private content, so cross-references show its ID instead of its title`
    report.notify(depth === 0 ? line + bodyLine : bodyLine, message, 'private-reference')
  }

  const parsed = parseBody(body, context, new Set(targets.keys()))
  const problems = filterPublicProblems(parsed.componentProblems, body, markdown => readPublicLines(markdown, context))
  for (const { line, message } of problems)
    report.warn(depth === 0 ? line + bodyLine : bodyLine, message, 'component-omitted')

  return parsed
}

/** Parses Markdown without its includes, and without effects on the article. */
function readPublicLines(markdown: string, context: ReadContext): string[] {
  const report = createReporter(context.file)
  const collections = { formulas: [], hiddenMacros: new Map(), nearMisses: [] }
  const isolated = { ...context, ...collections, report, citations: undefined, findText: () => undefined }
  const { text, tree, classified } = parseBody(markdown, isolated, new Set())

  return listPublicLines(classified, { text, tree, report, bodyLine: 1 })
}

const RE_FRONTMATTER_COMMENT = /^[ \t]*#|\s#\s/m
const RE_EXERCISE_FENCE = /(?:```|~~~)[ \t{.]*(?:exercise|task)\b/i
const RE_SOLUTION_FIELD = /\bsolution["' ]*:/

/** Whether Markdown has a comment, a note, a solution or hidden text, which a copy of its file would publish. */
export function hasPrivateText(rawSource: string, file: string): boolean {
  const source = normalizeSource(rawSource)
  if (findInlineComments(source).length > 0) return true
  if (RE_EXERCISE_FENCE.test(source) && RE_SOLUTION_FIELD.test(source)) return true

  const { meta, body, bodyLine, raw = '' } = splitFrontMatter(source, file)
  if (RE_FRONTMATTER_COMMENT.test(raw)) return true

  const publicLines = readPublicLines(body, {
    file,
    report: createReporter(file),
    bodyLine,
    findText: () => undefined,
    isPlanned: () => false,
    formulas: [],
    hiddenMacros: new Map(),
    nearMisses: [],
    depth: 0,
    tool: meta.tool,
    hidesChunks: hidesChunksByDefault(raw, body),
  })
  return normalizeMarkerSpaces(body)
    .split('\n')
    .some((line, index) => line.trim() !== (publicLines[index] ?? '').trim())
}

/** Reads included files, each once, however many of its parts an article includes. */
function createPublicLinesReader(context: ReadContext): PublicLinesReader {
  const results = new Map<string, string[]>()

  return source => {
    const lines = results.get(source) ?? readPublicLines(normalizeSource(source), { ...context, tool: undefined })
    results.set(source, lines)
    return lines
  }
}

function parseBody(body: string, context: ReadContext, privateIds: PrivateIds): Body {
  const { file, report, bodyLine, findText, formulas, depth, rules = CURRENT_RULES } = context
  const isArticle = depth === 0 && !context.isNote
  const gathered = createCollectedContent(context.citations)
  const classified = classifySource(
    normalizeMarkerSpaces(replaceSentinels(body)),
    privateIds,
    context.isNote,
    isArticle ? context.tool : undefined,
    rules,
  )
  const paged =
    isArticle && rules.readsSlidevPages ? convertSlidevPages(classified, context.tool === 'slidev') : classified
  const { text: publicText, notes, doubtful, doubtfulCarets, privateFootnotes, warnings } = paged
  if (rules.usesV09Layout) collectHiddenMacros(classified.hiddenText, context.hiddenMacros)
  for (const miss of classified.nearMisses) context.nearMisses.push(locateInArticle(miss, context))

  const rewritten = rewriteLines(rewriteTags(publicText, gathered), gathered, context.isPlanned)
  const { text: hidden, formulas: found } = maskFormulas(
    guardInlineDirectives(restoreCommentLines(rewritten, classified)),
    formulas.length,
  )
  formulas.push(
    ...found.map(formula => ({
      ...formula,
      tex: stripPlaceholders(formula.tex),
      source: stripPlaceholders(formula.source),
    })),
  )
  const convertInlineSyntax = (markdown: string) => rewriteInline(markdown, gathered, privateIds)
  const converted = convertInlineSyntax(hidden)
  // Inline footnotes can contain dialect syntax too.
  for (let i = 0; i < gathered.footnotes.length; i++)
    gathered.footnotes[i] = convertInlineSyntax(gathered.footnotes[i]!)
  const guarded = guardInlineDirectives(
    converted + gathered.footnotes.map((note, i) => `\n\n[^note-${i + 1}]: ${note}`).join(''),
  )
  const text = rules.keepsPlaceholders ? escapePlaceholders(guarded, body) : guarded
  const parsed = text === guarded ? parseMarkdown(text) : markEscapedHeadings(parseMarkdown(text), guarded)
  const tree = removeLinePlaceholders(stripCodeAnnotations(unwrapIndentedFences(parsed, text), context.hidesChunks))
  const warn: Reporter['warn'] = (line, message, code) =>
    report.warn(depth === 0 ? line + bodyLine : bodyLine, message, code)
  for (const { line, message, code, isNotice } of warnings)
    report[isNotice ? 'notify' : 'warn'](depth === 0 ? line + bodyLine : bodyLine, message, code)
  for (const { line, message } of findUnsupportedMarkup(publicText)) warn(line, message, 'unsupported-markup')
  for (const { line, message, isNotice } of gathered.citationProblems)
    report[isNotice ? 'notify' : 'warn'](depth === 0 ? line + bodyLine : bodyLine, message, 'unknown-citation')
  if (depth > 0 && /<!--\s*slide:\s*this\W[^>]*\bhide\b/.test(publicText))
    warn(
      0,
      'slide: this, hide can hide the wrong slide in an included file: use slide: hide below a heading',
      'ambiguous-hide',
    )
  gathered.omittedTags.forEach(({ tag, line }) =>
    warn(
      line,
      `${truncateTag(tag)} is left out: only its site generator can render it. Replace it with Markdown`,
      'template-tag-omitted',
    ),
  )
  let isIncomplete = gathered.omittedTags.length > 0
  const children = resolveIncludes(removeOrphanedFootnotes(tree.children, privateFootnotes), {
    inclusions: gathered.inclusions,
    findText: url => (depth < MAX_INCLUDE_DEPTH ? findText(url) : undefined),
    parseBlocks({ markdown, address, line, toFileLine }) {
      const included = splitFrontMatter(markdown, file)
      const { tree } = readBody(included.body, {
        ...context,
        depth: depth + 1,
        bodyLine: depth === 0 ? line + bodyLine : bodyLine,
        describeLine: index => `${address}:${toFileLine(index + included.bodyLine)}`,
      })
      return { blocks: tree.children, bodyLine: included.bodyLine }
    },
    readPublicLines: createPublicLinesReader(context),
    reportPrivate({ tag, address, line }) {
      const fix = 'To publish it, move it out of the hidden text or note'
      warn(line, `${truncateTag(tag)} leaves out text that is private in ${address}. ${fix}`, 'private-reference')
    },
    reportMissing({ tag, address: url, line }) {
      isIncomplete = true
      warn(
        line,
        `${truncateTag(tag)} is left out: can't read ${url} in the article's folder or site. Check the path`,
        'include-not-found',
      )
    },
  })
  const visibleBlocks = markTableCaptions(
    assignPanes(unwrapBlockTables(isIncomplete ? children.map(stripReferenceLinks) : children)),
  )
  const starts = notes.length > 0 ? getLineOffsets(text.split('\n')) : []
  const noteNodes = notes.map(({ text: content, line }) => {
    const { tree } = readBody(content, { ...context, bodyLine: depth === 0 ? bodyLine + line : bodyLine, isNote: true })
    return createNoteNode(tree, { line: line + 1, column: 1, offset: starts[line]! })
  })
  if (doubtful.length > 0)
    warn(doubtful[0]!, formatAmbiguousNoteWarning(doubtful.slice(1).map(line => line + bodyLine)), 'ambiguous-note')
  for (const caret of context.isDeckset ? [] : doubtfulCarets) {
    const { line, message } = locateInArticle({ line: caret, message: CARET_NOTICE }, context)
    report.notify(line, message, 'ambiguous-note')
  }
  return {
    text,
    classified,
    componentProblems: gathered.componentProblems,
    tree: { ...tree, children: insertNoteNodes(markSolutions(visibleBlocks, publicText), noteNodes) },
  }
}

/** Converts a line that counts from 0. Text of an included file is reported at its include. */
function locateInArticle({ line, message }: Leak, { bodyLine, describeLine }: ReadContext): Leak {
  if (!describeLine) return { line: line + bodyLine, message }
  return { line: bodyLine, message: `in ${describeLine(line)}, ${message}` }
}

/** In an article, "Note:" can address readers or the speaker. `others` lists further such lines. */
function formatAmbiguousNoteWarning(others: number[]): string {
  const more =
    others.length === 0 ? '' : `, and on line ${others.slice(0, 3).join(', ')}${others.length > 3 ? '…' : ''}`
  return `“Note:” is public here${more}. For a speaker note, use <!-- note: … -->`
}

/** Replaces `[text][name]` and `[text][]` with the text: their definitions were in a missing include. */
function stripReferenceLinks<T extends Node>(node: T): T {
  if (node.type === 'text') {
    return {
      ...node,
      value: node.value.replace(
        /(?<![\p{L}\p{N}\])])\[([^[\]]+)\]\[([^[\]]*)\]/gu,
        (all, content: string, name: string) => (/\p{L}/u.test(name || content) ? content : all),
      ),
    }
  }
  return 'children' in node ? { ...node, children: (node.children as Node[]).map(stripReferenceLinks) } : node
}

function truncateTag(tag: string): string {
  const line = tag.replace(/\s+/g, ' ').trim()
  return line.length > 80 ? `${line.slice(0, 79)}…` : line
}

/** Needs an extra parse to tell formulas from code. `first` is the index of the first formula. */
function maskFormulas(body: string, first: number): ExtractedFormulas {
  return /\$|\\[([]|\\begin\{/.test(body)
    ? extractFormulas(body, createCodeLookup(parseCached(body)), first)
    : { text: body, formulas: [] }
}

/** Returns the lines of unclosed code fences, which turn the rest of their container into code. */
function findUnclosedFences(node: Node, lines: string[]): number[] {
  if (node.type !== 'code' || !node.position)
    return 'children' in node ? (node.children as Node[]).flatMap(child => findUnclosedFences(child, lines)) : []
  const { start, end } = node.position
  const opening = /^(?:`{3,}|~{3,})/.exec(lines[start.line - 1]!.slice(start.column - 1))?.[0]
  return opening && !(end.line > start.line && lines[end.line - 1]!.replace(/^[\s>]*/, '').startsWith(opening))
    ? [start.line]
    : []
}
