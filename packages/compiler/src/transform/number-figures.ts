/** Captions and cross-references of Quarto and pandoc-crossref: `![Caption](a.png){#fig-a}` and `@fig-a`. */
import type { Nodes, Paragraph, PhrasingContent, RootContent, Text } from 'mdast'
import type { Article } from '../model/article.ts'
import { isCaption, isImageBlock } from '../model/blocks.ts'
import { formatLabel } from '../model/generated-labels.ts'
import { createText } from '../model/nodes.ts'
import { FIGURE_ID, FIGURE_REFERENCE, ID_END } from '../model/sentinel-characters.ts'
import { humanizeId } from '../parse/dialects/quarto.ts'

const RE_ID = new RegExp(`${FIGURE_ID}([^${ID_END}]*)${ID_END}`, 'g')
const RE_REFERENCE = new RegExp(`${FIGURE_REFERENCE}([^${ID_END}]*)${ID_END}`, 'g')
/** In these files, an image's alt text is its caption. */
const RE_PANDOC_FILE = /\.(?:qmd|rmd)$/i

function listNodes(node: Nodes): Nodes[] {
  if (node.data?.private) return []
  return 'children' in node ? [node, ...node.children.flatMap(listNodes)] : [node]
}

/** Returns the ID of a table's caption, or of an image that is alone in its paragraph. */
function getFigureId(node: Nodes): string | undefined {
  if (node.type !== 'paragraph') return undefined
  return isImageBlock(node) ? [...(node.children[0].alt ?? '').matchAll(RE_ID)][0]?.[1] : node.data?.tableId
}

/** Numbers figures and tables separately, if the text refers to any of their kind. */
function assignNumbers(tree: Nodes, language: string): Map<string, { word: string; number: number }> {
  const nodes = listNodes(tree)
  const ids = [...new Set(nodes.flatMap(node => getFigureId(node) ?? []))]
  const referenced = new Set(
    nodes.flatMap(node => (node.type === 'text' ? Array.from(node.value.matchAll(RE_REFERENCE), ([, id]) => id) : [])),
  )
  return new Map(
    (['figure', 'table'] as const).flatMap(kind => {
      const own = ids.filter(id => id.startsWith('fig') === (kind === 'figure'))
      const word = formatLabel(kind, language)
      return own.some(id => referenced.has(id)) ? own.map((id, at) => [id, { word, number: at + 1 }] as const) : []
    }),
  )
}

/** Adds the captions and resolves the references. One to an unknown figure becomes the words of its ID. */
export function numberFigures(article: Article, language: string): Article {
  const hasAltCaptions = RE_PANDOC_FILE.test(article.file)
  const numbers = assignNumbers(article.tree, language)

  function formatReference(id: string, before = ''): string {
    const { word, number } = numbers.get(id) ?? {}
    if (!word) return humanizeId(id)
    return before.trimEnd().toLowerCase().endsWith(word.toLowerCase()) ? String(number) : `${word}\u00A0${number}`
  }

  function resolveString(text: string): string {
    return text.replace(RE_ID, '').replace(RE_REFERENCE, (_, id: string) => formatReference(id))
  }

  function resolveText(node: Text): Text[] {
    const parts = node.value.replace(RE_ID, '').split(RE_REFERENCE)
    return parts.map((part, at) =>
      at % 2 === 0
        ? { ...node, value: part }
        : { ...node, value: formatReference(part, parts[at - 1]), data: { figureId: part } },
    )
  }

  function createLabel(id = '', hasText = true): PhrasingContent[] {
    if (!numbers.has(id)) return []
    return [{ ...createText(formatReference(id) + (hasText ? '. ' : '')), data: { isFigureLabel: true } }]
  }

  function addCaption(block: Paragraph, id: string | undefined, next: Nodes | undefined): Paragraph[] {
    if (!isImageBlock(block)) return [{ ...block, children: [...createLabel(id), ...block.children] }]
    const [image] = block.children
    const children = [...createLabel(id, Boolean(image.alt)), ...(image.alt ? [createText(image.alt)] : [])]
    const hasOwnCaption = next?.type === 'paragraph' && !isImageBlock(next) && isCaption(next) && !numbers.has(id ?? '')
    if (children.length === 0 || hasOwnCaption) return [block]
    return [block, { ...block, children, data: { ...block.data, caption: true, isFigureLabel: true } }]
  }

  function resolve(node: Nodes, at: number, siblings: Nodes[]): Nodes[] {
    if (node.type === 'text') return resolveText(node)
    if ('value' in node) return [{ ...node, value: resolveString(node.value) }]
    if ('alt' in node && node.alt) return [{ ...node, alt: resolveString(node.alt) }]
    if (!('children' in node)) return [node]
    const resolved = { ...node, children: node.children.flatMap(resolve) } as Nodes
    const id = getFigureId(node)
    return resolved.type === 'paragraph' && (id !== undefined || (hasAltCaptions && isImageBlock(resolved)))
      ? addCaption(resolved, id, siblings[at + 1])
      : [resolved]
  }

  const resolveAll = (blocks: RootContent[]) => blocks.flatMap(resolve) as RootContent[]
  return {
    ...article,
    tree: { ...article.tree, children: resolveAll(article.tree.children) },
    speakerNotes: resolveAll(article.speakerNotes),
  }
}

function removeLabels(node: Nodes): Nodes[] {
  if (node.data?.isFigureLabel) return []
  if (node.type === 'text' && node.data?.figureId) return [{ ...node, value: humanizeId(node.data.figureId) }]
  return ['children' in node ? ({ ...node, children: node.children.flatMap(removeLabels) } as Nodes) : node]
}

/** Removes what `numberFigures` added. Each reference becomes the words of its ID. */
export function removeFigureNumbers(article: Article): Article {
  return { ...article, tree: removeLabels(article.tree)[0] as Article['tree'] }
}
