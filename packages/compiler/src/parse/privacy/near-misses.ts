/** Attempts to hide something that hide nothing, and leave no trace in the output. So they are found in the source. */
import type { Article } from '../../model/article.ts'
import type { Leak } from '../../model/diagnostics.ts'
import type { Span } from '../scanner/spans.ts'
import type { SourceBlock } from './source-block.ts'
import leven from 'leven'
import { createLineLookup } from '../../text/line-lookup.ts'
import { hidingWords, privateTitles } from '../../text/word-lists/privacy.ts'
import { buildWordPattern } from '../../text/word-lists/word-pattern.ts'
import { readSpan } from '../scanner/spans.ts'
import { findMarkers, isHidingDirective } from './find-markers.ts'
import { hasHidingAttribute } from './hiding-attributes.ts'
import { isMarkerName } from './resembles-privacy-marker.ts'
import { isBlankBlock } from './source-block.ts'

const HIDING = buildWordPattern(hidingWords)
const PRIVATE_TITLE = buildWordPattern(privateTitles)
const SCOPE = '(?:this|the|next|following|from|slides?|section|part|block|below|here|me|it|true|on|start|begin|region)'
const PREFIX = '(?:begin|start|podium|slidev)[ :_-]+'
/** The words of a whole comment: `hide`, `_hide: true`, `skip this section` or `speaker notes`. */
const RE_HIDING_COMMENT = new RegExp(
  `^(?:${PREFIX})?(?:${HIDING}|${PRIVATE_TITLE}|notes?)(?:[ :=_-]+${SCOPE}){0,4}$`,
  'iu',
)
/** `BEGIN SOLUTION` or `answer start`. */
const RE_SOLUTION_COMMENT =
  /^(?:begin|start)[ :_-]+(?:solution|answer)s?$|^(?:solution|answer)s?[ :_-]+(?:begin|start)$/iu
/** A misspelt range marker. After a lowercase `slide:`, the directive's parser reports it. */
const RE_RANGE_COMMENT = /^sl\w{2,4}\W+(?:hid(?:e|den)[\W_]*(?:start|begin)|(?:start|begin)[\W_]*hide)\b/i
/** `slide: hide` with any words in place of those two, of which the first is optional. */
const RE_DIRECTIVE_SHAPE = /^(?:(\p{L}+)[\s:;=,.]+(?:this[\s,]+)?)??(\p{L}+)(?:[\s:_-]+(?:start|begin|only))?$/iu
const MAX_PREFIX_TYPOS = 2
/** `<!-- note: -->` is an empty speaker note, and the parser of directives reports its own problems. */
const RE_NOTE_OR_DIRECTIVE = /^<!--\s*(?:note|slide):/
const RE_DELIMITERS = /^\P{L}+|\P{L}+$/gu
/** As in Liquid's `{% comment %}`. */
const RE_COMMENT_KEYWORD = /^comment\P{L}+/u
const MAX_MARKER_LENGTH = 80
const HIDING_FIX = 'To hide a section, put <!-- slide: hide --> below its heading'

const NEARLY_HIDDEN = '(?:content-)?(?:hide|hiden|hidde|hiddne|hiddden)'
const CLASS_NAME = `(?:${NEARLY_HIDDEN}|private|secret|confidential|invisible|instructor|teacher)(?:-only|-notes?)?`
const PRIVATE_DIV = String.raw`^[ \t>]*:{3,}[ \t]*(?:\{[ \t]*\.?)?${CLASS_NAME}(?![\w-])`
const PRIVATE_HTML_CLASS = String.raw`<[a-z]+\s[^<>]{0,200}?\bclass=["'](?:[\w -]{0,200} )?${CLASS_NAME}[ "']`
const PRIVATE_ATTRIBUTE = String.raw`\{:?[ \t]*\.${CLASS_NAME}[ \t]*\}`
const PRIVATE_TAG = String.raw`<${CLASS_NAME}>[ \t]*$`
const RE_PRIVATE_CLASS = new RegExp([PRIVATE_DIV, PRIVATE_HTML_CLASS, PRIVATE_ATTRIBUTE, PRIVATE_TAG].join('|'), 'gim')

