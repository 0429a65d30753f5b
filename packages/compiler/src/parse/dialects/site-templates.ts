import type { TextEdit } from '../../text/apply-edits.ts'
import type { Span } from '../scanner/spans.ts'
import type { Dialect, TagContext } from './dialect.ts'
import type { CollectedContent } from './shared/collected-content.ts'
import type { TemplateTag } from './shared/template-tags.ts'
import { PANES_END } from '../../model/sentinel-characters.ts'
import { listTagOptions, parseInclude } from '../includes/parse-include.ts'
import { collectFootnote, collectInclude, omitTag } from './shared/collected-content.ts'
import { formatBoldTitle, formatFenceOptions, formatPaneStart } from './shared/format-markdown.ts'
import { findLineStart, getLinePrefix, isAloneOnLine } from './shared/lines.ts'
import {
  getTabNames,
  getTagFile,
  getTagImage,
  getTagInlineText,
  getTagSentences,
  getTagTitle,
  getTagUrl,
  getWrapperTitle,
  parseTagArguments,
} from './shared/tag-arguments.ts'
import { createClosingTagLookup, parseInnerArguments, RE_TEMPLATE_TAG } from './shared/template-tags.ts'

const RE_NAME = /^(\/?)\s*([\w.][\w./-]*)/
const RE_CODE_NAME =
  /^(?:highlight|code\w*(?:-(?:toggle|block))?|terminal|console|prism|sourcecode|mermaid|cmd|shell)$/i
const RE_MATH_NAME = /^(?:math|katex|mathjax|latex)$/i
const RE_URL_NAME = /^(?:ref|relref|link|post_url|url|url_for|asset_path|static|asset|baseurl|abslink|rellink)$/i
const RE_IGNORED_NAME =
  /^(?:assign|if\w*|elsif|elif|else|endif|unless|endunless|for|endfor|capture|endcapture|set|case|when|endcase|import|extends|block|endblock|cycle|break|continue|toc|br|hr|clear|clearfix|line_break|more|icon|octicon|fa|fas|fab|emoji|anchor|space|vspace|pagebreak|newpage)$/i
/** Names of tab or column groups, and of their panes. */
const RE_PANE_GROUP = /^(?:tabs|tabpane|tab-?group|columns|cols|row|cards|card-?group)$/i
const RE_PANE = /^(?:tab|tab-?item|column|col|card)$/i
/** Tags that include a file, even when used inline. */
const RE_INCLUDE_NAME =
  /include|snippet|readfile|code_?sample|codenew|codefile|code_from|literal|import|embed_?(?:code|file)|subfile|example|file/i
/** Variables that only the site's templates can resolve. */
const RE_VARIABLE =
  /^(?:site|page|include|config|params|section|post|layout|jekyll|paginator|macros|resource|baseurl|base_url|root_url|\.Site|\.Page)\b/
