import type {
  Code,
  Emphasis,
  Heading,
  Image,
  InlineCode,
  Link,
  List,
  ListItem,
  Parents,
  PhrasingContent,
  RootContent,
  Strong,
  Table,
  Text,
} from 'mdast'
import type { Handle, Info, Join, State } from 'mdast-util-to-markdown'
import type { InlineMath, Math, RubyNode, ScriptNode } from '../../model/mdast.ts'
import type { SpanningCell } from '../../model/merged-cells.ts'
import type { TextTarget } from './escape.ts'
import { defaultHandlers, toMarkdown } from 'mdast-util-to-markdown'
import { readCaptions } from '../../layout/slides/captions.ts'
import { removeHtmlComments } from '../../model/html-comments.ts'
import { getItemMarker, hasOwnMarkers, separateNestedList } from '../../model/list-markers.ts'
import { isAudioFile, isMediaFile } from '../../model/media.ts'
import { hasMergedCells, joinMergedCells } from '../../model/merged-cells.ts'
import { toPlainText } from '../../model/nodes.ts'
import { getSignedText, hasDiffMarks } from '../../text/code/line-marks.ts'
import { formatLineSteps } from '../../text/code/line-ranges.ts'
import { DIFF_FLAG } from '../../text/code/line-start.ts'
import { resolveBlockLanguage } from '../../text/code/resolve-language.ts'
import { escapeSyntax } from '../../text/escape-syntax.ts'
import { toInlineTex } from '../../text/math/render-formula.ts'
import { columns } from '../../text/measure/geometry.ts'
import { getMaxImageWidth } from '../../text/measure/image-width.ts'
import { describeDrawing } from '../describe-drawing.ts'
import { getImageStyles } from '../image-styles.ts'
import { escapeText } from './escape.ts'

const optionsByTarget = { slide: createOptions('slide'), notes: createOptions('notes') }

/** Serializes blocks to Markdown with all text escaped. */
export function serializeBlocks(blocks: RootContent[], target: TextTarget): string {
  if (blocks.length === 0) return ''
  return toMarkdown({ type: 'root', children: blocks }, optionsByTarget[target]).trim()
}

/** Serializes inline content to one line. */
export function serializeInline(children: PhrasingContent[], target: TextTarget): string {
  return serializeBlocks([{ type: 'paragraph', children }], target)
}

function createOptions(target: TextTarget) {
  return {
    bullet: '-',
    bulletOther: '*',
    bulletOrdered: '.',
    listItemIndent: 'one',
    fences: true,
    rule: '*',
    setext: false,
    tightDefinitions: true,
    join: [separateNestedList] as Join[],
    handlers: {
      text: createTextHandler(target),
      emphasis: createEmphasisHandler('*', 'em'),
      strong: createEmphasisHandler('**', 'strong'),
      delete: createEmphasisHandler('~~', 'del'),
      inlineCode: createInlineCodeHandler(target),
      break: () => '<br>',
      ...(target === 'slide' && { list: serializeList }),
      heading: serializeHeading,
      link: serializeLink,
      // A table that is cut on its slide is whole in the notes, which show no images.
      image: (node: Image) =>
        target === 'notes' && node.data?.cellSize ? escapeText(node.alt ?? '', target, false) : serializeImage(node),
      inlineMath: serializeInlineMath,
      math: ({ value }: Math) => `$$ ${escapeTex(value)} $$`,
      code: createCodeHandler(target),
      table: (node: Table, parent: Parents | undefined, state: State, info: Info) =>
        target === 'slide' && hasMergedCells(node)
          ? serializeMergedTable(node)
          : serializeTable(node, parent, state, info),
      ruby: createRubyHandler(target),
      superscript: createScriptHandler('sup'),
      subscript: createScriptHandler('sub'),
      footnoteReference: (node: { label?: string | null; identifier: string }) =>
        `<sup class="footnote">${escapeSyntax(node.label ?? node.identifier)}</sup>`,
    } as unknown as Record<string, Handle>,
  } as const
}

function wrapMarker(item: ListItem): ListItem {
  const marker = getItemMarker(item)
  const [head, ...blocks] = item.children
  const [first, ...rest] = head?.type === 'paragraph' ? head.children : []
  if (!marker || first?.type !== 'text') return item
  const children: PhrasingContent[] = [
    { type: 'html', value: `<span class="list-marker">${marker.replace('(', '&#40;')}</span>` },
    { type: 'text', value: first.value.slice(marker.length) },
    ...rest,
  ]
  return { ...item, children: [{ type: 'paragraph', children }, ...blocks] }
}

