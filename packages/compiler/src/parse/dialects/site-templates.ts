import type { TextEdit } from '../../text/apply-edits.ts'
import type { Dialect } from './dialect.ts'
import type { CollectedContent } from './shared/collected-content.ts'
import type { ClosingTag, TemplateTag } from './shared/template-tags.ts'
import { PANES_END } from '../../model/sentinel-characters.ts'
import { createLineLookup } from '../../text/line-lookup.ts'
import { parseInclude } from '../includes/parse-include.ts'
import { collectFootnote, collectInclude } from './shared/collected-content.ts'
import { formatBoldTitle, formatPaneStart } from './shared/pane-markers.ts'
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
import { createClosingTagLookup, isAloneOnLine, parseInnerArguments, RE_TEMPLATE_TAG } from './shared/template-tags.ts'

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
const VIDEOS: Record<string, string> = { youtube: 'https://youtu.be/', vimeo: 'https://vimeo.com/' }

/**
 * Converts template tags to Markdown, preserving line numbers. Wrappers are replaced by a bold title and their content,
 * figures by images, highlighted code by fences, and file references by includes. An inline tag's text stays in place
 * or, if it is long, becomes a footnote.
 * @param text Markdown
 * @param codeAt returns the end of the code containing an offset; in code only `raw` tags are removed
 * @param collected receives footnotes, includes and unsupported tags
 */
