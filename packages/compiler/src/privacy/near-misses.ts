/** Markup that looks like an attempt to hide something, but hides nothing. No message quotes the text concerned. */
import type { DiagnosticCode } from '../diagnostic-codes.ts'
import type { Comments } from './find-comments.ts'
import { hidingWords, privateTitles } from '../word-lists/privacy.ts'
import { buildWordPattern } from '../word-lists/word-pattern.ts'

export interface SourceWarning {
  offset: number
  message: string
  code: DiagnosticCode
  isNotice?: boolean
}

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
    /^[ \t>]*\\begin\{solution(?:or\w+|box)?\}|\\ifprintanswers\b/gm,
    'this LaTeX solution is public. To hide it, use \\begin{comment} … \\end{comment}',
  ],
]

/**
 * @param text Markdown
 * @param markup the same with code and comments masked
 * @param comments its comments
 */
export function findNearMisses(text: string, markup: string, comments: Comments): SourceWarning[] {
  const markers = [...comments.html, ...comments.hidden].filter(({ start, end }) => {
    const content = end - start > MAX_MARKER_LENGTH ? '' : text.slice(start, end)
    const words = content.replace(/^\P{L}+|\P{L}+$/gu, '')
    if (RE_RANGE_COMMENT.test(words)) return !/^<!--\s*slide:/.test(content)
    // `<!-- note: -->` is an empty speaker note.
    return RE_HIDING_COMMENT.test(words) && !/^<!--\s*note:/.test(content)
  })
  const createWarning = (offset: number, message: string): SourceWarning => ({ offset, message, code: 'not-hidden' })
  return [
    ...markers.map(({ start }) => createWarning(start, `this comment doesn't hide the text around it. ${HIDING_FIX}`)),
    ...MARKUP.flatMap(([pattern, message]) =>
      Array.from(markup.matchAll(pattern), ({ index }) => createWarning(index, message)),
    ),
    ...comments.unclosed.map(({ start, end }): SourceWarning => ({
      offset: start,
      message: `${text.slice(start, end)} is never closed. Close the comment, or put the marker in backticks to show it`,
      code: 'unclosed-comment',
    })),
    ...comments.hidden
      .filter(span => isOperatorPair(text, span))
      .map(({ start }): SourceWarning => ({
        offset: start,
        message: 'the text between %% and %% is a comment, so it is hidden. If %% is an operator, put it in backticks',
        code: 'ambiguous-comment',
      })),
  ]
}

/** A number, a one-letter or compound name, or a bracket. */
const RE_LEFT_OPERAND = /(?:[\d)\]]|(?<![\p{L}'’])\p{L}|\w[_.$]\w+) ?$/u
const RE_RIGHT_OPERAND = /^ ?(?:-?\d|\(|\p{L}(?![\p{L}'’])|\w+[_(]\w)/u
const CONTEXT_LENGTH = 40

/** Whether the markers of a `%%` comment look like R's modulo, Jupyter's cell magics, or mentions of either. */
function isOperatorPair(text: string, { start, end, unclosed }: Comments['hidden'][number]): boolean {
  if (unclosed || !text.startsWith('%%', start)) return false
  const markers = [start, end - 2].map(at => ({
    left: text.slice(Math.max(0, at - CONTEXT_LENGTH), at),
    right: text.slice(at + 2, at + 2 + CONTEXT_LENGTH),
  }))
  const spansParagraphs = /\n[ \t]*\n/.test(text.slice(start, end))
  return (
    markers.some(({ left, right }) => RE_LEFT_OPERAND.test(left) && RE_RIGHT_OPERAND.test(right)) ||
    markers.some(({ left, right }) => /^ (?:operator|sign)\b/i.test(right) || /(?:operator|opérateur) $/i.test(left)) ||
    markers.every(({ left, right }) => /\p{L} ?$/u.test(left) && /^ ?\d/.test(right)) ||
    markers.every(({ left, right }) => /(?:^|\s)$/.test(left) && /^\p{L}/u.test(right)) ||
    (spansParagraphs && markers.every(({ left, right }) => /\S ?$/.test(left) && /^ ?\S/.test(right)))
  )
}