/** Marks up letters and Roman numerals, so that they take the place of the bullets. */
function serializeList(node: List, parent: Parents | undefined, state: State, info: Info): string {
  const list = hasOwnMarkers(node) ? { ...node, children: node.children.map(wrapMarker) } : node
  return defaultHandlers.list(list, parent, state, info)
}

/** Always on one line: a multi-line heading would be underlined with dashes, which end a slide. */
function serializeHeading(node: Heading, _: Parents | undefined, state: State, info: Info): string {
  const content = state.containerPhrasing(node, { ...info, before: '# ', after: '\n' })
  return `${'#'.repeat(node.depth)} ${content.replaceAll(/\n */g, ' ')}`.trimEnd()
}

/** Leading white space is trimmed, even in a node of its own. */
function startsParagraph(node: Text, parent: Parents | undefined): boolean {
  if (parent?.type !== 'paragraph') return false
  return parent.children.find(child => child === node || child.type !== 'text' || child.value.trim() !== '') === node
}

function createTextHandler(target: TextTarget): Handle {
  return (node: Text, parent: Parents | undefined, { stack }: State, info: Info) => {
    const start = startsParagraph(node, parent)
    const opens = start && (info.before === '\n' || info.before === '' || info.before === '\n\n')
    const content = escapeText(node.value, target, opens || (start && !/\S/.test(info.before)))
    // In a list, "(c) 1492" is a choice, not a copyright notice.
    return stack.includes('listItem') ? content.replace(/^\((?=c\))/i, '\\(') : content
  }
}

/** Escapes anything that would end the formula, the notes or the slide early. */
function escapeTex(tex: string): string {
  let isOpen = false
  return tex
    .replace(/(?<!\\)\$/g, () => {
      isOpen = !isOpen
      return isOpen ? '\\(' : '\\)'
    })
    .replace(/-(?=->|-{2})|<(?=!--)/g, '$&{}')
}

const RE_UNESCAPED_BAR = /(?<!\\)\|/
const RE_JOINS_FORMULA = /^[\p{L}\p{N}$]/u

function serializeInlineMath(node: InlineMath, _: Parents | undefined, { stack }: State, { after }: Info): string {
  const value = toInlineTex(node.value)
  // The table parser removes one backslash before each bar, so a formula whose author escaped them needs no more.
  const splitsCell = stack.includes('tableCell') && RE_UNESCAPED_BAR.test(value)
  const tex = escapeTex(splitsCell ? value.replaceAll('|', '\\|') : value)

  return `$${tex}$${RE_JOINS_FORMULA.test(after) ? '<span></span>' : ''}`
}

const RE_WORD_EDGE = /^[\p{L}\p{N}](?:.*[\p{L}\p{N}])?$/su

