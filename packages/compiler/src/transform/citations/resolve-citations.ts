import type { Heading, List, Root, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { CslItem } from '../../model/citations.ts'
import type { NormalizeContext } from '../article-transform.ts'
import { visit } from 'unist-util-visit'
import { formatLabel } from '../../model/generated-labels.ts'
import { createText, setPosition, toPlainText } from '../../model/nodes.ts'
import { REFERENCES_PLACEHOLDER } from '../../model/sentinel-characters.ts'
import { rewriteTree } from '../../model/tree.ts'
import { RE_CITATION_PLACEHOLDER } from '../../parse/citations/citations.ts'
import { findFootnoteReferences } from '../../parse/resolve-references.ts'
import { formatAuthors, formatReference, formatYear } from './format-reference.ts'

/** Applies a function to the text in a tree. `isHtml`: the result needs escaping. */
function mapText(block: RootContent, map: (text: string, isHtml: boolean) => string): RootContent {
  return rewriteTree(block, {
    exit: node => ({
      ...node,
      ...('value' in node && { value: map(node.value, node.type === 'html') }),
      ...('alt' in node && node.alt && { alt: map(node.alt, false) }),
      ...('title' in node && node.title && { title: map(node.title, false) }),
    }),
  })
}

/** Returns the indexes of the citations in blocks, in source order. */
function listCitations(children: RootContent[]): string[] {
  const indexes: string[] = []
  visit({ type: 'root', children } as Root, node => {
    const texts = ['value' in node && node.value, 'alt' in node && node.alt, 'title' in node && node.title]
    for (const [, index] of texts.filter(Boolean).join('\n').matchAll(RE_CITATION_PLACEHOLDER)) indexes.push(index!)
  })
  return indexes
}

/** Sorts works by their authors and year. Those that share both get a letter. */
function sortWorks(items: Set<CslItem>, language: string): Map<CslItem, { letter: string }> {
  const getLabel = (item: CslItem) => `${formatAuthors(item, language)} ${formatYear(item, language)}`
  const { compare } = new Intl.Collator([language, 'en'])
  const works = Array.from(items, item => ({ item, label: getLabel(item) })).sort(
    (a, b) => compare(a.label, b.label) || compare(a.item.title ?? '', b.item.title ?? ''),
  )

  return new Map(
    works.map(({ item, label }, index) => {
      const nth = index - works.findIndex(other => other.label === label)
      const isAmbiguous = nth > 0 || works[index + 1]?.label === label
      return [item, { letter: isAmbiguous ? String.fromCodePoint(97 + (nth % 26)) : '' }]
    }),
  )
}

function selectPublicBlocks(blocks: RootContent[]): RootContent[] {
  const visible = blocks.filter(block => !block.data?.private)
  const footnotes = new Set(visible.flatMap(findFootnoteReferences))
  return visible.filter(block => block.type !== 'footnoteDefinition' || footnotes.has(block.identifier))
}

/** Formats the citations, and lists the works that public text cites. Hidden sections must be gone already. */
export function resolveCitations(article: Article, { language }: NormalizeContext): Article {
  const { citations, tree, meta } = article
  const bibliography =
    citations && (citations.uses.length > 0 || citations.hasListPlaceholder) && citations.getBibliography()
  if (!bibliography) return article

  const findItem = (index: string) => bibliography.find(citations.uses[Number(index)]?.key ?? '') as CslItem
  const works = sortWorks(new Set(listCitations(selectPublicBlocks(tree.children)).map(findItem)), language)
  const getYear = (item: CslItem) => formatYear(item, language) + (works.get(item)?.letter ?? '')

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
    children: (meta.bibliography?.isListed ? [...works.keys()] : []).map(item => ({
      type: 'listItem',
      spread: false,
      children: [{ type: 'paragraph', children: formatReference(item, getYear(item), language) }],
    })),
  }
  const lists = list.children.length > 0 ? [list] : []

  const children = tree.children.flatMap(block => {
    const text = block.type === 'paragraph' ? toPlainText(block) : ''
    if (!text.includes(REFERENCES_PLACEHOLDER)) return [fill(block)]

    const placed = setPosition(lists, block.position).map(copy => ({ ...copy, data: block.data }) as RootContent)
    return text === REFERENCES_PLACEHOLDER ? placed : [fill(block), ...placed]
  })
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
