import type { BlockContent, DefinitionContent, Html, Nodes, Paragraph, Parents, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import { ArticleError } from '../../model/diagnostics.ts'
import { getStartLine, setPosition } from '../../model/nodes.ts'
import { restoreEmbeddedImages } from '../../parse/embedded-images.ts'
import { collapseForeignElements } from './collapse-foreign-elements.ts'
import { isNestedTooDeeply, MAX_HTML_DEPTH } from './html-depth.ts'
import { toBlocks } from './html-to-blocks.ts'
import { RE_NON_RENDERED, RE_TAG, sanitizeHtml } from './sanitize-html.ts'

const RE_CLOSING = /<\/([a-z]+)/gi
const RE_COMMENT = /^<!--[\s\S]*-->$/
const RE_ID = /\s(?:id|name)\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s"'>]+))/i

/** Nodes keep the ids of HTML anchors (`<a id="x"></a>`) so that links can be resolved to their slide. */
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
  // Less text can move a slide break, and `slide: this, hide` must hide what it hid in earlier releases.
  const canCollapse = (closed.has('svg') || closed.has('math')) && !article.slideDirectives.some(({ hide }) => hide)
  const tree = canCollapse ? collapseForeignElements(article.tree) : article.tree
  const children = tree.children.flatMap(block => convertBlock(block, article, closed))
  return { ...article, tree: { ...article.tree, children: restoreEmbeddedImages(children, article) } }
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

function findAnchorIds(html: string): string[] {
  return [...html.matchAll(RE_TAG)]
    .flatMap(tag => {
      const id = RE_ID.exec(tag[0])
      return id ? [id[1] ?? id[2] ?? id[3] ?? ''] : []
    })
    .filter(Boolean)
}
