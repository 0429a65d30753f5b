/** Prints blocks as plain Markdown for people and models to read and copy. Slides use `serialize/`, which escapes far more. */
import type { Code, Image, Link, List, Nodes } from 'mdast'
import type { CitedArticle } from './cited-article.ts'
import { toPlainText } from '../model/nodes.ts'
import { isParent } from '../model/tree.ts'
import { formatLineSteps } from '../text/code/line-ranges.ts'
import { resolveCodeLanguage } from '../text/code/resolve-language.ts'

export interface PrintOptions {
  /** Each image's URL as an outline must write it, by its resolved URL. */
  imagePaths: ReadonlyMap<string, string>
  /** Escapes text that would be read as markup, for output that is parsed again. */
  isEscaped?: boolean
  /** Keeps long and relative links too, for text that isn't put on a slide as it is. */
  keepsAllLinks?: boolean
  /** Keeps the titles of images, links and code blocks. */
  keepsTitles?: boolean
  /** Keeps the checkboxes of tasks, and marks a quiz's correct choices. */
  keepsCheckboxes?: boolean
  /** Adds a comment with its size after each of these images. */
  imageSizes?: CitedArticle['imageSizes']
}

/** Brackets get entities, because `\[` and `\(` would start a formula. */
function escapeText(text: string): string {
  return text
    .replace(/[\\`*<$|~]|(?<![\p{L}\d])_|_(?![\p{L}\d])|&(?=#?\w+;)|\{(?=[{%#/>:-])|%(?=%)/gu, '\\$&')
    .replace(/\](?=[([{:])|\[(?=[\^[])/g, bracket => `&#${bracket.charCodeAt(0)};`)
}

/** A paragraph must not start like a heading, a list item or a quote. */
function escapeStart(text: string): string {
  return text.replace(/^[#>+-]/, '\\$&').replace(/^(\d+)([.)] )/, '$1\\$2')
}

function createFence(code: string, minimum: number): string {
  const longest = Math.max(0, ...(code.match(/`+/g) ?? []).map(({ length }) => length))
  return '`'.repeat(Math.max(minimum, longest + 1))
}

/** Nobody would type a longer URL from a slide, and it makes the text hard to read. */
const RE_SHORT_URL = /^https?:.{1,70}$/i

/** An anchor means nothing outside its page, and an embedded file can be megabytes long. */
const RE_NOT_A_PAGE = /^(?:#|data:|$)/i

function isPrinted(url: string, { keepsAllLinks }: PrintOptions): boolean {
  return keepsAllLinks ? !RE_NOT_A_PAGE.test(url) : RE_SHORT_URL.test(url)
}

function formatTitle(title: string | null | undefined, { keepsTitles }: PrintOptions): string {
  return title && keepsTitles ? ` ${JSON.stringify(title.replace(/\s*\n\s*/g, ' '))}` : ''
}

function formatTarget(url: string, { title }: Image | Link, options: PrintOptions): string {
  return (/[\s()]/.test(url) ? `<${url}>` : url) + formatTitle(title, options)
}

function formatSize({ url }: Image, { imageSizes }: PrintOptions): string {
  const size = imageSizes?.get(url)
  return size ? ` <!-- ${Math.round(size.width)}×${Math.round(size.height)} px -->` : ''
}

function formatCheckbox({ children, data }: List, index: number, { keepsCheckboxes }: PrintOptions): string {
  const isChecked = data?.answerKey?.includes(true) ? data.answerKey[index] : children[index]!.checked
  if (!keepsCheckboxes || typeof isChecked !== 'boolean') return ''
  return isChecked ? '[x] ' : '[ ] '
}

export function printMarkdown(node: Nodes, options: PrintOptions): string {
  const printChildren = (separator = '') =>
    isParent(node) ? node.children.map(child => printMarkdown(child, options)).join(separator) : ''
  const printText = (text: string) => (options.isEscaped ? escapeText(text) : text).replace(/\n/g, ' ')
  const wrap = (marker: string) => printChildren().replace(/\S(?:.*\S)?/s, inner => marker + inner + marker)
  switch (node.type) {
    case 'text':
      return printText(node.value)
    case 'break':
      return ' '
    case 'paragraph':
      return options.isEscaped ? escapeStart(printChildren().trim()) : printChildren().trim()
    case 'heading':
    case 'tableCell':
      return printChildren().trim()
    case 'strong':
      return wrap('**')
    case 'emphasis':
      return wrap('*')
    case 'delete':
      return wrap('~~')
    case 'inlineCode': {
      const [ticks, space] = [createFence(node.value, 1), node.value.includes('`') ? ' ' : '']
      return ticks + space + node.value.replace(/\n/g, ' ') + space + ticks
    }
    case 'inlineMath':
      return `$${node.value}$`
    case 'math':
      return `$$\n${node.value}\n$$`
    case 'link':
      return isPrinted(node.url, options)
        ? `[${printChildren()}](${formatTarget(node.url, node, options)})`
        : printChildren()
    case 'image': {
      const path = options.imagePaths.get(node.url)
      return path === undefined
        ? printText(node.alt ?? '')
        : `![${printText(node.alt ?? '')}](${formatTarget(path, node, options)})${formatSize(node, options)}`
    }
    case 'code': {
      const fence = createFence(node.value, 3)
      return `${fence}${printFenceInfo(node, options)}\n${node.value}\n${fence}`
    }
    case 'blockquote':
      return printChildren('\n\n').replace(/^/gm, '> ').replace(/ $/gm, '')
    case 'list':
      return node.children
        .map((item, at) => {
          const marker = node.ordered ? `${(node.start ?? 1) + at}. ` : '- '
          const text = formatCheckbox(node, at, options) + printMarkdown(item, options)
          return marker + text.replace(/\n(?=.)/g, `\n${' '.repeat(marker.length)}`)
        })
        .join('\n')
    case 'listItem':
      return printChildren(node.children.slice(1).every(({ type }) => type === 'list') ? '\n' : '\n\n')
    case 'table': {
      const rows = node.children.map(row => printMarkdown(row, options))
      return rows.toSpliced(1, 0, `|${' --- |'.repeat(node.children[0]?.children.length ?? 1)}`).join('\n')
    }
    case 'tableRow':
      return `| ${node.children.map(cell => printMarkdown(cell, options).replace(/(?<!\\)\|/g, '\\|')).join(' | ')} |`
    default:
      return printText(toPlainText(node))
  }
}

/** Without its marks, a diff would read as one version of the code. */
function printFenceInfo({ lang, data }: Code, { keepsTitles }: PrintOptions): string {
  const { added = [], removed = [], highlights = [] } = data?.marks ?? {}
  const options = [
    keepsTitles && data?.title && `[${data.title}]`,
    highlights.length > 0 && formatLineSteps(highlights),
    removed.length > 0 && `del=${formatLineSteps([removed])}`,
    added.length > 0 && `ins=${formatLineSteps([added])}`,
    data?.startLine !== undefined && `showLineNumbers=${data.startLine}`,
  ].filter(Boolean)

  // `lang` can have options of its own, as in `js{2}`.
  return options.length > 0 ? [resolveCodeLanguage(lang ?? '') ?? 'text', ...options].join(' ') : (lang ?? '')
}