function getTemplateTagEdits(
  text: string,
  codeAt: (offset: number) => number | undefined,
  collected: CollectedContent,
): TextEdit[] {
  const edits: TextEdit[] = []
  const replace = (start: number, end: number, replacement: string) => void edits.push({ start, end, replacement })
  const findClosing = createClosingTagLookup(text)
  const lineAt = createLineLookup(text)
  let skipTo = 0
  let names: string[] = []
  for (const match of text.matchAll(RE_TEMPLATE_TAG)) {
    const start = match.index
    const end = start + match[0].length
    if (start < skipTo) continue
    const [rawTag, short, liquid, value] = match
    const inner = (short ?? liquid ?? '').replace(/^-|-$/g, '').trim()
    const [opening = '', slash, name] = RE_NAME.exec(inner) ?? []
    if (codeAt(start) !== undefined) {
      if (/^(?:end)?raw$/.test(name ?? '')) replace(start, end, '')
      continue
    }
    const alone = isAloneOnLine(text, start, end)
    const reportOmitted = () => {
      collected.omittedTags.push({ tag: rawTag, line: lineAt(start) })
      return ''
    }
    if (name === undefined) {
      const endsPanes =
        /^-?\s*end\b/.test(value ?? '') &&
        alone &&
        !/^\s*\{\{-?\s*(?:tab|col|card|end)/i.test(text.slice(end, end + 200))
      if (value === undefined || endsPanes) {
        replace(start, end, endsPanes ? PANES_END : '')
        continue
      }
      const expression = value.replace(/^-|-$/g, '').trim()
      const isVisible = isVisibleText(text, start, end)
      const replacement = convertOutputTag(
        expression,
        rawTag,
        alone,
        lineAt(start),
        collected,
        isVisible,
        reportOmitted,
      )
      if (replacement !== undefined) replace(start, end, replacement)
      continue
    }
    if (slash === '/' || name.startsWith('end')) {
      replace(start, end, RE_PANE_GROUP.test(name.replace(/^end_?/, '')) && alone ? PANES_END : '')
      continue
    }
    const tag: TemplateTag = {
      name,
      args: parseInnerArguments(inner.slice(opening.length)),
      start,
      end,
      isAlone: alone,
      closing: findClosing(name, end),
    }
    names = RE_PANE_GROUP.test(name) ? getTabNames(tag.args) : names
    if (RE_PANE.test(name) && names.length > 0 && getTagTitle(tag.args) === undefined)
      tag.args.named.set('title', names.shift()!)
    const wrapped = tag.closing && getVerbatimDelimiters(text, tag, tag.closing)
    if (wrapped !== undefined && tag.closing) {
      replace(start, end, wrapped.opens)
      // Indent the closing fence like the opening one.
      const indent = text.slice(text.lastIndexOf('\n', start - 1) + 1, start)
      const closesAt = text.lastIndexOf('\n', tag.closing.start - 1) + 1
      const isMoved =
        alone && closesAt > end && text.slice(closesAt, tag.closing.start).trim() === '' && /^[ \t]*$/.test(indent)
      replace(
        isMoved ? closesAt : tag.closing.start,
        tag.closing.end,
        isMoved ? indent + wrapped.closes : wrapped.closes,
      )
      if (wrapped.isDropped) replace(end, tag.closing.start, '')
      skipTo = tag.closing.end
      continue
    }
    replace(start, end, convertTagToMarkdown(tag, text, rawTag, lineAt(start), collected) ?? reportOmitted())
  }
  return edits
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

/** Whether a variable would be visible text, and not part of a URL or the page's own title. */
function isVisibleText(text: string, start: number, end: number): boolean {
  const before = text.slice(Math.max(0, text.lastIndexOf('\n', start - 1) + 1, start - 200), start)
  return (
    !/^#{1,6}[ \t]+$|(?:\]\(|\]:[ \t]|=["']?|\/|<)[^\s"')]*$/.test(before) && !/^\/\w/.test(text.slice(end, end + 2))
  )
}

/**
 * Converts an output tag: `{{ "/img/x.png" | relative_url }}` → `/img/x.png`. Site variables are omitted. An unknown
 * expression is a tag if it is alone on its line; inside a sentence it may be the author's text.
 */
function convertOutputTag(
  inner: string,
  rawTag: string,
  alone: boolean,
  line: number,
  collected: CollectedContent,
  isWord: boolean,
  reportOmitted: () => string,
): string | undefined {
  const literal = /^(["'])(.*?)\1\s*(?:\||$)/.exec(inner)
  if (literal) return literal[2]!
  const inclusion = alone ? parseInclude(rawTag, line) : undefined
  if (inclusion) return collectInclude(collected, inclusion)
  const [, name = '', rawArgs = ''] = /^(\w+)\((.*)\)$/s.exec(inner) ?? []
  const args = parseTagArguments(rawArgs)
  if (name && (alone || args.named.size > 0)) {
    const tag: TemplateTag = { name, args, start: 0, end: 0, isAlone: alone }
    return convertTagToMarkdown(tag, '', rawTag, line, collected) ?? reportOmitted()
  }
  const macroText = alone ? undefined : convertMdnMacro(inner)
  if (macroText !== undefined) return macroText
  if (RE_VARIABLE.test(inner)) return isWord ? reportOmitted() : ''
  if (!alone) return undefined
  const [, wrapper = '', title = ''] = /^(\w+)\s+"([^"]+)"/.exec(inner) ?? []
  if (RE_PANE.test(wrapper)) return formatPaneStart(title)
  return /^(?:end|\/|#)/.test(inner) || RE_PANE_GROUP.test(wrapper) ? '' : reportOmitted()
}

/** Returns replacement delimiters for wrappers whose content isn't Markdown: code, math, scripts and raw text. */
function getVerbatimDelimiters(
  text: string,
  { name, args, end, isAlone: alone }: TemplateTag,
  closing: ClosingTag,
): { opens: string; closes: string; isDropped?: boolean } | undefined {
  if (name === 'raw') return { opens: '', closes: '' }
  if (/^(?:java)?script$/i.test(name)) return { opens: '', closes: '', isDropped: true }
  if (!RE_MATH_NAME.test(name) && !RE_CODE_NAME.test(name)) return undefined
  const inner = text.slice(end, closing.start)
  if (RE_MATH_NAME.test(name) && !/\$|\\[([]/.test(inner))
    return alone ? { opens: '$$', closes: '$$' } : { opens: '$', closes: '$' }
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
  return {
    opens: `${fence}${language}${/^[ \t]*\n/.test(inner) ? '' : '\n'}`,
    closes: `${/\n[ \t]*$/.test(inner) ? '' : '\n'}${fence}`,
  }
}

function getVideoLink(name: string, { named, positional }: TemplateTag['args']): string | undefined {
  const site = Object.entries(VIDEOS).find(([known]) => name.toLowerCase().includes(known))?.[1]
  const id = named.get('id') ?? named.get('code') ?? positional[0]
  return site && id && /^[\w-]+$/.test(id) ? `<${site}${id}>` : undefined
}

/** Converts a tag to Markdown. Returns undefined if only the site can render it. */
export function convertTagToMarkdown(
  { name, args, start, end, closing, isAlone: alone }: TemplateTag,
  text: string,
  rawTag: string,
  line: number,
  collected: CollectedContent,
): string | undefined {
  const isInUrl = /(?:\]\(\s*|=["'])[^\s"')]*$/.test(text.slice(Math.max(0, start - 100), start))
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
  if (RE_PANE.test(name) && alone) return formatPaneStart(getTagTitle(args) ?? '')
  if (closing) {
    const title = getWrapperTitle(name, args)
    if (title === undefined) return ''
    return alone ? formatBoldTitle(title, text.slice(end, end + 200)) : `${title} `
  }
  const page = alone ? getTagUrl(args) : undefined
  if (page !== undefined) return `<${page}>`
  const file = getTagFile(args)
  if (file !== undefined && (alone || RE_INCLUDE_NAME.test(name)) && !/\.html?$/i.test(file)) {
    return collectInclude(
      collected,
      {
        address: file,
        lang: args.named.get('lang') ?? args.named.get('language') ?? args.named.get('syntax'),
        tag: rawTag,
        line,
      },
      alone,
    )
  }
  const sentences = getTagSentences(args).join(' ')
  const word = getTagInlineText(name, args)
  if (alone || sentences === '') return sentences || word
  return word !== undefined && word.length <= 40 ? word : collectFootnote(collected, sentences)
}

/** Tags of unsupported template languages, alone on their line. */
const RE_UNKNOWN = /^[ \t]*(?:<%.*%>|\[%.*%\]|\{\{\{.*\}\}\}|\{!.*!\})[ \t]*$/

/** Template tags of Hugo, Zola, Jekyll, Hexo, Eleventy and similar generators. */
export const siteTemplates: Dialect = {
  tags: getTemplateTagEdits,
  line({ line, at, collected }) {
    if (!RE_UNKNOWN.test(line)) return undefined
    collected.omittedTags.push({ tag: line.trim(), line: at })
    return ''
  },
}