/** Uses `*…*` where that is unambiguous, otherwise the HTML element. */
function createEmphasisHandler(delimiter: string, element: string): Handle {
  return (node: Emphasis | Strong, _: Parents | undefined, state: State, info: Info) => {
    const inner = state.containerPhrasing(node, { ...info, before: 'x', after: 'x' })
    const { hName, hProperties } = node.data ?? {}
    if (hName) return `<${hName}${hProperties?.style ? ` style="${hProperties.style}"` : ''}>${inner}</${hName}>`
    const before = info.before.at(-1) ?? ' '
    const after = info.after[0] ?? ' '
    const isUnambiguous = RE_WORD_EDGE.test(inner) && /[\s(«“"]/.test(before) && /[\s).,;:!?»”"]/.test(after)
    return isUnambiguous && toPlainText(node) !== ''
      ? `${delimiter}${inner}${delimiter}`
      : `<${element}>${inner}</${element}>`
  }
}

function createScriptHandler(element: string): Handle {
  return (node: ScriptNode, _: Parents | undefined, state: State, info: Info) => {
    const content = state.containerPhrasing(node as unknown as Strong, { ...info, before: 'x', after: 'x' })
    return `<${element}>${content}</${element}>`
  }
}

/** Notes are also exported as plain text, so their readings are in parentheses. */
function createRubyHandler(target: TextTarget): Handle {
  return (node: RubyNode, _: Parents | undefined, state: State, info: Info) => {
    const base = state.containerPhrasing(node as unknown as Strong, { ...info, before: 'x', after: 'x' })
    return target === 'slide'
      ? `<ruby>${base}<rp>(</rp><rt>${escapeText(node.reading, target, false)}</rt><rp>)</rp></ruby>`
      : `${base}\\(${escapeText(node.reading, target, false)})`
  }
}

/** What Slidev or Markdown would interpret between backticks. */
const RE_UNSAFE_CODE =
  // oxlint-disable-next-line no-control-regex
  /<!--|-->|\[click|[`|\u0000-\u001F]|^\s|\s$|<Tweet|<BlueSky|^$|\]\(|\{monaco|url\(|\$.*\$/i

function createInlineCodeHandler(target: TextTarget): Handle {
  return (node: InlineCode, _: Parents | undefined, __: State, info: Info) => {
    const value = node.value.replace(/\n/g, ' ')
    // The backticks of two adjacent spans would join.
    const followsCode = info.before === '`'
    if (followsCode || RE_UNSAFE_CODE.test(value))
      return `<code${target === 'slide' ? ' v-pre' : ''}>${escapeSyntax(value)}</code>`
    return `\`${value}\``
  }
}

const RE_PLAIN_URL = /^https?:\/\/[\w.\-/%?=#+;,]+$/

/** Markdown and HTML decode character references in a URL too. */
function escapeUrl(url: string): string {
  const encode = (char: string) =>
    encodeURIComponent(char).replace(/[*'()~_]/g, c => `%${c.charCodeAt(0).toString(16).toUpperCase()}`)

  return url.replace(/[\s<>"'`\\(){}[\]|*_$~@]/g, encode).replace(/&(?=#?\w+;)/g, '&amp;')
}

function serializeLink(node: Link, _: Parents | undefined, state: State, info: Info): string {
  if (RE_PLAIN_URL.test(node.url) && toPlainText(node) === node.url) return `<${node.url}>`
  // The text `click`, or a trailing `[click`, would form a Slidev click marker with the link's brackets.
  const inner = state
    .containerPhrasing(node, { ...info, before: '[', after: ']' })
    .replace(/\\?\[(?=click(?::[^[\]]*)?$)/i, '&#91;')
    .replace(/^c(?=lick(?::\d+)?$)/i, letter => `&#${letter.charCodeAt(0)};`)
  const url = escapeUrl(node.url)
  const download = node.data?.hProperties?.download
  if (download) return `<a href="${url}" download="${escapeSyntax(String(download))}">${inner}</a>`
  // Slidev would take a link to another lesson for a route of this deck.
  return url.startsWith('../') ? `<a href="${url}">${inner}</a>` : `[${inner}](${url})`
}

function serializeDrawing(node: Image): string {
  const { drawing, captionList } = node.data!
  const captions = captionList ? ` captions="${readCaptions(captionList).map(escapeSyntax).join('&#10;')}"` : ''
  return `<Diagram name="${drawing}" alt="${escapeSyntax(describeDrawing(node))}"${captions} />`
}

/** Scripts read the `data-` attributes: they start it only on the current slide, and mute it in all windows but one. */
function serializeMedia({ url, alt, data = {} }: Image, size: string): string {
  const attributes = [
    `src="${escapeAttribute(url)}" aria-label="${escapeSyntax(alt ?? '')}"${size}`,
    data.poster && `poster="${escapeAttribute(data.poster)}"`,
    data.autoplay && 'data-autoplay',
    data.loop && 'loop',
    data.muted && 'muted data-muted',
    isAudioFile(url) && 'class="audio"',
  ]
  return `<video ${attributes.filter(Boolean).join(' ')} controls playsinline preload="metadata"></video>`
}

function serializeImage(node: Image): string {
  if (node.data?.svgDrawing) return serializeDrawing(node)
  if (node.data?.drawing) return `<Diagram name="${node.data.drawing}" />`
  const size =
    node.data?.width && node.data.height
      ? ` width="${Math.round(node.data.width)}" height="${Math.round(node.data.height)}"`
      : ''
  if (isMediaFile(node.url)) return serializeMedia(node, size)

  const { className, style = getMaxWidthStyle(node) } = getImageStyles(node)
  const styles = (className ? ` class="${className.join(' ')}"` : '') + (style ? ` style="${style}"` : '')
  return `<img src="${escapeAttribute(node.url)}" alt="${escapeSyntax(node.alt ?? '')}"${size}${styles}>`
}

/** Tells the layouts how far to enlarge an image: a vector image fills its room, and a small bitmap stays sharp. */
function getMaxWidthStyle(image: Image): string {
  if (!image.data?.width) return ''

  const width = getMaxImageWidth(image)
  if (width === Infinity) return '--picture-width: 100%'
  return width < columns.full ? `--picture-width: ${width}px` : ''
}

/** Escapes only quotes, braces, a table's bars and HTML syntax, so that file names stay intact. */
function escapeAttribute(value: string): string {
  return value.replace(/[&<>"'`{}|]/g, char => `&#${char.codePointAt(0)};`)
}

/** Code whose mere text would enable a Slidev feature. */
const RE_TRIGGER = /<Tweet\b|<BlueSky\b|^```mermaid|\{monaco/m

function createCodeHandler(target: TextTarget): Handle {
  return (node: Code) => {
    // oxlint-disable-next-line no-control-regex
    const value = getSignedText(node).replace(/[\u0000-\u0008\v\f\u000E-\u001F\u007F]/g, '')
    if (node.data?.drawn)
      return `<details><summary>Mermaid</summary><pre><code>${escapeSyntax(value)}</code></pre></details>`
    if (target === 'notes' || RE_TRIGGER.test(value) || hasOpenComment(value))
      return `<pre${target === 'slide' ? ' class="slidev-code plain" v-pre' : ''}><code>${escapeSyntax(value)}</code></pre>`
    const longest = Math.max(2, ...[...value.matchAll(/`+/g)].map(([run]) => run.length))
    const fence = '`'.repeat(longest + 1)
    return `${fence}${formatFenceInfo(node)}\n${value}\n${fence}`
  }
}

function hasOpenComment(code: string): boolean {
  return removeHtmlComments(code).includes('<!--')
}

/** A diagram that wasn't rendered is shown as text. Slidev would otherwise render it in the browser or on a server. */
const DIAGRAM_LANGUAGES = new Set(['mermaid', 'mmd'])

/** Slidev reads a language up to its first symbol, and then no options. */
const PLAIN_NAMES = new Map([
  ['c++', 'cpp'],
  ['c#', 'csharp'],
  ['f#', 'fsharp'],
])

/** Writes `ts {10|12-14}{lines:true,startLine:9} podium-diff`. */
function formatFenceInfo(node: Code): string {
  // Shiki's other name for plain text, which setup/shiki.ts styles as a cell's output.
  if (node.meta === 'output' && node.lang === 'text') return 'txt'
  const language = resolveBlockLanguage(node)
  const name = DIAGRAM_LANGUAGES.has(language) ? 'text' : (PLAIN_NAMES.get(language) ?? language)

  const { startLine, marks } = node.data ?? {}
  const steps = marks?.highlights.length ? formatLineSteps(marks.highlights, startLine) : ''
  // Slidev's `*` starts at line 1.
  const allLines = startLine === 0 ? '{0-}' : '{*}'
  const lines = startLine === undefined ? steps : `${steps || allLines}{lines:true,startLine:${startLine}}`

  return [name, lines, hasDiffMarks(node) ? DIFF_FLAG : ''].filter(Boolean).join(' ')
}

/** Markdown tables can't merge cells. Inside HTML, Markdown is parsed only between blank lines. */
function serializeMergedTable(table: Table): string {
  const serializeCell = ({ cell, attributes }: SpanningCell, tag: string) => {
    const list = Object.entries(attributes).map(([name, value]) => ` ${name}="${value}"`)
    return `<${tag}${list.join('')}>\n\n${serializeInline(cell.children, 'slide')}\n\n</${tag}>`
  }
  const serializeRows = (rows: SpanningCell[][], tag: string) =>
    rows.map(row => `<tr>${row.map(cell => serializeCell(cell, tag)).join('')}</tr>`).join('')
  const { head, body } = joinMergedCells(table)
  return `<table><thead>${serializeRows(head, 'th')}</thead><tbody>${serializeRows(body, 'td')}</tbody></table>`
}

function serializeTable(node: Table, _: Parents | undefined, state: State, info: Info): string {
  const width = Math.max(...node.children.map(row => row.children.length))
  const exit = state.enter('tableCell')
  const lines = node.children.map(row => {
    const cells = Array.from({ length: width }, (_, i) => {
      const cell = row.children[i]
      return cell ? state.containerPhrasing(cell, { ...info, before: ' ', after: ' ' }) : ''
    })
    return `| ${cells.join(' | ')} |`
  })
  exit()

  const delimiters = Array.from({ length: width }, (_, i) => {
    const align = node.align?.[i]
    return align === 'center' ? ':---:' : align === 'right' ? '---:' : align === 'left' ? ':---' : '---'
  })
  return [lines[0], `| ${delimiters.join(' | ')} |`, ...lines.slice(1)].join('\n')
}
