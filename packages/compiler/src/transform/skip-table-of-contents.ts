import type { Nodes, RootContent } from 'mdast'
import type { Article } from '../model/article.ts'
import { isLabel, isLeadIn } from '../model/blocks.ts'
import { toPlainText } from '../model/nodes.ts'
import { findNodes } from '../model/tree.ts'

const RE_TO_TOP =
  /^\W*(?:back to (?:the )?top|to the top|top|nach oben|haut de (?:la )?page|retour en haut|volver arriba)\W*$/i
const RE_CONTENTS =
  /^\W*(?:(?:table of )?contents?|toc|on this page|sommaire|table des matières|inhalt(?:sverzeichnis)?|índice|contenidos?)\W*$/i

function countCharacters(nodes: Nodes[]): number {
  return nodes.reduce((sum, node) => sum + toPlainText(node).replace(/\s/g, '').length, 0)
}

/** Whether a block is a table of contents or a "back to top" link. */
function isPageNavigation(block: RootContent): boolean {
  if (block.type === 'paragraph') return RE_TO_TOP.test(toPlainText(block)) && findNodes(block, 'link').length === 1
  if (block.type !== 'list') return false

  const links = findNodes(block, 'link')
  const hasOnlyAnchors = links.length >= 3 && links.every(({ url }) => url.startsWith('#'))
  return hasOnlyAnchors && countCharacters(links) >= countCharacters([block]) * 0.7
}

/** Any other bold line is content, such as an answer above a "back to top" link. */
function isContentsLabel(block: RootContent): boolean {
  return isLabel(block) && RE_CONTENTS.test(toPlainText(block))
}

/** Skips a table of contents or a "back to top" link: a deck has its own overview. */
export function skipTableOfContents(article: Article): Article {
  const blocks = article.tree.children
  const isSkipped = blocks.map(block => !block.data?.skipped && isPageNavigation(block))

  const children = blocks.map((block, index): RootContent => {
    const data = { ...block.data, skipped: true }
    if (isSkipped[index]) return { ...block, data } as RootContent
    if (!isSkipped[index + 1]) return block

    // "Table of contents:" is skipped with its list. So is a heading that contains nothing else.
    const isItsHeading = block.type === 'heading' && (blocks[index + 2]?.type ?? 'heading') === 'heading'
    const isItsLeadIn = block.type === 'paragraph' && (isLeadIn(block) || isContentsLabel(block))
    return isItsHeading || isItsLeadIn
      ? { type: 'paragraph', children: block.children, position: block.position, data }
      : block
  })
  return { ...article, tree: { ...article.tree, children } }
}
