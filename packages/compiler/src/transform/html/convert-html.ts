import type { Html, Nodes, Paragraph, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import { ArticleError } from '../../model/diagnostics.ts'
import { getStartLine, setPosition, withData } from '../../model/nodes.ts'
import { findNodes, hasNode, isParent, rewriteTree } from '../../model/tree.ts'
import { restoreEmbeddedImages } from '../../parse/embedded-images.ts'
import { markCentredCaption, markTextBelowImage } from './centred-captions.ts'
import { collapseForeignElements } from './collapse-foreign-elements.ts'
import { parseFigureMarkdown } from './figure-markdown.ts'
import { toBlocks } from './html-to-blocks.ts'
import { RE_NON_RENDERED, RE_TAG, sanitizeHtml } from './sanitize-html.ts'

/** The HTML parser's output is converted recursively. */
const MAX_HTML_DEPTH = 500

const RE_CLOSING = /<\/([a-z]+)/gi
const RE_COMMENT = /^<!--[\s\S]*-->$/
const RE_ID = /\s(?:id|name)\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s"'>]+))/i

/**
 * Converts raw HTML to Markdown. Unknown tags (`Vec<String>`, `<your-token>`) become literal text. Scripts, styles and
 * the like are dropped with a warning, comments silently. Works block by block, so an unclosed tag can't swallow what
 * follows.
 */
export function convertHtml(article: Article): Article {
  const htmlNodes = findNodes(article.tree, 'html')
  const blocks = htmlNodes.length > 0 ? convertBlocks(article, listClosedTags(htmlNodes)) : article.tree.children
  return { ...article, tree: { ...article.tree, children: restoreEmbeddedImages(blocks, article) } }
}

function listClosedTags(nodes: Html[]): Set<string> {
  return new Set(
    nodes.flatMap(({ value }) => Array.from(value.matchAll(RE_CLOSING), ([, name]) => name!.toLowerCase())),
  )
}

function convertBlocks(article: Article, closed: Set<string>): RootContent[] {
  const canCollapse = ['svg', 'math', 'video', 'audio'].some(name => closed.has(name))
  const tree = canCollapse ? collapseForeignElements(article.tree) : article.tree
  const converted = tree.children.map(block => convertBlock(block, article, closed))

  return converted.flatMap((blocks, at) =>
    markCentredCaption(blocks, tree.children[at]!, converted[at - 1]?.at(-1), article.directives),
  )
}

function convertBlock(block: RootContent, article: Article, closed: Set<string>): RootContent[] {
  const found = findNodes(block, 'html')
  if (found.length === 0) return [block]
  if (found.every(node => isCommentOnly(node.value)))
    return rewriteTree([block], { enter: node => (node.type === 'html' ? [] : undefined) })

  const anchors = found.flatMap(node => findAnchorIds(node.value))
  const bare = rewriteTree(block, { exit: removeAnchorElements })
  if (!hasNode(bare, ({ type }) => type === 'html')) return copyPosition([bare], block, anchors)

  const sanitized = rewriteTree([bare], {
    enter: (node, parent) => (node.type === 'html' ? sanitizeNode(node, !parent, article, closed) : undefined),
  })
  assertDepth(findNodes(sanitized, 'html'), block, article)

  const parsed = sanitized.flatMap(node => (node.type === 'html' ? parseFigureMarkdown(node) : node))
  return copyPosition(markTextBelowImage(toBlocks(parsed), block), block, anchors)
}

function sanitizeNode(node: Html, isBlock: boolean, article: Article, closed: Set<string>): Html[] {
  const value = sanitizeHtml(node.value, closed, what =>
    article.report.warn(getStartLine(node, article), `HTML left out: ${what}`, 'html-omitted'),
  )
  return (isBlock ? value.trim() : value) === '' ? [] : [{ type: 'html', value }]
}

function assertDepth(nodes: Html[], block: RootContent, article: Article): void {
  if (!isNestedTooDeeply(nodes.map(({ value }) => value).join(''))) return

  const message = `HTML tags are nested more than ${MAX_HTML_DEPTH} levels deep: close or remove them`
  throw new ArticleError(article.file, getStartLine(block, article), message)
}

/** Removes the `<a id="x"></a>` link targets among a node's children. */
function removeAnchorElements(node: Nodes): Nodes | undefined {
  if (!isParent(node)) return undefined

  const children = node.children.filter(
    (child, index, siblings) => !isAnchor(child, siblings[index + 1]) && !isAnchor(siblings[index - 1], child),
  )
  return { ...node, children } as Nodes
}

function isAnchor(opening?: Nodes, closing?: Nodes): boolean {
  if (opening?.type !== 'html' || closing?.type !== 'html') return false
  return /^<a\s(?!.*\shref)/i.test(opening.value) && /^<\/a\s*>$/i.test(closing.value)
}

function copyPosition(blocks: RootContent[], from: RootContent, anchors: string[]): RootContent[] {
  const placed = setPosition(blocks, from.position).map(block => withData(block, from.data))
  if (anchors.length === 0) return placed
  const [first = { type: 'paragraph', children: [], position: from.position } satisfies Paragraph, ...rest] = placed
  return [withData(first, { anchors }), ...rest]
}

function isCommentOnly(html: string): boolean {
  return html.replace(RE_NON_RENDERED, '').trim() === '' && RE_COMMENT.test(html.trim())
}

function findAnchorIds(html: string): string[] {
  return [...html.matchAll(RE_TAG)]
    .flatMap(tag => {
      const id = RE_ID.exec(tag[0])
      return id ? [id[1] ?? id[2] ?? id[3] ?? ''] : []
    })
    .filter(Boolean)
}

const RE_TAG_NAME = /<(\/?)([a-z][a-z\d]*)/gi
/** Elements without content, and those that the next of their kind closes. */
const RE_FLAT = /^(?:br|hr|img|wbr|col|source|input|a|p|li|dt|dd|tr|td|th|option)$/

/** Whether more than `MAX_HTML_DEPTH` elements are open at once. */
function isNestedTooDeeply(html: string): boolean {
  const open: string[] = []
  for (const [, slash, tagName = ''] of html.matchAll(RE_TAG_NAME)) {
    const name = tagName.toLowerCase()
    const at = open.lastIndexOf(name)
    if (
      at >= 0 &&
      (slash || (RE_FLAT.test(name) && !open.includes('table', at) && !/^[uod]l$/.test(open.at(-1) ?? '')))
    )
      open.length = at
    if (!slash && open.push(name) > MAX_HTML_DEPTH) return true
  }
  return false
}