/** GitHub's `[!`, or MkDocs' `!!!` and `???`. */
const CALLOUT = String.raw`^[ \t>]*(?:\[!|[!?]{3}\+?[ \t]+)`
/** A callout of the type `secret` can be about secrets. */
const RE_PRIVATE_CALLOUT = new RegExp(String.raw`${CALLOUT}(?!secret\b)(?:${CLASS_NAME}|hidden)(?![\w-])`, 'gim')
/** Starts with `<!-`, `<--`, `< !--`, `<! --` or `<!–`. */
const RE_MISTYPED_COMMENT = /<(?:!-|--|[ \t]+!--|![ \t]+--|![–—])[ \t][^<>\n]{1,500}[ \t][-–—]{1,2}>/g
/** Of LaTeX's `exam` class. */
const RE_LATEX_SOLUTION = /^[ \t>]*\\begin\{solution(?:or\w+|box)?\}|\\ifprintanswers\b/gm
/** `Speakers note:`, or a dash in place of the colon. */
const RE_MISTYPED_NOTE =
  /^[ \t>*_]*(?:speaker|presenter)(?:s['’]? notes?[*_]* ?:|(?:['’]?s['’]?)? notes?[*_]* [-–—] )/gim
/** `%% text %%`, as the importers escape it. After a word or a number, it may be an operator. */
const RE_IMPORTED_COMMENT = /(?<=^|[.!?] )&#x25;% [^\n]{1,500} &#x25;%/gm
const RE_ORG_TAG = /^#+ .*:noexport:/gim
const RE_ASCIIDOC_COMMENT = /^\/{4}\n(?:.*\n){1,200}?\/{4}$/gm
const OTHER_FORMAT = 'this marker works only in a file of its own format, so its text is public. Use <!-- … -->'

/** Searched outside code and comments. */
const MARKUP: [pattern: RegExp, message: string][] = [
  [RE_MISTYPED_COMMENT, 'this comment is mistyped, so its text is public. Write it as <!-- … -->'],
  [
    RE_PRIVATE_CLASS,
    'this class or tag hides nothing, so its content is public. Use the class hidden, or notes for speaker notes',
  ],
  [
    RE_PRIVATE_CALLOUT,
    'this callout hides nothing, so its text is public. To make it speaker notes, start it with "Speaker notes:"',
  ],
  [RE_MISTYPED_NOTE, 'this note is public. To make it speaker notes, start it with "Speaker notes:"'],
  [RE_IMPORTED_COMMENT, '%% hides nothing in an imported document. Make the text a comment, or format it as hidden'],
  [RE_ORG_TAG, OTHER_FORMAT],
  [RE_ASCIIDOC_COMMENT, OTHER_FORMAT],
  [RE_LATEX_SOLUTION, 'this LaTeX solution is public. To hide it, use \\begin{comment} … \\end{comment}'],
]

/** A kramdown attribute list. One that has hidden its text is masked with it. */
const RE_ATTRIBUTE_LIST = /\{:([^{}\n]*)\}/g
const UNUSED_ATTRIBUTE = 'this attribute hides nothing here, so its text is public. Write [text]{.hidden}'

/** A line that is only a comment of another language. A dialect may remove it, or Markdown reads it as a heading. */
const RE_COMMENT_LINE = /^[ \t>]*(?:#|%+|\/\/|\.\.)[ \t]*(slide.*)/i
const RE_DIAGRAM_FENCE = /^\s*[`~]{3,}[ {.]*mermaid\b/i
const RE_CHUNK_FENCE = /^\s*[`~]{3,} *\{/
const OTHER_SYNTAX =
  'slide: hide and slide: skip work only in an HTML comment, outside code and formulas, so the text is public. ' +
  'Put it between <!-- slide: hide start --> and <!-- slide: hide end -->'

/** The parts of a Markdown text, without its hidden spans. */
export interface SourceLayers {
  /** With code and comments masked. */
  markup: string
  /** With only the hidden spans masked. */
  unhidden: string
  codeBlocks: Span[]
  /** Of all syntaxes. */
  comments: Span[]
}

/**
 * Lines count from 0.
 * @param text Markdown
 * @param written the same before other tools' blocks became Markdown
 * @param layers its parts
 */
export function findNearMisses(text: string, written: string, layers: SourceLayers): Leak[] {
  const { markup, comments } = layers
  const lineAt = createLineLookup(text)

  const inComments = comments.flatMap(comment => {
    const message = describeComment(readSpan(text, comment))
    return message ? { line: lineAt(comment.start), message } : []
  })
  const inMarkup = MARKUP.flatMap(([pattern, message]) =>
    Array.from(markup.matchAll(pattern), ({ index }) => ({ line: lineAt(index), message })),
  )
  const inAttributes = [...markup.matchAll(RE_ATTRIBUTE_LIST)]
    .filter(([, attributes = '']) => hasHidingAttribute(attributes))
    .map(({ index }) => ({ line: lineAt(index), message: UNUSED_ATTRIBUTE }))

  const otherLines = [...findCommentLines(markup, written), ...findStrippedMarkers(layers).map(lineAt)]
  const inOtherSyntax = otherLines.map(line => ({ line, message: OTHER_SYNTAX }))

  return [...inComments, ...inMarkup, ...inAttributes, ...inOtherSyntax]
}

function describeComment(comment: string): string | undefined {
  if (comment.length > MAX_MARKER_LENGTH || RE_NOTE_OR_DIRECTIVE.test(comment)) return undefined

  const words = comment.replace(RE_DELIMITERS, '')
  if (looksLikeMarker(words)) return `this comment doesn't hide the text around it. ${HIDING_FIX}`

  // A directive inside another comment was turned off on purpose.
  if (comment.includes('<!--', 1)) return undefined
  return isHidingDirective(words.replace(RE_COMMENT_KEYWORD, '')) ? OTHER_SYNTAX : undefined
}

function looksLikeMarker(words: string): boolean {
  if ([RE_RANGE_COMMENT, RE_HIDING_COMMENT, RE_SOLUTION_COMMENT].some(pattern => pattern.test(words))) return true

  // `silde: hide`, `slide; skip`, `Slide hdie` or `hdie`.
  const [, prefix = 'slide', name] = RE_DIRECTIVE_SHAPE.exec(words) ?? []
  if (name === undefined || isHidingDirective(words)) return false
  return isMarkerName(name) && leven(prefix.toLowerCase(), 'slide') <= MAX_PREFIX_TYPOS
}

/** Finds the lines that have a directive in the comment syntax of another language. */
function findCommentLines(markup: string, written: string): number[] {
  const writtenLines = written.split('\n')

  return markup.split('\n').flatMap((converted, line) => {
    // The conversion empties such a line if it knows the syntax.
    const [, words] = RE_COMMENT_LINE.exec(converted || (writtenLines[line] ?? '')) ?? []
    return words && isHidingDirective(words) ? line : []
  })
}

/** Finds the markers that disappear from code without hiding it. */
function findStrippedMarkers({ unhidden, codeBlocks }: SourceLayers): number[] {
  return codeBlocks.flatMap(block => {
    const code = readSpan(unhidden, block)
    const opening = getStrippedOpening(code)
    if (!opening) return []

    return findMarkers(code)
      .filter(({ offset, isExempt }) => !isExempt && code.startsWith(opening, offset))
      .map(({ offset }) => block.start + offset)
  })
}

/** Code is published without the comments of a diagram and the options of a chunk. */
function getStrippedOpening(code: string): string | undefined {
  if (RE_DIAGRAM_FENCE.test(code)) return '%'
  return RE_CHUNK_FENCE.test(code) ? '#|' : undefined
}

/** Drops the near misses whose text, the block at or below their line, is private anyway. */
export function filterPublicMisses(
  article: Article,
  blocks: SourceBlock[],
  isPublic: (index: number) => boolean,
): Leak[] {
  const { nearMisses, bodyLine } = article
  if (nearMisses.length === 0) return []

  const isPublicLine: boolean[] = []
  for (const [index, block] of blocks.entries()) {
    if (!block.position || isBlankBlock(block)) continue

    const last = block.position.end.line + bodyLine - 1
    while (isPublicLine.length <= last) isPublicLine.push(isPublic(index))
    // The blocks of an included file share a line.
    isPublicLine[last] ||= isPublic(index)
  }

  // Below the last block, a near miss is about that block.
  const isEndPublic = isPublicLine.at(-1) ?? true
  return nearMisses.filter(({ line }) => isPublicLine[line] ?? isEndPublic)
}
