import type { ElementContent, Properties } from 'hast'
import type { Code, Image, List, Nodes, Paragraph, Parents, RootContent, Table } from 'mdast'
import type { State } from 'mdast-util-to-hast'
import type { DownloadLink } from '../../model/compile-options.ts'
import type { InlineMath, Math, RubyNode, ScriptNode } from '../../model/mdast.ts'
import type { SpanningCell } from '../../model/merged-cells.ts'
import type { CalloutMarker } from '../../text/code/callout-markers.ts'
import { toHtml } from 'hast-util-to-html'
import { defaultHandlers, toHast } from 'mdast-util-to-hast'
import { sizeCellImages } from '../../layout/layouts/cell-images.ts'
import { splitIntoGalleries } from '../../layout/layouts/gallery.ts'
import { toDownloadNode } from '../../layout/links/download-links.ts'
import { toExternalUrl } from '../../layout/links/resolve-links.ts'
import { removeCues } from '../../layout/slides/captions.ts'
import { hasOwnMarkers } from '../../model/list-markers.ts'
import { isAudioFile, isMediaFile } from '../../model/media.ts'
import { hasMergedCells, joinMergedCells } from '../../model/merged-cells.ts'
import { rewriteTree } from '../../model/tree.ts'
import { isCalloutList, listCalloutMarkers, removeCalloutMarkers } from '../../text/code/callout-markers.ts'
import { getSignedText, hasDiffMarks } from '../../text/code/line-marks.ts'
import { resolveBlockLanguage } from '../../text/code/resolve-language.ts'
import { renderMathmlMarkup } from '../../text/math/render-mathml-markup.ts'
import { describeDrawing } from '../describe-drawing.ts'
import { getImageStyles } from '../image-styles.ts'

/** What a code block shows beside its text. */
export interface CodeDecorations {
  /** Each line starts with its sign in a diff. */
  hasSigns?: boolean
  startLine?: number
  /** Indexes of lines. */
  highlighted?: number[]
  /** The markers that were removed from the code, for the list below it. */
  callouts?: CalloutMarker[]
}

export interface HtmlRenderOptions {
  /** Returns a complete highlighted HTML element. Without it, code is plain. */
  highlight?: (code: string, language: string, decorations: CodeDecorations) => string
  /** Returns the SVG of a rendered diagram by name, or one for each state of a drawing. */
  drawing?: (name: string) => string | string[] | undefined
  /** Whether a diagram or a drawing has steps. The caller then shows it: see `ReadingPassage.figures`. */
  hasSteps?: (name: string) => boolean
  /** The URL of each link to another lesson, relative to the deck. */
  lessonLinks?: Record<string, string>
  /** The published files, by the URL in the article. */
  downloads?: Record<string, DownloadLink>
  /** Returns the page id for an anchor of the article, if there is one. */
  resolveAnchor: (anchor: string) => string | undefined
}

type RawNode = ElementContent & { type: 'raw' }
const createRawNode = (value: string) => ({ type: 'raw', value }) as unknown as RawNode

function createElement(tagName: string, properties: Properties, children: ElementContent[]): ElementContent {
  return { type: 'element', tagName, properties, children }
}

/** On a line of its own, the sentence's punctuation would look like a stray dot. */
function renderDisplayFormula({ data, punctuation }: Math): ElementContent {
  const tex = punctuation ? `${data.tex} \\text{${punctuation}}` : data.tex
  return createElement('p', {}, [createRawNode(renderMathmlMarkup(tex, true))])
}

function renderRuby(state: State, node: RubyNode): ElementContent {
  const wrap = (tagName: string, value: string) => createElement(tagName, {}, [{ type: 'text', value }])
  return createElement('ruby', {}, [...state.all(node), wrap('rp', '('), wrap('rt', node.reading), wrap('rp', ')')])
}

function renderMergedTable(state: State, table: Table): ElementContent {
  function renderRow(row: SpanningCell[], tagName: string): ElementContent {
    const cells = row.map(({ cell, attributes }) => createElement(tagName, attributes, state.all(cell)))
    return createElement('tr', {}, cells)
  }

  const { head, body } = joinMergedCells(table)
  const headRows = head.map(row => renderRow(row, 'th'))
  const bodyRows = body.map(row => renderRow(row, 'td'))
  return createElement('table', {}, [createElement('thead', {}, headRows), createElement('tbody', {}, bodyRows)])
}

function renderTable(state: State, node: Table): ElementContent {
  // A table that only puts images side by side shows them at their own size.
  const table = splitIntoGalleries(node) ? node : sizeCellImages(node)
  const element = hasMergedCells(table) ? renderMergedTable(state, table) : defaultHandlers.table(state, table)

  // A wide table scrolls by touch or keyboard.
  return createElement('div', { className: ['wide-table'], tabIndex: 0 }, [element])
}

function renderDrawingStates(states: string[], alt: string): ElementContent[] {
  return states.map((svg, index) => {
    const ariaLabel = states.length > 1 ? `${alt} (${index + 1}/${states.length})` : alt
    const image = createElement('span', { role: 'img', ariaLabel }, [createRawNode(svg)])
    return createElement('span', { className: ['drawing'], tabIndex: 0 }, [image])
  })
}

