import type { HiddenSpan, Span } from './spans.ts'
import { parseFormulaAt } from '../markdown/extract-formulas.ts'
import { createSearch, RE_NEXT_HEADING } from './spans.ts'

interface CommentSyntax {
  opening: RegExp
  closing: RegExp
  /** The opening marker is never ordinary text, so a missing closing marker is an error by the author. */
  isUnambiguous?: boolean
  /** `{% raw %}` makes it literal text. */
  isTemplateTag?: boolean
}

const COMMENT_SYNTAXES: CommentSyntax[] = [
  // Obsidian. `%%{` is a Mermaid directive, and `100%%` is a format string.
  { opening: /^[ \t>]*%%[ \t]*$/, closing: /%%/, isUnambiguous: true },
  { opening: /(?<!\S)%%(?!\{)|(?<![\d%{}])%%(?=[^\n%{]{1,500}%%)/, closing: /%%/ },
  // CriticMarkup: comments and deletions. `x^{--}` is TeX.
  { opening: /\{>>/, closing: /<<\}/, isUnambiguous: true },
  { opening: /(?<![\^_])\{--(?!\})/, closing: /--\}/ },
  // kramdown
  { opening: /\{::comment\}/, closing: /\{:\/(?:comment)?\}/, isUnambiguous: true },
  // MDX. `{/*,/var/*}` is a shell's list of paths.
  { opening: /(?<!\{)\{\/\*(?!(?:[./][\w./*-]{0,80})?,[.~]{0,2}\/[^\s{}]{0,200}\})/, closing: /\*\/\}/ },
  // LaTeX
  { opening: /\\begin\{comment\}/, closing: /\\end\{comment\}/, isUnambiguous: true },
  { opening: /\\iffalse\b/, closing: /\\(?:fi|else)\b/ },
  // Org
  { opening: /@@comment:/, closing: /@@/ },
  // Link definitions used as comments
  { opening: /^[ \t>]*\[(?:\/\/|comment)\]:[ \t]*(?:#|<>)[ \t]+(?=\(.*\)[ \t]*$|".*"[ \t]*$)/, closing: /$/m },
  // Liquid, Hugo, Jinja, Handlebars and EJS
  { opening: /\{%-?\s*comment\s*-?%\}/, closing: /\{%-?\s*end_?(?:comment)?\s*-?%\}/, isTemplateTag: true },
  // `{%` above `#1` is a TeX macro.
  { opening: /\{%-?\s*#(?!\d)/, closing: /%\}/, isTemplateTag: true },
  { opening: /\{\{[<%]\s*comment\s*[>%]\}\}/, closing: /\{\{[<%]\s*\/\s*comment\s*[>%]\}\}/, isTemplateTag: true },
  { opening: /\{\{(?:- )?\/\*/, closing: /\*\/(?: -)?\}\}/, isTemplateTag: true },
  { opening: /(?<![$\\{])\{#-?(?=\s)/, closing: /#\}/, isTemplateTag: true },
  { opening: /\{\{!--/, closing: /--\}\}/, isTemplateTag: true },
  { opening: /<%#/, closing: /%>/, isTemplateTag: true },
]

/** An HTML comment, a display formula or a Liquid `raw` tag. */
const RE_CONTEXT = /<!--|\$\$(?:[^$\n]|\n(?![ \t]*\n)){1,5000}\$\$|\{%-?\s*(?:end)?raw\s*-?%\}/
const RE_OPENING = new RegExp(
  `(?<!\\\\)(?:${COMMENT_SYNTAXES.map(({ opening }) => `(${opening.source})`).join('|')}|${RE_CONTEXT.source})`,
  'gm',
)

export interface Comments {
  hidden: HiddenSpan[]
  /** HTML comments are reported separately: they can be directives. */
  html: Span[]
  /** Opening markers that hide nothing, or too much, because their closing marker is missing. */
  unclosed: Span[]
}

/** Whether a text may have a comment of any syntax, even if that is in code. */
export function hasCommentOpening(text: string): boolean {
  return text.search(RE_OPENING) >= 0
}

/**
 * Finds the comments of all supported syntaxes in one pass, so that markers inside a comment have no effect.
 * @param text Markdown with all code masked
 * @param withInlineCode the same with only code blocks masked: a stray backtick in a comment must not hide its end
 */
export function findComments(text: string, withInlineCode: string): Comments {
  const comments: Comments = { hidden: [], html: [], unclosed: [] }
  const closings = COMMENT_SYNTAXES.map(({ closing }) =>
    createSearch(withInlineCode, new RegExp(`(?<!\`)${closing.source}|${closing.source}(?!\`)`, closing.flags)),
  )
  const findHtmlStart = createSearch(text, /<!--/)
  const findHtmlEnd = createSearch(withInlineCode, /-->/)
  const findHeading = createSearch(text, RE_NEXT_HEADING)

  const regex = new RegExp(RE_OPENING)
  let isRaw = false
  for (let match = regex.exec(text); match; match = regex.exec(text)) {
    const marker = match[0].replace(/^[ \t>]+/, '')
    const start = match.index + match[0].length - marker.length
    const index = match.slice(1).findIndex(group => group !== undefined)
    const syntax = COMMENT_SYNTAXES[index]

    if (marker === '<!--') {
      const end = findHtmlEnd(start + 2)?.end
      if (end !== undefined && end <= (findHtmlStart(start + 1)?.start ?? end)) {
        comments.html.push({ start, end })
        regex.lastIndex = end
      } else {
        comments.unclosed.push({ start, end: regex.lastIndex })
      }
    } else if (marker.startsWith('$$')) {
      // Two price ranges can have a comment between them.
      if (!parseFormulaAt(text, start)) regex.lastIndex = start + '$$'.length
    } else if (!syntax) {
      isRaw = !marker.includes('end')
    } else if (!(isRaw && syntax.isTemplateTag)) {
      const closing = closings[index]!(regex.lastIndex)
      if (closing || syntax.isUnambiguous) {
        regex.lastIndex = closing?.end ?? findHeading(start)?.start ?? text.length
        comments.hidden.push({ start, end: regex.lastIndex, [closing ? 'marker' : 'unclosed']: marker.trim() })
      } else if (isCommentStart(text, start, marker)) {
        comments.unclosed.push({ start, end: regex.lastIndex })
      }
    }
  }
  return comments
}

/** An unclosed `%%` or `{--` is ordinary text, unless the `%%` starts a line or follows a sentence. */
function isCommentStart(text: string, start: number, marker: string): boolean {
  if (marker !== '%%') return marker !== '{--'
  return /(?:^|\n|[.!?] )%% \p{L}/u.test(text.slice(Math.max(0, start - 2), start + 4))
}
