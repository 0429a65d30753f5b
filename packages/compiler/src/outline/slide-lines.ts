import type { Nodes, RootContent } from 'mdast'
import { getStartLine } from '../markdown/nodes.ts'
import { countWords, getLeafText, listLeaves } from './words.ts'

/** A title, paragraph, list item, table row, code block or diagram of a slide. */
export interface SlideLine {
  node: Nodes
  /** The words that the audience reads: a diagram's labels, and nothing for code and images. */
  text: string
  line: number
  /** It is in a block quote, and isn't the attribution. */
  isQuoted: boolean
  isDiagram: boolean
}

/** A node's label, an edge's label, or a message or alias in a sequence diagram. */
const RE_DIAGRAM_LABEL = /(?<=[[({|]|: | as )[^[\](){}|\n]+(?=[\])}|]|$)/gm
const RE_DIAGRAM_SETTING = /^\s*(?:%%|style |classDef |linkStyle ).*/gm
const RE_ATTRIBUTION = /(?:^|\n)\s*(?:[—–―]|--? ).*$/

/** As in "Results (2/3)". */
export const RE_PART_COUNTER = / \(\d+\/\d+\)$/

export function isDiagram(node: Nodes): boolean {
  return node.type === 'code' && /mermaid/i.test(node.lang ?? '')
}

function getDiagramLabels(source: string): string {
  const labels = source.replace(RE_DIAGRAM_SETTING, '').match(RE_DIAGRAM_LABEL) ?? []
  return labels.map(label => label.replace(/<br\s*\/?>|"/g, ' ').trim()).join(' | ')
}

/** Alt text isn't shown, and a line break may start an attribution. */
function getShownText(node: Nodes): string {
  if (node.type === 'code') return isDiagram(node) ? getDiagramLabels(node.value) : ''
  if (node.type === 'image') return ''
  if (node.type === 'text') return node.value
  if (node.type === 'break') return '\n'
  return node.type === 'paragraph' || node.type === 'link'
    ? node.children.map(getShownText).join('')
    : getLeafText(node)
}

/**
 * Lists what blocks show, in order.
 * @param blocks a slide's
 * @param bodyLine the line of the file at which their positions start
 * @param notes the slide's notes, which have the source of each rendered diagram
 */
export function listSlideLines(
  blocks: readonly RootContent[],
  bodyLine: number,
  notes: readonly RootContent[] = [],
): SlideLine[] {
  const sources = notes.filter(note => note.type === 'code' && note.data?.drawn)
  return [...blocks, ...sources].flatMap(block =>
    listLeaves(block).flatMap(node => {
      const text = getShownText(node)
      const createLine = (part: string, isQuoted: boolean): SlideLine => ({
        node,
        text: part.replace(/[ \n]+/g, ' ').trim(),
        line: getStartLine(node.position ? node : block, { bodyLine }),
        isQuoted,
        isDiagram: isDiagram(node),
      })
      if (block.type !== 'blockquote') return [createLine(text, false)]
      const [attribution = ''] = RE_ATTRIBUTION.exec(text) ?? []
      const parts = [createLine(text.slice(0, text.length - attribution.length), true), createLine(attribution, false)]
      return parts.filter(part => part.text !== '')
    }),
  )
}

/** Counts the words to read, without code and diagrams. */
export function countSlideWords(lines: readonly SlideLine[]): number {
  return lines.reduce((sum, { text, isDiagram }) => sum + (isDiagram ? 0 : countWords(text)), 0)
}
