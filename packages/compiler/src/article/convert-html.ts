import type { Element, Text } from 'hast'
import type { State } from 'hast-util-to-mdast'
import type {
  BlockContent,
  DefinitionContent,
  FootnoteReference,
  Html,
  List,
  Nodes,
  Paragraph,
  Parents,
  PhrasingContent,
  Root,
  RootContent,
} from 'mdast'
import type { ScriptNode } from '../markdown/nodes.ts'
import type { Article } from './read-article.ts'
import { raw } from 'hast-util-raw'
import { defaultSchema, sanitize } from 'hast-util-sanitize'
import { defaultHandlers, toMdast } from 'hast-util-to-mdast'
import { toHast } from 'mdast-util-to-hast'
import { ArticleError } from '../diagnostics.ts'
import { restoreEmbeddedImages } from '../images/embedded-images.ts'
import { isAudioFile, isMediaFile } from '../images/media.ts'
import { formatOrdinal } from '../markdown/list-markers.ts'
import { createText, getStartLine, isPhrasing, mergeTextNodes, setPosition, toPlainText } from '../markdown/nodes.ts'
import { convertRuby, convertRubyText } from './convert-ruby.ts'
import { convertTable, convertTableCell } from './convert-table.ts'
import { isNestedTooDeeply, MAX_HTML_DEPTH } from './html-depth.ts'
import { convertColouredText, markColouredText } from './text-colours.ts'

/** Elements that have a Markdown equivalent, or whose text is shown. */
const ALLOWED_ELEMENTS = new Set(defaultSchema.tagNames)
for (const name of [
  'abbr',
  'address',
  'article',
  'aside',
  'bdi',
  'bdo',
  'button',
  'caption',
  'center',
  'cite',
  'col',
  'colgroup',
  'dfn',
  'figcaption',
  'figure',
  'font',
  'footer',
  'form',
  'header',
  'hgroup',
  'label',
  'legend',
  'main',
  'mark',
  'nav',
  'option',
  'rb',
  'small',
  'time',
  'u',
  'wbr',
]) {
  ALLOWED_ELEMENTS.add(name)
}

const DROPPED_WITH_CONTENT =
  'script|style|template|svg|math|iframe|object|noscript|title|head|select|video|audio|canvas|xmp|plaintext'
