/** Attempts to hide something that hide nothing, and leave no trace in the output. So they are found in the source. */
import type { Article } from '../../model/article.ts'
import type { Leak } from '../../model/diagnostics.ts'
import type { Span } from '../scanner/spans.ts'
import type { SourceBlock } from './source-block.ts'
import leven from 'leven'
import { createLineLookup } from '../../text/line-lookup.ts'
import { hidingWords, privateTitles } from '../../text/word-lists/privacy.ts'
import { buildWordPattern } from '../../text/word-lists/word-pattern.ts'
import { findMarkers, isHidingDirective } from './find-markers.ts'
import { hasHidingAttribute } from './hiding-attributes.ts'
import { isBlank } from './source-block.ts'

const HIDING = buildWordPattern(hidingWords)
const PRIVATE_TITLE = buildWordPattern(privateTitles)
const SCOPE = '(?:this|the|next|following|from|slides?|section|part|block|below|here|me|it|true|on|start|begin|region)'
/** The whole comment: `hide`, `BEGIN SOLUTION`, `_hide: true`, `skip this section`, `speaker notes`. */
const RE_HIDING_COMMENT = new RegExp(
  `^(?:(?:begin|start|podium|slidev)[ :_-]+)?(?:${HIDING}|${PRIVATE_TITLE}|notes?)(?:[ :=_-]+${SCOPE}){0,4}$` +
    '|^(?:begin|start)[ :_-]+(?:solution|answer)s?$|^(?:solution|answer)s?[ :_-]+(?:begin|start)$',
  'iu',
)
/** A misspelt range marker. After a lowercase `slide:`, the directive's parser reports it. */
const RE_RANGE_COMMENT = /^sl\w{2,4}\W+(?:hid(?:e|den)[\W_]*(?:start|begin)|(?:start|begin)[\W_]*hide)\b/i
/** A word, a separator and a directive that hides. */
const RE_HIDING_AFTER_WORD = /^(\p{L}+)\s*[:;=,.]\s*(?:this\W+)?(?:hide|skip)(?:\W+(?:start|only))?$/iu
const MAX_MARKER_LENGTH = 80
const HIDING_FIX = 'To hide a section, put <!-- slide: hide --> below its heading'

const CLASS_NAME = '(?:hide|private|secret|confidential|invisible|instructor|teacher)(?:-only|-notes?)?'

/** Searched outside code and comments. */
const MARKUP: [pattern: RegExp, message: string][] = [
  [
    /<(?:!-|--|[ \t]+!--|![ \t]+--|![–—])[ \t][^<>\n]{1,500}[ \t][-–—]{1,2}>/g,
    'this comment is mistyped, so its text is public. Write it as <!-- … -->',
  ],
  [
    new RegExp(
      `^[ \\t>]*:{3,}[ \\t]*(?:\\{[ \\t]*\\.?)?${CLASS_NAME}(?![\\w-])|` +
        `<[a-z]+\\s[^<>]{0,200}?\\bclass=["'](?:[\\w -]{0,200} )?${CLASS_NAME}[ "']|` +
        `\\{:?[ \\t]*\\.${CLASS_NAME}[ \\t]*\\}|<${CLASS_NAME}>[ \\t]*$`,
      'gim',
    ),
    'this class or tag hides nothing, so its content is public. Use the class hidden, or notes for speaker notes',
  ],
  [
    // A callout of the type `secret` can be about secrets.
    new RegExp(`^[ \\t>]*(?:\\[!|[!?]{3}\\+?[ \\t]+)(?!secret\\b)(?:${CLASS_NAME}|hidden)(?![\\w-])`, 'gim'),
    'this callout hides nothing, so its text is public. To make it speaker notes, start it with "Speaker notes:"',
  ],
  [
    /^[ \t>]*\\begin\{solution(?:or\w+|box)?\}|\\ifprintanswers\b/gm,
    'this LaTeX solution is public. To hide it, use \\begin{comment} … \\end{comment}',
  ],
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

/** `silde: hide` or `slide; skip`. */
function hasMistypedPrefix(words: string): boolean {
  const prefix = RE_HIDING_AFTER_WORD.exec(words)?.[1]
  return prefix !== undefined && leven(prefix.toLowerCase(), 'slide') <= 2 && !isHidingDirective(words)
}

function describeComment(content: string): string | undefined {
  // `<!-- note: -->` is an empty speaker note, and the parser of directives reports its own problems.
  if (content.length > MAX_MARKER_LENGTH || /^<!--\s*(?:note|slide):/.test(content)) return undefined

  const words = content.replace(/^\P{L}+|\P{L}+$/gu, '')
  if (RE_RANGE_COMMENT.test(words) || RE_HIDING_COMMENT.test(words) || hasMistypedPrefix(words))
    return `this comment doesn't hide the text around it. ${HIDING_FIX}`

  const isDisabledDirective = content.includes('<!--', 1)
  return !isDisabledDirective && isHidingDirective(words.replace(/^comment\P{L}+/u, '')) ? OTHER_SYNTAX : undefined
}

/** Code is published without the comments of a diagram and the `#|` options of a chunk. */
function findStrippedMarkers({ unhidden, codeBlocks }: SourceLayers): number[] {
  return codeBlocks.flatMap(({ start, end }) => {
    const code = unhidden.slice(start, end)
    const opening = RE_DIAGRAM_FENCE.test(code) ? '%' : RE_CHUNK_FENCE.test(code) ? '#|' : undefined
    if (!opening) return []

    return findMarkers(code)
      .filter(({ offset, isExempt }) => !isExempt && code.startsWith(opening, offset))
      .map(({ offset }) => start + offset)
  })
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
  const writtenLines = written.split('\n')

  const inComments = comments.flatMap(({ start, end }) => {
    const message = describeComment(text.slice(start, end))
    return message ? { line: lineAt(start), message } : []
  })
  const inMarkup = MARKUP.flatMap(([pattern, message]) =>
    Array.from(markup.matchAll(pattern), ({ index }) => ({ line: lineAt(index), message })),
  )
  const inAttributes = [...markup.matchAll(RE_ATTRIBUTE_LIST)]
    .filter(([, attributes = '']) => hasHidingAttribute(attributes))
    .map(({ index }) => ({ line: lineAt(index), message: UNUSED_ATTRIBUTE }))
  const commentLines = markup.split('\n').flatMap((converted, line) => {
    const words = RE_COMMENT_LINE.exec(converted || (writtenLines[line] ?? ''))?.[1]
    return words && isHidingDirective(words) ? line : []
  })
  const otherLines = [...commentLines, ...findStrippedMarkers(layers).map(lineAt)]

  return [...inComments, ...inMarkup, ...inAttributes, ...otherLines.map(line => ({ line, message: OTHER_SYNTAX }))]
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
  for (const [index, { nodes, position }] of blocks.entries()) {
    if (!position || nodes.every(isBlank)) continue

    const last = position.end.line + bodyLine - 1
    while (isPublicLine.length <= last) isPublicLine.push(isPublic(index))
    // The blocks of an included file share a line.
    isPublicLine[last] ||= isPublic(index)
  }
  return nearMisses.filter(({ line }) => isPublicLine[line] ?? isPublicLine.at(-1) ?? true)
}