/** A page makes no sound until its reader asks for it. */
function renderMedia({ url, alt, data = {} }: Image, size: Properties): ElementContent {
  const { poster, loop, muted } = data
  const dataAutoplay = data.autoplay && muted && !isAudioFile(url)
  const player = { controls: true, playsInline: true, preload: 'metadata', poster, loop, muted, dataAutoplay }
  return createElement('video', { src: url, ariaLabel: alt ?? '', ...player, ...size }, [])
}

function renderImage(node: Image, { drawing }: HtmlRenderOptions): ElementContent | ElementContent[] {
  const drawn = node.data?.drawing && drawing?.(node.data.drawing)
  if (Array.isArray(drawn)) return renderDrawingStates(drawn, describeDrawing(node))
  if (drawn) return createElement('span', { className: ['drawing'], tabIndex: 0 }, [createRawNode(drawn)])
  const size = {
    width: node.data?.width && Math.round(node.data.width),
    height: node.data?.height && Math.round(node.data.height),
  }
  if (isMediaFile(node.url)) return renderMedia(node, size)
  const styles = getImageStyles(node)
  return createElement('img', { src: node.url, alt: node.alt ?? '', loading: 'lazy', ...size, ...styles }, [])
}

/** Returns the markers of code that is followed by their list. */
function findCalloutMarkers(code: Code, parent: Parents | undefined): CalloutMarker[] | undefined {
  const markers = listCalloutMarkers(code)
  const siblings: Nodes[] = markers.length > 0 ? (parent?.children ?? []) : []
  return isCalloutList(siblings[siblings.indexOf(code) + 1], code) ? markers : undefined
}

function renderCode(node: Code, parent: Parents | undefined, { highlight }: HtmlRenderOptions): ElementContent[] {
  const { title, startLine, marks } = node.data ?? {}
  const callouts = highlight && findCalloutMarkers(node, parent)
  const value = getSignedText(callouts ? { ...node, value: removeCalloutMarkers(node.value) } : node)
  if (value.trim() === '') return []

  // A page has no clicks, so only a highlight that never changes is shown.
  const highlighted = marks?.highlights.length === 1 ? marks.highlights[0] : undefined
  const decorations = { hasSigns: hasDiffMarks(node), startLine, highlighted, callouts }
  const block = highlight
    ? createRawNode(highlight(value, resolveBlockLanguage(node), decorations))
    : createElement('pre', {}, [createElement('code', {}, [{ type: 'text', value }])])

  return title ? [createElement('p', { className: ['code-title'] }, [{ type: 'text', value: title }]), block] : [block]
}

/** Renders blocks as HTML. Text is escaped: the only markup is what the Markdown structure produces. */
export function renderHtml(blocks: readonly RootContent[], options: HtmlRenderOptions): string {
  const handlers = {
    inlineMath: (_: State, { data }: InlineMath) => createRawNode(renderMathmlMarkup(data.tex, false)),
    math: (_: State, node: Math) => renderDisplayFormula(node),
    superscript: (state: State, node: ScriptNode) => createElement('sup', {}, state.all(node)),
    subscript: (state: State, node: ScriptNode) => createElement('sub', {}, state.all(node)),
    ruby: renderRuby,
    paragraph: (state: State, node: Paragraph) =>
      node.data?.marker ? createRawNode(node.data.marker) : defaultHandlers.paragraph(state, node),
    image: (_: State, node: Image) => renderImage(node, options),
    code: (_: State, node: Code, parent?: Parents) =>
      node.data?.drawn ? undefined : renderCode(node, parent, options),
    list(state: State, node: List) {
      const list = defaultHandlers.list(state, node.data?.isCaptions ? removeCues(node) : node)
      if (node.data?.isCaptions) list.properties.className = ['captions']
      return hasOwnMarkers(node) ? { ...list, properties: { style: 'list-style: none' } } : list
    },
    table: renderTable,
    footnoteReference: (_: State, { label, identifier }: { label?: string | null; identifier: string }) =>
      createElement('sup', {}, [{ type: 'text', value: label ?? identifier }]),
  }
  const tree = toHast(
    { type: 'root', children: rewriteTree(blocks, { exit: node => resolveLink(node, options) }) },
    // `resolveLink` has checked each URL, and the library's own list lacks `tel:`.
    { handlers: handlers as never, allowDangerousProtocol: true },
  )
  return toHtml(tree, { allowDangerousHtml: true })
}

/** Keeps links to page anchors, lessons and the web. Other links are replaced by their text. */
function resolveLink(node: Nodes, options: HtmlRenderOptions): Nodes | Nodes[] {
  if (node.type !== 'link') return node
  const { lessonLinks = {}, downloads = {} } = options

  const download = Object.hasOwn(downloads, node.url) ? downloads[node.url] : undefined
  if (download) return { ...toDownloadNode(node, download), url: `../${download.href}`, children: node.children }

  const id = node.url.startsWith('#') ? options.resolveAnchor(node.url.slice(1)) : undefined
  const lesson = Object.hasOwn(lessonLinks, node.url) ? `../${lessonLinks[node.url]}` : undefined
  const url = id === undefined ? (lesson ?? toExternalUrl(node.url)) : `#${id}`
  return url ? { ...node, url } : node.children
}