const DROPPED_ELEMENTS = new Set([
  ...DROPPED_WITH_CONTENT.split('|'),
  'embed',
  'base',
  'link',
  'meta',
  'html',
  'body',
  'input',
  'source',
  'track',
  'param',
  'noembed',
  'noframes',
  'frame',
  'frameset',
  'applet',
])
const RE_DROPPED = new RegExp(`<(${DROPPED_WITH_CONTENT})\\b[^>]*>[\\s\\S]*?</\\1\\s*>`, 'gi')
/** A video or audio with `src` on itself or on a `<source>`. Inline, the end tag is a separate node. */
const RE_MEDIA = /<(?:video|audio)\b([^>]*)>(?:([\s\S]*?)<\/(?:video|audio)\s*>)?|<\/(?:video|audio)\s*>/gi
const RE_IFRAME = /<iframe\b([^>]*)>\s*<\/iframe\s*>/gi
const RE_NON_RENDERED = /<!--[\s\S]*?(?:-->|$)|<!\[CDATA\[[\s\S]*?(?:\]\]>|$)|<\?[\s\S]*?(?:\?>|$)|<![a-z][^>]*>?/gi
const RE_TAG = /<\/?([a-z][\w.:-]*)(?![\w.:-])(?:"[^"]*"|'[^']*'|[^"'>])*>?/gi
/** An element with "caption" in its class. */
const RE_CAPTION =
  /<(div|p|span|small)\s(?:[^<>]*\s)?class\s*=\s*["'][^"'<>]*caption[^"'<>]*["'][^<>]*>([^<]*(?:<(?!\/?\1\b)[^<]*)*)(?:<\/\1\s*>|$)/gi
/** A tag without attributes. */
const RE_BARE = /^<[a-z]+>$/i
const RE_CLOSING = /<\/([a-z]+)/gi
const RE_COMMENT = /^<!--[\s\S]*-->$/
/** A PascalCase tag such as `<Link to="1">` is a component, not an HTML element. */
const RE_COMPONENT = /^[A-Z][a-z]/
const RE_ID = /\s(?:id|name)\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s"'>]+))/i

const schema = {
  ...defaultSchema,
  tagNames: [...ALLOWED_ELEMENTS],
  attributes: { ...defaultSchema.attributes, ol: [...(defaultSchema.attributes?.ol ?? []), 'type'] },
  // An image on the author's disk is reported as missing, by its name. A drive letter looks like a protocol.
  protocols: { ...defaultSchema.protocols, src: ['http', 'https', 'file', ...'CDEFGHcdefgh'] },
  clobberPrefix: '',
  strip: ['script', 'style', 'template'],
}

/** Nodes keep the ids of HTML anchors (`<a id="x"></a>`) so that links can be resolved to their slide. */
declare module 'mdast' {
  interface Data {
    anchors?: string[]
  }
}

/**
 * Converts raw HTML to Markdown. Unknown tags (`Vec<String>`, `<your-token>`) become literal text. Scripts, styles and
 * the like are dropped with a warning, comments silently. Works block by block, so an unclosed tag can't swallow what
 * follows.
 */
export function convertHtml(article: Article): Article {
  const closed = new Set(
    findHtmlNodes(article.tree).flatMap(({ value }) =>
      [...value.matchAll(RE_CLOSING)].map(([, name]) => name!.toLowerCase()),
    ),
  )
  const children = article.tree.children.flatMap(block => convertBlock(block, article, closed))
  return { ...article, tree: restoreEmbeddedImages({ ...article.tree, children }, article.embeddedImages) }
}

function convertBlock(block: RootContent, article: Article, closed: Set<string>): RootContent[] {
  const found = findHtmlNodes(block)
  if (found.length === 0) return [block]
  if (found.every(node => isCommentOnly(node.value))) return removeNodes(block, new Set(found))
  const anchors = found.flatMap(node => findAnchorIds(node.value))
  const assertDepth = (html: string) => {
    if (!isNestedTooDeeply(html)) return
    const message = `HTML tags are nested more than ${MAX_HTML_DEPTH} levels deep: close or remove them`
    throw new ArticleError(article.file, getStartLine(block, article), message)
  }
  if (block.type === 'html') {
    const html = sanitizeHtml(block.value, closed, what => warn(article, block, what))
    assertDepth(html)
    return copyPosition(toBlocks(html.trim() === '' ? [] : [{ type: 'html', value: html }]), block, anchors)
  }
  const bare = removeAnchorElements(block)
  if (findHtmlNodes(bare).length === 0) return copyPosition([bare], block, anchors)
  const sanitized = mapHtml(bare, html => sanitizeInlineHtml(html, article, closed))
  assertDepth(
    findHtmlNodes(sanitized)
      .map(({ value }) => value)
      .join(''),
  )
  return copyPosition(toBlocks([sanitized]), block, anchors)
}

/** Removes `<a id="x"></a>` link targets. */
function removeAnchorElements<T extends Nodes>(node: T): T {
  if (!('children' in node)) return node
  const children = node.children as Nodes[]
  const isTarget = (at: number) => {
    const [opening, closing] = [children[at], children[at + 1]]
    return (
      opening?.type === 'html' &&
      closing?.type === 'html' &&
      /^<a\s(?!.*\shref)/i.test(opening.value) &&
      /^<\/a\s*>$/i.test(closing.value)
    )
  }
  return { ...node, children: children.filter((_, at) => !isTarget(at) && !isTarget(at - 1)).map(removeAnchorElements) }
}

function warn(article: Article, node: Nodes, what: string) {
  article.report.warn(getStartLine(node, article), `HTML left out: ${what}`, 'html-omitted')
}

/** Round-trips blocks through sanitized HTML. Only what Markdown can express survives. */
function toBlocks(blocks: RootContent[]): RootContent[] {
  if (blocks.length === 0) return []
  const hast = toHast(
    { type: 'root', children: blocks },
    { allowDangerousHtml: true, handlers: { footnoteReference: encodeFootnoteReference } },
  )
  const safe = sanitize(markColouredText(raw(hast)), schema)
  const mdast = toMdast(safe, {
    nodeHandlers: { comment: () => undefined },
    handlers: {
      sup: convertScript,
      sub: convertScript,
      figcaption: convertCaption,
      u: convertMark,
      mark: convertMark,
      font: convertColouredText,
      ol: convertOrderedList,
      table: convertTable,
      th: convertTableCell,
      td: convertTableCell,
      ruby: convertRuby,
      rt: convertRubyText,
      rp: () => undefined,
    },
  }) as Root
  return fixContentModel(mdast).children.map(node =>
    isPhrasing(node) ? ({ type: 'paragraph', children: [node] } as Paragraph) : node,
  )
}

declare module 'mdast' {
  interface EmphasisData {
    /** Carries `<sup>` or `<sub>`, which Markdown lacks, through the conversion as an emphasis node. */
    script?: ScriptNode['type']
  }
}

/** Underlines and highlights are emphasis nodes that keep their element. */
function convertMark(state: State, element: Element): Nodes {
  return { type: 'emphasis', children: state.all(element) as PhrasingContent[], data: { hName: element.tagName } }
}

/** Writes the letters or numerals of `<ol type="a">` into its items. */
function convertOrderedList(state: State, element: Element): List {
  const list = defaultHandlers.ol(state, element)
  const type = String(element.properties.type)
  if (!/^[ai]$/i.test(type)) return list
  list.children.forEach(({ children }, index) => {
    const marker = createText(`${formatOrdinal((list.start ?? 1) + index, type)}. `)
    if (children[0]?.type === 'paragraph') children[0].children.unshift(marker)
    else children.unshift({ type: 'paragraph', children: [marker] })
  })
  return { ...list, ordered: false, start: undefined }
}

function convertCaption(state: State, element: Element): Paragraph {
  return { type: 'paragraph', children: state.all(element).flatMap(toPhrasing), data: { caption: true } }
}

/** In characters. Longer text in `<sup>` or `<sub>` is only small print. */
const MAX_SCRIPT_LENGTH = 24

/** Preserves superscripts and subscripts: flattening 10⁹ would change the number. */
function convertScript(state: State, element: Element): Nodes[] {
  const children = state.all(element) as PhrasingContent[]
  const content = toPlainText(children)
  const isSmallPrint = content.length > MAX_SCRIPT_LENGTH || /\p{L}{2,}\s+\p{L}{2,}/u.test(content)
  return isSmallPrint || content === ''
    ? children
    : [{ type: 'emphasis', children, data: { script: element.tagName === 'sup' ? 'superscript' : 'subscript' } }]
}

/** Protects a footnote reference, which the HTML conversion would turn into a link. */
const FOOTNOTE_SENTINEL = { open: '\uFDD9', close: '\uFDDA' }
const RE_FOOTNOTE = new RegExp(`${FOOTNOTE_SENTINEL.open}([^${FOOTNOTE_SENTINEL.close}]*)${FOOTNOTE_SENTINEL.close}`)

function encodeFootnoteReference(_: unknown, { label, identifier }: FootnoteReference): Text {
  return { type: 'text', value: `${FOOTNOTE_SENTINEL.open}${label ?? identifier}${FOOTNOTE_SENTINEL.close}` }
}

function decodeFootnoteReferences(content: string): PhrasingContent[] {
  return content
    .split(RE_FOOTNOTE)
    .flatMap((part, i): PhrasingContent[] =>
      i % 2 === 1
        ? [{ type: 'footnoteReference', identifier: part, label: part }]
        : part === ''
          ? []
          : [createText(part)],
    )
}

const PHRASING_PARENTS = new Set([
  'paragraph',
  'heading',
  'tableCell',
  'emphasis',
  'strong',
  'delete',
  'link',
  'superscript',
  'subscript',
])

/** Flattens blocks that HTML nests where Markdown allows only phrasing content. Code blocks become inline code. */
function fixContentModel<T extends Nodes>(node: T): T {
  if (!('children' in node)) return node
  const children: Nodes[] = (node.children as Nodes[]).flatMap((child): Nodes[] =>
    child.type === 'text' ? decodeFootnoteReferences(child.value) : [fixContentModel(child)],
  )
  if (node.type === 'emphasis' && node.data?.reading)
    return {
      type: 'ruby',
      reading: node.data.reading,
      children: mergeTextNodes(children.flatMap(toPhrasing)),
    } as Nodes as T
  if (node.type === 'emphasis' && node.data?.script)
    return { type: node.data.script, children: mergeTextNodes(children.flatMap(toPhrasing)) } as Nodes as T
  return {
    ...node,
    children: PHRASING_PARENTS.has(node.type) ? mergeTextNodes(children.flatMap(toPhrasing)) : children,
  } as T
}

function toPhrasing(node: Nodes): PhrasingContent[] {
  if (isPhrasing(node)) return [node]
  if (node.type === 'code') return [{ type: 'inlineCode', value: node.value }]
  return 'children' in node ? [...(node.children as Nodes[]).flatMap(toPhrasing), createText(' ')] : []
}

function copyPosition(blocks: RootContent[], from: RootContent, anchors: string[]): RootContent[] {
  const placed = setPosition(blocks, from.position).map(
    block => ({ ...block, data: { ...block.data, ...from.data } }) as RootContent,
  )
  if (anchors.length === 0) return placed
  const [first = { type: 'paragraph', children: [], position: from.position } satisfies Paragraph, ...rest] = placed
  return [{ ...first, data: { ...first.data, anchors } } as RootContent, ...rest]
}

function findHtmlNodes(node: Nodes): Html[] {
  if (node.type === 'html') return [node]
  return 'children' in node ? node.children.flatMap(findHtmlNodes) : []
}

function isCommentOnly(html: string): boolean {
  return html.replace(RE_NON_RENDERED, '').trim() === '' && RE_COMMENT.test(html.trim())
}

function removeNodes<T extends Nodes>(node: T, remove: Set<Nodes>): T[] {
  if (remove.has(node)) return []
  if (!('children' in node)) return [node]
  const children = (node.children as Nodes[]).flatMap(child => removeNodes(child, remove))
  return [{ ...node, children } as T]
}

function mapHtml<T extends Nodes>(node: T, map: (html: Html) => Nodes[]): T {
  if (!('children' in node)) return node
  const children = (node.children as Nodes[]).flatMap(child =>
    child.type === 'html' ? map(child) : [mapHtml(child, map)],
  )
  return { ...node, children } as T & Parents
}

function sanitizeInlineHtml(node: Html, article: Article, closed: Set<string>): Nodes[] {
  const value = sanitizeHtml(node.value, closed, what => warn(article, node, what))
  return value === '' ? [] : [{ type: 'html', value } as BlockContent | DefinitionContent]
}

/** Returns an attribute's value, escaped for double quotes, or an empty string. */
function getAttribute(attributes: string, name: string): string {
  const [, double, single] = new RegExp(`\\s${name}\\s*=\\s*(?:"([^"]*)"|'([^']*)')`, 'i').exec(attributes) ?? []
  return (double ?? single ?? '').replaceAll('"', '&quot;')
}

/** Videos and audio are represented as images. One without a playable file is left in place, to be reported. */
function convertMediaToImage(tag: string, attributes = '', inner = ''): string {
  if (tag.startsWith('</')) return ''
  const [source, ariaLabel, title] = ['src', 'aria-label', 'title'].map(name =>
    getAttribute(`${attributes} ${inner}`, name),
  ) as [string, string, string]
  // In a PDF, the label is all that is left of audio.
  const label = ariaLabel || title || (isAudioFile(source) ? source.split(/[/\\]/).at(-1) : '')
  return isMediaFile(source) ? `<img src="${source}" alt="${label}">` : tag
}

/** Slides make no third-party requests, so an embedded page becomes a link. */
function convertFrameToLink(tag: string, attributes: string, report: (what: string) => void): string {
  const source = getAttribute(attributes, 'src')
  if (!/^https?:\/\/[^\s<>]+$/i.test(source)) return tag
  report('<iframe>, which becomes a link')
  return `<p><a href="${source}">${escapeTags(getAttribute(attributes, 'title') || source)}</a></p>`
}

/** Removes disallowed HTML. Unknown tags become text, as do never-closed tags that a sentence merely mentions. */
function sanitizeHtml(html: string, closed: Set<string>, report: (what: string) => void): string {
  const filtered = html
    .replace(RE_MEDIA, convertMediaToImage)
    .replace(RE_IFRAME, (tag, attributes: string) => convertFrameToLink(tag, attributes, report))
    .replace(RE_DROPPED, (_, name: string) => {
      report(`<${name.toLowerCase()}>`)
      return ''
    })
    .replace(RE_NON_RENDERED, all => {
      if (!all.startsWith('<!--')) report(all.slice(0, 12).replace(/\s+/g, ' '))
      return ''
    })
    .replace(RE_CAPTION, '<figcaption>$2</figcaption>')
    // Dialects rewrite image tags as Markdown, which isn't parsed inside an HTML block.
    .replace(/!\[([^[\]"<>]*)\]\(<([^<>"]*)>\)/g, '<img src="$2" alt="$1">')
    // Nor are links, although MDX and MkDocs parse them there.
    .replace(/(?<!!)\[([^[\]<>]+)\]\((https?:[^()\s"<>]+)\)/g, '<a href="$2">$1</a>')
    // Markdown tables have no caption, so it moves above the table.
    .replace(/(<table\b[^<>]*>\s*)<caption\b[^<>]*>([\s\S]*?)<\/caption\s*>/gi, '<p>$2</p>$1')
  let end = 0
  let out = ''
  for (const match of filtered.matchAll(RE_TAG)) {
    out += escapeTags(filtered.slice(end, match.index))
    end = match.index + match[0].length
    const name = match[1]!.toLowerCase()
    if (ALLOWED_ELEMENTS.has(name) && match[0].endsWith('>')) out += match[0]
    else if (name === 'textarea') out += ' '
    else if (RE_BARE.test(match[0]) && !closed.has(name)) out += escapeTags(match[0])
    else if (DROPPED_ELEMENTS.has(name) && !RE_COMPONENT.test(match[1]!)) report(`<${name}>`)
    else out += escapeTags(match[0])
  }
  return out + escapeTags(filtered.slice(end))
}

function escapeTags(text: string): string {
  return text.replace(/</g, '&lt;')
}

function findAnchorIds(html: string): string[] {
  return [...html.matchAll(RE_TAG)]
    .flatMap(tag => {
      const id = RE_ID.exec(tag[0])
      return id ? [id[1] ?? id[2] ?? id[3] ?? ''] : []
    })
    .filter(Boolean)
}
