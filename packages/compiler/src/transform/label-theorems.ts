/** Replaces the ID at the start of a theorem's title with its label: "Theorem 1 (Closure)". */
import type { Heading, Nodes, Paragraph, PhrasingContent, Root, Strong } from 'mdast'
import { formatLabel } from '../model/generated-labels.ts'
import { getSlugText, splitHeadingId } from '../model/headings.ts'
import { createText, withData } from '../model/nodes.ts'
import { findTheoremKind, RE_THEOREM_ID } from '../model/theorem-kinds.ts'
import { rewriteTree } from '../model/tree.ts'

/** Marks what the source doesn't have. */
function asLabel<T extends Nodes>(node: T): T {
  return { ...node, data: { ...node.data, isFigureLabel: true } }
}

function splitTitle({ children: [first, ...rest] }: Heading | Strong): { id?: string; name: PhrasingContent[] } {
  if (first?.type !== 'text') return { name: [] }

  const value = first.value.replace(RE_THEOREM_ID, '')
  return { id: RE_THEOREM_ID.exec(first.value)?.[1], name: value ? [{ ...first, value }, ...rest] : rest }
}

function addLabel(label: string, name: PhrasingContent[]): PhrasingContent[] {
  if (name.length === 0) return [asLabel(createText(label))]
  return [asLabel(createText(`${label} (`)), ...name, asLabel(createText(')'))]
}

/** The heading keeps the ID that its name gives it. */
function labelHeading(heading: Heading, label: string): Heading {
  const named = { ...heading, children: splitTitle(heading).name }
  const { title, id } = splitHeadingId(named)
  const children = [...addLabel(label, title), ...(id === undefined ? [] : [createText(` {#${id}}`)])]
  return withData({ ...heading, children }, { slugText: getSlugText(named) })
}

function labelParagraph(paragraph: Paragraph, title: Strong, label: string): Paragraph {
  const { name } = splitTitle(title)
  const [, ...rest] = paragraph.children
  const strong = { ...title, children: addLabel(label, name) }
  if (name.length > 0) return { ...paragraph, children: [strong, ...rest] }

  const text = rest.map((node, at) => (at === 0 && node.type === 'break' ? asLabel(node) : node))
  const labelled = { ...paragraph, children: [asLabel(strong), ...text] }
  return rest.length > 0 ? labelled : asLabel(labelled)
}

/** Numbers each kind separately. A private theorem has no number, so that the public ones have no gaps. */
export function labelTheorems(tree: Root, language: string): { tree: Root; numbers: Map<string, number> } {
  const numbers = new Map<string, number>()
  const counts = new Map<string, number>()

  function labelNode(node: Nodes, isPrivate: boolean): Nodes | undefined {
    const title = node.type === 'paragraph' ? node.children[0] : node
    if (title?.type !== 'strong' && title?.type !== 'heading') return undefined

    const { id = '' } = splitTitle(title)
    const kind = findTheoremKind(id)
    if (!kind) return undefined

    let label = formatLabel(kind, language)
    if (/[-:]/.test(id) && !isPrivate) {
      const number = (counts.get(kind) ?? 0) + 1
      counts.set(kind, number)
      if (!numbers.has(id)) numbers.set(id, number)
      label += ` ${number}`
    }

    if (title.type === 'heading') return labelHeading(title, label)
    return node.type === 'paragraph' ? labelParagraph(node, title, label) : undefined
  }

  const children = tree.children.map(block =>
    rewriteTree(block, { enter: node => labelNode(node, block.data?.private === true) }),
  )
  return { tree: { ...tree, children }, numbers }
}
