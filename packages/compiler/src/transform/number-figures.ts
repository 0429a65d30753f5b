/** Captions and cross-references of Quarto and pandoc-crossref: `![Caption](a.png){#fig-a}` and `@fig-a`. Theorems too. */
import type { Nodes, Paragraph, PhrasingContent, Root } from 'mdast'
import type { Article } from '../model/article.ts'
import type { LabelKey } from '../model/generated-labels.ts'
import type { NormalizeContext } from './article-transform.ts'
import { isCaption, isImageBlock } from '../model/blocks.ts'
import { formatLabel } from '../model/generated-labels.ts'
import { createText } from '../model/nodes.ts'
import { FIGURE_ID, FIGURE_REFERENCE, ID_END } from '../model/sentinel-characters.ts'
import { findTheoremKind } from '../model/theorem-kinds.ts'
import { isParent, rewriteTree } from '../model/tree.ts'
import { humanizeId } from '../parse/dialects/cross-references.ts'
import { labelTheorems } from './label-theorems.ts'
import { findPublicNodes } from './public-content.ts'

const RE_ID = new RegExp(`${FIGURE_ID}([^${ID_END}]*)${ID_END}`, 'g')
const RE_REFERENCE = new RegExp(`${FIGURE_REFERENCE}([^${ID_END}]*)${ID_END}`, 'g')
const RE_NUMBER_ONLY = /^-/
/** In these files, an image's alt text is its caption. */
const RE_PANDOC_FILE = /\.(?:qmd|rmd)$/i

interface FigureNumbers {
  byId: Map<string, number>
  language: string
}

/** Returns the ID of a table's caption, or of an image that is alone in its paragraph. */
function getFigureId(node: Paragraph): string | undefined {
  return isImageBlock(node) ? [...(node.children[0].alt ?? '').matchAll(RE_ID)][0]?.[1] : node.data?.tableId
}

function getKind(id: string): LabelKey {
  return findTheoremKind(id) ?? (id.startsWith('fig') ? 'figure' : 'table')
}

/** Numbers figures and tables separately, if the text refers to any of their kind. */
function assignNumbers(tree: Nodes): Map<string, number> {
  const ids = [...new Set(findPublicNodes(tree, 'paragraph').flatMap(node => getFigureId(node) ?? []))]
  if (ids.length === 0) return new Map()

  const texts = findPublicNodes(tree, 'text')
  const referenced = new Set(texts.flatMap(({ value }) => Array.from(value.matchAll(RE_REFERENCE), ([, id]) => id)))

  const numbers = new Map<string, number>()
  for (const kind of ['figure', 'table'] as const) {
    const own = ids.filter(id => getKind(id) === kind)
    if (own.some(id => referenced.has(id))) own.forEach((id, index) => numbers.set(id, index + 1))
  }
  return numbers
}

/** A hyphen before the ID asks for the number alone. */
function formatReference(reference: string, { byId, language }: FigureNumbers, before = ''): string {
  const id = reference.replace(RE_NUMBER_ONLY, '')
  if (!byId.has(id) && !findTheoremKind(id)) return humanizeId(id)

  const word = formatLabel(getKind(id), language)
  // A theorem that is hidden, or in another file, has no number.
  const number = byId.get(id) ?? `(${humanizeId(id)})`
  const hasWord = id !== reference || before.trimEnd().toLowerCase().endsWith(word.toLowerCase())
  return hasWord ? String(number) : `${word}\u00A0${number}`
}

function resolveString(text: string, numbers: FigureNumbers): string {
  return text.replace(RE_ID, '').replace(RE_REFERENCE, (_, id: string) => formatReference(id, numbers))
}

/** Removes the IDs from a node without children, and resolves its references. */
function resolveLeaf(node: Nodes, numbers: FigureNumbers): Nodes | Nodes[] | undefined {
  if ('value' in node && !node.value.includes(ID_END)) return node

  if (node.type === 'text') {
    const parts = node.value.replace(RE_ID, '').split(RE_REFERENCE)
    return parts.map((part, index) =>
      index % 2 === 0
        ? { ...node, value: part }
        : {
            ...node,
            value: formatReference(part, numbers, parts[index - 1]),
            data: { figureId: part.replace(RE_NUMBER_ONLY, '') },
          },
    )
  }

  if ('value' in node) return { ...node, value: resolveString(node.value, numbers) }
  return 'alt' in node && node.alt ? { ...node, alt: resolveString(node.alt, numbers) } : undefined
}

function createLabel(id: string, numbers: FigureNumbers, separator: string): PhrasingContent[] {
  if (!numbers.byId.has(id)) return []
  return [{ ...createText(formatReference(id, numbers) + separator), data: { isFigureLabel: true } }]
}

/** Numbers a table's caption, or adds a caption below an image. */
function addCaption(block: Paragraph, next: Nodes | undefined, numbers: FigureNumbers): Paragraph[] {
  const id = getFigureId(block) ?? ''
  if (!isImageBlock(block)) return [{ ...block, children: [...createLabel(id, numbers, '. '), ...block.children] }]

  const alt = resolveString(block.children[0].alt ?? '', numbers)
  const children = alt ? [...createLabel(id, numbers, '. '), createText(alt)] : createLabel(id, numbers, '')
  const hasOwnCaption = next?.type === 'paragraph' && !isImageBlock(next) && isCaption(next) && !numbers.byId.has(id)
  if (children.length === 0 || hasOwnCaption) return [block]

  return [block, { ...block, children, data: { ...block.data, caption: true, isFigureLabel: true } }]
}

/** Adds the captions and resolves the references. One to an unknown figure becomes the words of its ID. */
export function numberFigures(article: Article, { language }: NormalizeContext): Article {
  const hasAltCaptions = RE_PANDOC_FILE.test(article.file)
  const theorems = labelTheorems(article.tree, language)
  const numbers = { byId: new Map([...assignNumbers(article.tree), ...theorems.numbers]), language }

  const isFigure = (node: Nodes): node is Paragraph =>
    node.type === 'paragraph' && (getFigureId(node) !== undefined || (hasAltCaptions && isImageBlock(node)))

  function addCaptions(node: Nodes): Nodes | undefined {
    if (!isParent(node) || !node.children.some(isFigure)) return undefined

    const siblings: Nodes[] = node.children
    const children = siblings.flatMap((child, index): Nodes[] =>
      isFigure(child) ? addCaption(child, siblings[index + 1], numbers) : [child],
    )
    return { ...node, children } as Nodes
  }

  function resolve(tree: Root): Root {
    // Captions come first, because they need the IDs.
    const captioned = rewriteTree(tree, {
      enter: node => (node.type === 'paragraph' ? node : undefined),
      exit: addCaptions,
    })
    return rewriteTree(captioned, { enter: node => resolveLeaf(node, numbers) })
  }

  const speakerNotes = resolve({ type: 'root', children: article.speakerNotes }).children
  return { ...article, tree: resolve(theorems.tree), speakerNotes }
}

function removeLabel(node: Nodes): Nodes | Nodes[] | undefined {
  if (node.data?.isFigureLabel) return []
  return node.type === 'text' && node.data?.figureId ? { ...node, value: humanizeId(node.data.figureId) } : undefined
}

/** Removes what `numberFigures` added. Each reference becomes the words of its ID. */
export function removeFigureNumbers(article: Article): Article {
  return { ...article, tree: rewriteTree(article.tree, { enter: removeLabel }) }
}
