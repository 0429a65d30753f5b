import type { Heading, Nodes, RootContent } from 'mdast'
import type { Article } from '../model/article.ts'
import { isLabel, isLeadIn } from '../model/blocks.ts'
import { decodeUrl } from '../model/decode-url.ts'
import { toPlainText } from '../model/nodes.ts'
import { findNodes } from '../model/tree.ts'
import { agendaWords } from '../text/word-lists/headings.ts'
import { buildWordPattern } from '../text/word-lists/word-pattern.ts'

const RE_TO_TOP =
  /^\W*(?:back to (?:the )?top|to the top|top|nach oben|haut de (?:la )?page|retour en haut|volver arriba)\W*$/i
const RE_CONTENTS =
  /^\W*(?:(?:table of )?contents?|toc|on this page|sommaire|table des matières|inhalt(?:sverzeichnis)?|índice|contenidos?)\W*$/i
const RE_AGENDA = new RegExp(`(?<!\\p{L})${buildWordPattern(agendaWords)}(?!\\p{L})`, 'iu')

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

/** Whether a list of anchors is for the audience, because it is called an agenda. */
function isAgenda(blocks: RootContent[], index: number): boolean {
  const previous = blocks[index - 1]
  if (blocks[index]!.type !== 'list' || !previous) return false

  const label = isLeadIn(previous) || isLabel(previous) ? toPlainText(previous) : ''
  if (RE_AGENDA.test(label)) return true

  const heading = blocks.slice(0, index).findLast(block => block.type === 'heading')
  return heading !== undefined && !isArticleTitle(heading, blocks) && RE_AGENDA.test(toPlainText(heading))
}

function isArticleTitle(heading: Heading, blocks: RootContent[]): boolean {
  return blocks.every(block => block === heading || block.type !== 'heading' || block.depth > heading.depth)
}

function linksToHiddenSection(list: RootContent, { hiddenIds }: Article): boolean {
  return findNodes(list, 'link').some(({ url }) => hiddenIds.has(decodeUrl(url.slice(1))))
}

/** Skips a table of contents or a "back to top" link: a deck has its own overview. */
export function skipTableOfContents(article: Article): Article {
  const blocks = article.tree.children
  const isShown = (index: number) => isAgenda(blocks, index) && !linksToHiddenSection(blocks[index]!, article)
  const isSkipped = blocks.map((block, index) => !block.data?.skipped && isPageNavigation(block) && !isShown(index))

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
