import type { Heading, List, Nodes, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { CslItem } from '../../model/citations.ts'
import { formatLabel } from '../../model/generated-labels.ts'
import { createText, setPosition, toPlainText } from '../../model/nodes.ts'
import { REFERENCES_PLACEHOLDER } from '../../model/sentinel-characters.ts'
import { RE_CITATION_PLACEHOLDER } from '../../parse/citations/citations.ts'
import { findFootnoteReferences } from '../../parse/resolve-references.ts'
import { formatAuthors, formatReference, formatYear } from './format-reference.ts'

/** Applies a function to the text in a tree. `isHtml`: the result needs escaping. */
function mapText<T extends Nodes>(node: T, map: (text: string, isHtml: boolean) => string): T {
  return {
    ...node,
    ...('value' in node && { value: map(node.value, node.type === 'html') }),
    ...('alt' in node && node.alt && { alt: map(node.alt, false) }),
    ...('title' in node && node.title && { title: map(node.title, false) }),
    ...('children' in node && { children: node.children.map(child => mapText(child, map)) }),
  }
}

function selectPublicBlocks(blocks: RootContent[]): RootContent[] {
  const visible = blocks.filter(block => !block.data?.private)
  const footnotes = new Set(visible.flatMap(findFootnoteReferences))
  return visible.filter(block => block.type !== 'footnoteDefinition' || footnotes.has(block.identifier))
}

/** Formats the citations, and lists the works that public text cites. Hidden sections must be gone already. */
export function resolveCitations(article: Article, language: string): Article {
  const { citations, tree, meta } = article
  const bibliography =
    citations && (citations.uses.length > 0 || citations.hasListPlaceholder) && citations.getBibliography()
  if (!bibliography) return article
  const findItem = (index: string) => bibliography.find(citations.uses[Number(index)]?.key ?? '') as CslItem

  const cited = new Set<CslItem>()
  for (const block of selectPublicBlocks(tree.children))
    mapText(block, text =>
      text.replace(RE_CITATION_PLACEHOLDER, (all, index: string) => cited.add(findItem(index)) && all),
    )
  const getLabel = (item: CslItem) => `${formatAuthors(item, language)} ${formatYear(item, language)}`
  const { compare } = new Intl.Collator([language, 'en'])
  const works = Array.from(cited, item => ({ item, label: getLabel(item) })).sort(
    (a, b) => compare(a.label, b.label) || compare(a.item.title ?? '', b.item.title ?? ''),
  )
  // Works with the same authors and year get a letter.
  const letters = new Map<CslItem, string>()
  works.forEach(({ item, label }, at) => {
    const nth = at - works.findIndex(other => other.label === label)
    if (nth > 0 || works[at + 1]?.label === label) letters.set(item, String.fromCodePoint(97 + (nth % 26)))
  })
  const getYear = (item: CslItem) => formatYear(item, language) + (letters.get(item) ?? '')

  const fill = (block: RootContent) =>
    mapText(block, (text, isHtml) =>
      text
        .replace(RE_CITATION_PLACEHOLDER, (_, index: string) => {
          const item = findItem(index)
          const part = citations.uses[Number(index)]?.part === 'year' ? getYear(item) : formatAuthors(item, language)
          return isHtml ? part.replaceAll(/[<>&"]/g, char => `&#${char.charCodeAt(0)};`) : part
        })
        .replaceAll(REFERENCES_PLACEHOLDER, ''),
    )
  const list: List = {
    type: 'list',
    ordered: false,
    spread: false,
    children: (meta.bibliography?.isListed ? works : []).map(({ item }) => ({
      type: 'listItem',
      spread: false,
      children: [{ type: 'paragraph', children: formatReference(item, getYear(item), language) }],
    })),
  }
  const lists = list.children.length > 0 ? [list] : []
  const children = tree.children.flatMap(block =>
    block.type === 'paragraph' && toPlainText(block).includes(REFERENCES_PLACEHOLDER)
      ? [
          ...(toPlainText(block) === REFERENCES_PLACEHOLDER ? [] : [fill(block)]),
          ...setPosition(lists, block.position).map(placed => ({ ...placed, data: block.data }) as RootContent),
        ]
      : [fill(block)],
  )
  if (!citations.hasListPlaceholder && lists.length > 0) children.push(...createLastSection(article, list, language))
  return { ...article, tree: { ...tree, children }, speakerNotes: article.speakerNotes.map(fill) }
}

/** As in Pandoc, a heading at the very end is the list's title. */
function createLastSection({ tree, text }: Article, list: List, language: string): RootContent[] {
  const blocks = tree.children.filter(({ type }) => type !== 'definition' && type !== 'footnoteDefinition')
  const depths = blocks.flatMap(block => (block.type === 'heading' ? block.depth : []))
  const hasTitle = depths[0] === 1 && depths.lastIndexOf(1) === 0
  const depth = (depths.length > Number(hasTitle) ? Math.min(...depths.slice(Number(hasTitle))) : 2) as Heading['depth']
  const heading: Heading = { type: 'heading', depth, children: [createText(formatLabel('references', language))] }
  const end = { line: text.trimEnd().split('\n').length + 1, column: 1, offset: text.length }
  return setPosition(blocks.at(-1)?.type === 'heading' ? [list] : [heading, list], { start: end, end })
}
