/** Removes what hidden or moved sections leave behind: empty headings, and their entries in menus. */
import type { ListItem, Nodes, Paragraph, PhrasingContent } from 'mdast'
import type { Article } from '../model/article.ts'
import type { DeckEntry } from '../model/deck-config.ts'
import type { Part } from './adaptation/split-into-parts.ts'
import { decodeUrl } from '../model/decode-url.ts'
import { getHeadingId } from '../model/headings.ts'
import { getStartLine, toPlainText } from '../model/nodes.ts'
import { rewriteTree } from '../model/tree.ts'
import { splitIntoParts } from './adaptation/split-into-parts.ts'

/** A list item with nothing but links, after an optional label: `Nodes: [kubelet](#a), [kube-proxy](#b)`. */
interface MenuItem {
  paragraph: Paragraph
  label: PhrasingContent[]
  /** Each link, with the separator before it. */
  entries: { separator: PhrasingContent[]; link: PhrasingContent }[]
}

const RE_LABEL = /^[^.!?]{1,40}[:：–—]$/
const RE_SEPARATOR = /^[\s,;·|/、，]*$/
const RE_ENDING = /^[\s.,;。]*$/

/** Returns the URL of a link, also if it is bold or italic. */
function getUrl(node: Nodes): string | undefined {
  if (node.type === 'link') return node.url

  const isWrapper = (node.type === 'strong' || node.type === 'emphasis') && node.children.length === 1
  return isWrapper ? getUrl(node.children[0]!) : undefined
}

function parseMenuItem({ children: [paragraph] }: ListItem): MenuItem | undefined {
  if (paragraph?.type !== 'paragraph') return undefined

  const entries: MenuItem['entries'] = []
  const between: PhrasingContent[] = []
  for (const node of paragraph.children) {
    if (getUrl(node) === undefined) between.push(node)
    else entries.push({ separator: between.splice(0), link: node })
  }

  const [first, ...rest] = entries
  const isMenu =
    first !== undefined &&
    (first.separator.length === 0 || RE_LABEL.test(toPlainText(first.separator).trim())) &&
    rest.every(({ separator }) => RE_SEPARATOR.test(toPlainText(separator))) &&
    RE_ENDING.test(toPlainText(between))
  return isMenu ? { paragraph, label: first.separator, entries } : undefined
}

/** A label is the author's text, so it goes with its last link only if the whole list is a menu. */
function pruneItem(item: ListItem, isInMenu: boolean, isGone: (link: Nodes) => boolean): ListItem[] {
  const menuItem = parseMenuItem(item)
  if (!menuItem?.entries.some(({ link }) => isGone(link))) return [item]

  const { paragraph, label, entries } = menuItem
  const [first, ...rest] = entries.filter(({ link }) => !isGone(link))
  const details = item.children.slice(1)
  if (!first) return details.length === 0 && (isInMenu || label.length === 0) ? [] : [item]

  const ending = paragraph.children.slice(paragraph.children.indexOf(entries.at(-1)!.link) + 1)
  const children = [...label, first.link, ...rest.flatMap(({ separator, link }) => [...separator, link]), ...ending]
  return [{ ...item, children: [{ ...paragraph, children }, ...details] }]
}

function pruneMenus(part: Part, goneIds: ReadonlySet<string>): Part {
  function isGone(link: Nodes): boolean {
    const url = getUrl(link) ?? ''
    return url.startsWith('#') && goneIds.has(decodeUrl(url.slice(1)))
  }

  function exit(node: Nodes): Nodes[] | undefined {
    if (node.type !== 'list') return undefined

    const isMenu = node.children.every(parseMenuItem)
    const children = node.children.flatMap(item => pruneItem(item, isMenu, isGone))
    return children.length > 0 ? [{ ...node, children }] : []
  }

  return { ...part, blocks: rewriteTree(part.blocks, { exit }) }
}

/** Removes the sections without subsections that `isEmpty` selects, and then their parents in the same way. */
function removeEmptyParts(parts: Part[], isEmpty: (part: Part) => boolean): Part[] {
  const kept: Part[] = []
  for (const part of parts.toReversed()) {
    const hasChildren = (kept.at(-1)?.depth ?? 0) > part.depth
    if (hasChildren || !part.heading || part.blocks.length > 0 || !isEmpty(part)) kept.push(part)
  }
  return kept.reverse()
}

function listIds(parts: Part[]): string[] {
  return parts.flatMap(({ heading }) => (heading ? getHeadingId(heading) : []))
}

/** Takes an article that is joined with its base. */
export function pruneArticle(article: Article, deckConfig: DeckEntry | undefined): Article {
  const hasLabels = deckConfig?.bareHeadings === 'kicker'
  if (!hasLabels && article.hiddenIds.size === 0) return article

  const allParts = splitIntoParts(article)
  const allIds = [...article.hiddenIds, ...listIds(allParts)]
  function listGoneIds(parts: Part[]): Set<string> {
    const shownIds = new Set(listIds(parts))
    return new Set(allIds.filter(id => !shownIds.has(id)))
  }

  // The first heading may be the title. In a file that extends another, an empty heading is there on purpose.
  function isUnusedLabel({ heading, directives, slideDirectives }: Part): boolean {
    const isInserted = article.locateLine?.(getStartLine(heading!, article)).file === article.file
    const hasOptions = directives.length + slideDirectives.length > 0 || deckConfig?.slides?.[getHeadingId(heading!)]
    return hasLabels && heading !== article.tree.children[0] && !isInserted && !hasOptions
  }

  const labelled = removeEmptyParts(allParts, isUnusedLabel)
  const goneIds = listGoneIds(labelled)
  const pruned = labelled.map(part => pruneMenus(part, goneIds))

  // A note about a menu is of no use without it.
  const withContent = new Set(labelled.flatMap(({ heading, blocks }) => (blocks.length > 0 ? heading : [])))
  const parts = removeEmptyParts(
    pruned,
    ({ heading, directives }) => withContent.has(heading) && directives.every(({ notes }) => notes),
  )

  const removed = pruned.filter(part => !parts.includes(part)).flatMap(({ directives }) => directives)
  return {
    ...article,
    tree: {
      ...article.tree,
      children: parts.flatMap(({ heading, blocks }) => (heading ? [heading, ...blocks] : blocks)),
    },
    directives: article.directives.filter(directive => !removed.includes(directive)),
    hiddenIds: new Set([...article.hiddenIds, ...listGoneIds(parts)]),
  }
}
