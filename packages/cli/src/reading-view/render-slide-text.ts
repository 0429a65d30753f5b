import { createMarkdownExit } from 'markdown-exit'
import { stripHiddenMarkup } from '../deck/strip-hidden-markup.ts'
import { extractTemplate } from '../deck/tags/extract-template.ts'
import { parseTags } from '../deck/tags/parse-tags.ts'
import { escapeHtml } from '../site/meta-tags.ts'
import { replaceFences } from '../slidev/fences/find-fences.ts'
import { extractHtmlText } from './html-text.ts'

const RE_SLOT_MARKER = /^::[\w.:-]+::[ \t]*$/gm
const RE_UNSHOWN = /<!--[\s\S]*?(?:-->|$)|<(script|style)\b[\s\S]*?(?:<\/\1>|$)/gi
const RE_WEB_URL = /^(?:https?:\/\/|mailto:)/i
const RE_TITLE = /^<h1>(.*)<\/h1>\n/m
const RE_SUBHEADING = /<h\d>(.*)<\/h\d>/g
const RE_EMPTY_PARAGRAPH = /<p>\s*<\/p>\n?/g

const markdown = createMarkdownExit({ html: true })

// Of a slide's own HTML, only the text is kept, because the reading view has neither its components nor its styles.
Object.assign(markdown.renderer.rules, {
  html_block: (tokens, index) => toParagraphs(extractHtmlText(tokens[index]!.content.replace(RE_UNSHOWN, ''))),
  html_inline: (tokens, index) => (tokens[index]!.content.startsWith('<br') ? ' ' : ''),
  image: () => '',
  link_open(tokens, index) {
    const url = tokens[index]!.attrGet('href') ?? ''
    return RE_WEB_URL.test(url) ? `<a href="${escapeHtml(url)}">` : '<a>'
  },
} satisfies typeof markdown.renderer.rules)

export function toParagraphs(text: string): string {
  return text.replace(/.+/g, line => `<p>${escapeHtml(line)}</p>`)
}

/** Ends before an element that the slide may never show. */
function keepCertainLines(source: string): string {
  const tags = parseTags(extractTemplate(source))
  const line = tags.find(({ mayBeHidden, hasChildren }) => mayBeHidden && hasChildren)?.line ?? Infinity
  return source
    .split('\n')
    .slice(0, line - 1)
    .join('\n')
}

/** Renders the text that a slide shows, without its pictures. The title is plain text. */
export function renderSlideText(source: string): { title: string; html: string } {
  const shown = keepCertainLines(stripHiddenMarkup(replaceFences(source, () => '')))
  const html = markdown.render(shown.replace(RE_SLOT_MARKER, ''))

  return {
    title: extractHtmlText(RE_TITLE.exec(html)?.[1] ?? ''),
    html: html
      .replace(RE_TITLE, '')
      .replace(RE_SUBHEADING, '<p><strong>$1</strong></p>')
      .replace(RE_EMPTY_PARAGRAPH, ''),
  }
}
