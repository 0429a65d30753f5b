/** Detects word processors' footnotes: a numbered link to the note, and a note below the text that links back. */
import type { Element, Nodes, Root } from 'hast'

/** Returns the fragments that link to an element. */
const getAnchors = ({ properties: { id, name } }: Element) => [id, name].filter(Boolean).map(name => `#${name}`)

/** An element followed by its ancestors, nearest first. */
type ElementPath = [Element, ...Element[]]

function listElements(node: Nodes, ancestors: Element[] = []): ElementPath[] {
  const own: ElementPath[] = node.type === 'element' ? [[node, ...ancestors]] : []
  return [
    ...own,
    ...('children' in node ? node.children.flatMap(child => listElements(child, own[0] ?? ancestors)) : []),
  ]
}

const isBlank = (node: Nodes) => node.type === 'text' && node.value.trim() === ''

/** Removes nodes, and any parents that become empty. */
function removeNodes<T extends Nodes>(node: T, removed: Set<Nodes>): T[] {
  if (removed.has(node)) return []
  if (!('children' in node)) return [node]
  const children = (node.children as Nodes[]).flatMap(child => removeNodes(child, removed))
  const isEmptied = node.type === 'element' && children.length < node.children.length && children.every(isBlank)
  return isEmptied ? [] : [{ ...node, children } as T]
}

/** Finds the whole footnote from its backlink. */
function findFootnoteElement([, ...ancestors]: ElementPath): Element | undefined {
  return (
    ancestors.find(({ tagName, properties: { id } }) => tagName === 'li' || (tagName === 'div' && id)) ??
    ancestors.find(({ tagName }) => tagName === 'p')
  )
}

/**
 * Replaces footnote references with `<note-sign>` and appends each note as `<note-text>`. Both have the note's number
 * as `label`.
 */
export function markFootnotes(root: Root): Root {
  const links = listElements(root).filter(
    ([{ tagName, properties }]) => tagName === 'a' && /^#./.test(String(properties.href)),
  )
  const removed = new Set<Nodes>()
  const notes: Element[] = []
  for (const [reference] of links) {
    const { href } = reference.properties
    const backlink = links.find(
      ([link, ...ancestors]) =>
        link !== reference &&
        getAnchors(reference).includes(String(link.properties.href)) &&
        [link, ...ancestors].some(place => getAnchors(place).includes(String(href))),
    )
    const whole = backlink && findFootnoteElement(backlink)
    // The two links point at each other. The first one is the reference in the text.
    if (!whole || removed.has(reference)) continue
    const properties = { label: String(notes.length + 1) }
    removed.add(backlink[0])
    const [text] = removeNodes(whole, removed)
    removed.add(whole)
    if (text) {
      const children = text.tagName === 'li' ? text.children : [text]
      notes.push({ type: 'element', tagName: 'note-text', properties, children })
    }
    Object.assign(reference, { tagName: 'note-sign', properties, children: [] })
  }
  if (notes.length === 0) return root
  const [text = root] = removeNodes(root, removed)
  // Word draws a line above its notes.
  const isLine = (child: Nodes | undefined) => child?.type === 'element' && child.tagName === 'hr'
  const end = text.children.findLast(child => !isBlank(child))
  return { ...text, children: [...text.children.filter(child => child !== end || !isLine(end)), ...notes] }
}