/** What follows a pane's `{{ end }}` if its group goes on. */
const RE_NEXT_PANE = /^\s*\{\{-?\s*(?:tab|col|card|end)/i
/** The text before a tag in a link's destination or an attribute. */
const RE_URL_START = /(?:\]\(\s*|=["'])[^\s"')]*$/
/** A link definition up to its destination. Footnotes look the same, but for their caret. */
const RE_DEFINITION_START = /^[ \t>]*\[[^\]^][^\]]*\]:[ \t]*$/
const RE_DEFINITION_END = /^[ \t]*(?:\n|$|(?<=[ \t])(?:["'(]|<!--))/
const VIDEOS: Record<string, string> = { youtube: 'https://youtu.be/', vimeo: 'https://vimeo.com/' }

/** A tag and its offsets, before its name is known. */
type FoundTag = Span & Pick<TemplateTag, 'tag' | 'line' | 'isAlone'>

/** What replaces the tags of a wrapper whose content isn't Markdown. */
interface VerbatimDelimiters {
  opens: string
  closes: string
  isDropped?: boolean
}

/**
 * Converts template tags to Markdown, preserving line numbers. Wrappers are replaced by a bold title and their content,
 * figures by images, highlighted code by fences, and file references by includes. An inline tag's text stays in place
 * or, if it is long, becomes a footnote. In code, only `raw` tags are removed.
 */
function getTemplateTagEdits(context: TagContext): TextEdit[] {
  const { text, codeAt, lineAt, collected } = context
  const findClosing = createClosingTagLookup(text)
  const edits: TextEdit[] = []
  let skipTo = 0
  let tabNames: string[] = []

  for (const { 0: tag, 1: short, 2: liquid, 3: output, index: start } of text.matchAll(RE_TEMPLATE_TAG)) {
    if (start < skipTo) continue

    const end = start + tag.length
    const replaceWith = (replacement: string) => edits.push({ start, end, replacement })
    const inner = stripTrimMarkers(short ?? liquid ?? '')
    const [opening = '', slash, name = ''] = RE_NAME.exec(inner) ?? []
    if (codeAt(start) !== undefined) {
      if (name === 'raw' || name === 'endraw') replaceWith('')
      continue
    }

    const found: FoundTag = { tag, start, end, line: lineAt(start), isAlone: isAloneOnLine(text, start, end) }
    if (output !== undefined) {
      const replacement = convertOutputTag(output, found, context)
      if (replacement !== undefined) replaceWith(replacement)
      continue
    }
    if (name === '' || slash === '/' || name.startsWith('end')) {
      replaceWith(found.isAlone && RE_PANE_GROUP.test(name.replace(/^end_?/, '')) ? PANES_END : '')
      continue
    }

    const args = parseInnerArguments(inner.slice(opening.length))
    if (RE_PANE_GROUP.test(name)) tabNames = getTabNames(args)
    if (RE_PANE.test(name) && tabNames.length > 0 && getTagTitle(args) === undefined)
      args.named.set('title', tabNames.shift()!)

    const closing = findClosing(name, end)
    const isInUrl = RE_URL_START.test(text.slice(Math.max(0, start - 100), start))
    const template: TemplateTag = { ...found, name, args, isInUrl, content: closing && text.slice(end, end + 200) }
    const delimiters = closing && getVerbatimDelimiters(template, text.slice(end, closing.start))
    if (delimiters) {
      edits.push(...replaceDelimiters(text, found, closing, delimiters))
      skipTo = closing.end
    } else {
      replaceWith(convertOrOmitTag(template, collected))
    }
  }
  return edits
}

/** Removes the dashes with which a tag trims the white space around it. */
function stripTrimMarkers(inner: string): string {
  return inner.replace(/^-|-$/g, '').trim()
}

function replaceDelimiters(text: string, opening: FoundTag, closing: Span, delimiters: VerbatimDelimiters): TextEdit[] {
  const { start, end, isAlone } = opening
  const { opens, closes, isDropped } = delimiters

  // Indent the closing fence like the opening one.
  const indent = getLinePrefix(text, start)
  const lineStart = findLineStart(text, closing.start)
  const isMoved =
    isAlone && lineStart > end && getLinePrefix(text, closing.start).trim() === '' && /^[ \t]*$/.test(indent)

  const edits = [
    { start, end, replacement: opens },
    isMoved ? { ...closing, start: lineStart, replacement: indent + closes } : { ...closing, replacement: closes },
  ]
  return isDropped ? [...edits, { start: end, end: closing.start, replacement: '' }] : edits
}

/** Converts an MDN link macro such as `{{jsxref("Array.map()", "map()")}}` to its label. Badge macros are dropped. */
function convertMdnMacro(inner: string): string | undefined {
  if (/^\w+_inline$/i.test(inner)) return ''
  const [, name = '', rawArgs = ''] = /^(\w+)\(\s*(["'].*["'])\s*\)$/.exec(inner) ?? []
  const [first, label] = parseTagArguments(rawArgs).positional
  if (first === undefined) return undefined
  if (/^HTMLElement$/i.test(name)) return `\`<${first}>\``
  return /xref$/i.test(name) ? `\`${label ?? first}\`` : (label ?? first)
}

/** Reports a variable only if it would be visible text, and not part of a URL or the page's own title. */
function omitVariable({ tag, start, end, line, isAlone }: FoundTag, { text, collected }: TagContext): string {
  const before = text.slice(Math.max(findLineStart(text, start), start - 200), start)
  const after = text.slice(end, end + 200)
  // A definition without a destination would be a paragraph.
  if (RE_DEFINITION_START.test(before) && RE_DEFINITION_END.test(after)) return '<>'

  const isHidden = /^#{1,6}[ \t]+$|(?:\]\(|\]:[ \t]|=["']?|\/|<)[^\s"')]*$/.test(before) || /^\/\w/.test(after)
  const isParagraph = isAlone && /^[ \t]*(?:\n[ \t]*\n|\n?$)/.test(after)
  return isHidden ? '' : omitTag(collected, { tag, line, isBlock: isParagraph && startsParagraph(text, start) })
}

function startsParagraph(text: string, start: number): boolean {
  return /(?:^|\n[ \t]*\n)[ \t]*$/.test(text.slice(Math.max(0, start - 200), start))
}

function convertOrOmitTag(template: TemplateTag, collected: CollectedContent): string {
  const { tag, line, name, isAlone } = template
  const isBlock = isAlone || RE_INCLUDE_NAME.test(name)
  return convertTagToMarkdown(template, collected) ?? omitTag(collected, { tag, line, isBlock })
}

/**
 * Converts an output tag: `{{ "/img/x.png" | relative_url }}` → `/img/x.png`. Site variables are omitted. An unknown
 * expression is a tag if it is alone on its line; inside a sentence it may be the author's text.
 */
function convertOutputTag(output: string, found: FoundTag, context: TagContext): string | undefined {
  const { text, collected } = context
  const { tag, end, line, isAlone } = found
  const endsPanes = isAlone && /^-?\s*end\b/.test(output) && !RE_NEXT_PANE.test(text.slice(end, end + 200))
  if (endsPanes) return PANES_END

  const inner = stripTrimMarkers(output)
  const literal = /^(["'])(.*?)\1\s*(?:\||$)/.exec(inner)
  if (literal) return literal[2]!

  const inclusion = isAlone ? parseInclude(tag, line) : undefined
  if (inclusion) return collectInclude(collected, inclusion)

  const [, name = '', rawArgs = ''] = /^(\w+)\((.*)\)$/s.exec(inner) ?? []
  const args = parseTagArguments(rawArgs)
  if (name && (isAlone || args.named.size > 0)) return convertOrOmitTag({ ...found, name, args }, collected)

  const macroText = isAlone ? undefined : convertMdnMacro(inner)
  if (macroText !== undefined) return macroText
  if (RE_VARIABLE.test(inner)) return omitVariable(found, context)
  if (!isAlone) return undefined

  const [, wrapper = '', title = ''] = /^(\w+)\s+"([^"]+)"/.exec(inner) ?? []
  if (RE_PANE.test(wrapper)) return formatPaneStart(title)
  return /^(?:end|\/|#)/.test(inner) || RE_PANE_GROUP.test(wrapper)
    ? ''
    : omitTag(collected, { tag, line, isBlock: true })
}

/** Returns replacement delimiters for wrappers whose content isn't Markdown: code, math, scripts and raw text. */
function getVerbatimDelimiters({ name, args, isAlone }: TemplateTag, inner: string): VerbatimDelimiters | undefined {
  if (name === 'raw') return { opens: '', closes: '' }
  if (/^(?:java)?script$/i.test(name)) return { opens: '', closes: '', isDropped: true }
  if (RE_MATH_NAME.test(name) && !/\$|\\[([]/.test(inner))
    return isAlone ? { opens: '$$', closes: '$$' } : { opens: '$', closes: '$' }
  if (!RE_CODE_NAME.test(name) || /^\s*(?:```|~~~)/m.test(inner)) return undefined
  if (!inner.includes('\n')) return { opens: '`` ', closes: ' ``' }

  const fence = '`'.repeat(Math.max(3, ...[...inner.matchAll(/`+/g)].map(([run]) => run.length + 1)))
  const language =
    name === 'mermaid'
      ? name
      : (args.named.get('lang') ??
        args.named.get('language') ??
        args.positional.find(value => /^[a-z][\w+#-]*$/i.test(value)) ??
        '')
  const options = name === 'highlight' ? formatHighlightOptions(args, language) : ''
  return {
    opens: `${fence}${language}${options && ` ${options}`}${/^[ \t]*\n/.test(inner) ? '' : '\n'}`,
    closes: `${/\n[ \t]*$/.test(inner) ? '' : '\n'}${fence}`,
  }
}

/** Hugo has its options in one string, and Jekyll as arguments. */
function formatHighlightOptions({ named, positional }: TemplateTag['args'], language: string): string {
  const words = positional.filter(value => value !== language).map(value => value.replaceAll(/[`\n]/g, ' '))
  const pairs = [...named].filter(([, value]) => value !== language)
  return [...words, formatFenceOptions(pairs)].join(' ').trim()
}

function getVideoLink(name: string, { named, positional }: TemplateTag['args']): string | undefined {
  const site = Object.entries(VIDEOS).find(([known]) => name.toLowerCase().includes(known))?.[1]
  const id = named.get('id') ?? named.get('code') ?? positional[0]
  return site && id && /^[\w-]+$/.test(id) ? `<${site}${id}>` : undefined
}

/** Converts a tag to Markdown. Returns undefined if only the site can render it. */
export function convertTagToMarkdown(template: TemplateTag, collected: CollectedContent): string | undefined {
  const { name, args, tag, line, isAlone, isInUrl, content } = template
  if (isInUrl && name === 'param') return ''
  // Hexo's link tags put the label after the page name.
  if (!isInUrl && /link$/i.test(name) && args.positional.length > 1) {
    const [url = '', ...sentences] = args.positional
    return /^https?:/.test(url) ? `[${sentences[0]}](<${url}>)` : sentences.join(' ')
  }
  if (isInUrl || RE_URL_NAME.test(name))
    return encodeURI(args.positional.filter(value => !RE_IGNORED_NAME.test(value)).join(' ')).replace(/[()]/g, '')
  if (RE_IGNORED_NAME.test(name) || RE_PANE_GROUP.test(name)) return ''

  const image = getTagImage(args) ?? getVideoLink(name, args)
  if (image !== undefined) return image
  if (RE_PANE.test(name) && isAlone) return formatPaneStart(getTagTitle(args) ?? '')

  if (content !== undefined) {
    const title = getWrapperTitle(name, args)
    if (title === undefined) return ''
    return isAlone ? formatBoldTitle(title, content) : `${title} `
  }

  const page = isAlone ? getTagUrl(args) : undefined
  if (page !== undefined) return `<${page}>`

  const file = getTagFile(args)
  if (file !== undefined && (isAlone || RE_INCLUDE_NAME.test(name)) && !/\.html?$/i.test(file)) {
    const lang = args.named.get('lang') ?? args.named.get('language') ?? args.named.get('syntax')
    // The other words of Hexo's tag are its title.
    const options = listTagOptions(name === 'include_code' ? { ...args, positional: [] } : args, file)
    return collectInclude(collected, { address: file, options, lang, tag, line }, isAlone)
  }

  const sentences = getTagSentences(args).join(' ')
  const word = getTagInlineText(name, args)
  if (isAlone || sentences === '') return sentences || word
  return word !== undefined && word.length <= 40 ? word : collectFootnote(collected, sentences)
}

/** Tags of unsupported template languages, alone on their line. */
const RE_UNKNOWN = /^[ \t]*(?:<%.*%>|\[%.*%\]|\{\{\{.*\}\}\}|\{!.*!\})[ \t]*$/

/** Template tags of Hugo, Zola, Jekyll, Hexo, Eleventy and similar generators. */
export const siteTemplates: Dialect = {
  name: 'templates',
  selectors: {
    markup: [
      // Hugo, and Zola or MDN.
      /\{\{[<%]-?\s*[\w/][^\n]{0,500}?(?:[>%]\}\}|=")|\{\{[<%]\s*\w+\s*\n/,
      /\{\{-?\s*\w+\(\s*(?:\w+=|["'][^\n]{0,200}\)\s*\}\})/,
      // A comment that ends inside code, where the scanner doesn't look.
      /\{\{\/\*/,
      // Liquid. Inside a sentence, other tags may be its subject.
      /^[ \t>]*\{%-?[ \t]*\w+\b(?:[^\n]*%\}[ \t]*$|[^\n"']*["']|[ \t]*$)/m,
      /\{%-?\s*(?:end(?!if|for|unless|case|block|with|macro)\w+\s*-?%\}|(?:link|post_url|post_link|asset_\w+|include|cite|data)\s)/,
      /\{\{-?\s*(?:(?:site|page)\.\w|["'][^{}\n]*\|\s*(?:\w*url|prepend)\b)/,
      /^[ \t]*\{\{(?:#\w+ [^\n]*|-? ?end -?)\}\}[ \t]*$/m,
      new RegExp(RE_UNKNOWN, 'm'),
    ],
  },
  tags: getTemplateTagEdits,
  line: ({ line, at, collected }) =>
    RE_UNKNOWN.test(line) ? omitTag(collected, { tag: line.trim(), line: at, isBlock: true }) : undefined,
}
