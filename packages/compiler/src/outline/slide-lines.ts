import type { Nodes, RootContent } from 'mdast'
import type { FoundDrawing } from '../model/image-lookup.ts'
import { removeCues } from '../layout/slides/captions.ts'
import { locateInDrawing } from '../model/drawing-location.ts'
import { createText, getStartLine } from '../model/nodes.ts'
import { findNodes } from '../model/tree.ts'
import { countWords, getLeafText, listLeaves } from '../text/prose/words.ts'

/** A title, paragraph, list item, table row, code block, diagram or drawing of a slide. */
export interface SlideLine {
  node: Nodes
  /** The words that the audience reads: a diagram's labels, and nothing for code and images. */
  text: string
  line: number
  /** It is in a block quote, and isn't the attribution. */
  isQuoted: boolean
  /** It is a Mermaid diagram, a drawing or a drawing's label. */
  isDiagram: boolean
  drawing?: FoundDrawing
  /** It is a drawing's label in a small circle or square. */
  isBadge?: boolean
  /** It is the title of a code block. */
  isCodeTitle?: boolean
  /** It is a part of a script. */
  isSpoken?: boolean
  /** The file that `line` refers to, for a drawing's label. */
  file?: string
}

/** Front matter, directives, comments, colours and classes. */
const RE_DIAGRAM_SETTING =
  /^\s*---\n[\s\S]*?\n---|%%\{[\s\S]*?\}%%|^\s*(?:%%|(?:style|classDef|class|linkStyle|click|rect) ).*|\b(?:rgb|hsl)a?\([^)]*\)/gm
/** Each form of label takes both its delimiters, so that the ID between two labels isn't read as one. */
const RE_DIAGRAM_LABEL =
  /@\{(?:[^}"]*"([^"]*)")?[^}]*\}|"([^"]*)"|\|([^|"\n]+)\||[[({]([^[\](){}"\n]+)[\])}]|(?:: |^\s*(?:participant|actor) \S+ as )(.*)|[-=]{2} ([^"\n>|[\]]+?) [-=]{2}/gm
const RE_ATTRIBUTION = /(?:^|\n)\s*(?:[—–―]|--? ).*$/

/** As in "Results (2/3)". */
export const RE_PART_COUNTER = / \(\d+\/\d+\)$/

export function isDiagram(node: Nodes): boolean {
  return node.type === 'code' && /mermaid/i.test(node.lang ?? '')
}

function getDiagramLabels(source: string): string {
  const text = source
    .replace(RE_DIAGRAM_SETTING, '')
    .replace(/\|("[^"]*")\|/g, '$1')
    .replace(/<\/?(?!br\b)[a-z][^<>\n]*>|#\w+;/gi, '')
  return [...text.matchAll(RE_DIAGRAM_LABEL)]
    .flatMap(match =>
      match
        .slice(1)
        .join('')
        .replaceAll('"', '')
        .split(/<br\s*\/?>/i),
    )
    .map(label => label.trim())
    .filter(Boolean)
    .join(' | ')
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

/** Returns a line with the labels of each drawing in a node. */
export function listDrawingLines(node: Nodes, line: number): SlideLine[] {
  return findNodes(node, 'image').flatMap(image => {
    const drawing = image.data?.svgDrawing
    if (!drawing) return []
    const text = drawing.labels.map(label => label.text).join(' | ')
    return [{ node: image, text, line, isQuoted: false, isDiagram: true, drawing }]
  })
}

/** Returns a line for each label, located in the drawing's source. */
export function listLabelLines(drawing: FoundDrawing): SlideLine[] {
  return drawing.labels.map(({ text, isCode, isBadge, ...position }): SlideLine => ({
    node: isCode ? { type: 'code', value: text } : createText(text),
    text: isCode ? '' : text,
    ...locateInDrawing(drawing, position),
    isQuoted: false,
    isDiagram: true,
    isBadge,
  }))
}

function listCodeTitleLines(node: Nodes, line: number): SlideLine[] {
  const text = node.type === 'code' && !isDiagram(node) ? node.data?.title : undefined
  return text ? [{ node: createText(text), text, line, isQuoted: false, isDiagram: false, isCodeTitle: true }] : []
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
  const captions = blocks.flatMap(block => findNodes(block, 'image')).flatMap(({ data }) => data?.captionList ?? [])
  return [...blocks, ...captions.map(removeCues), ...sources].flatMap(block =>
    listLeaves(block).flatMap(node => {
      const text = getShownText(node)
      const line = getStartLine(node.position ? node : block, { bodyLine })
      const labels = [...listDrawingLines(node, line), ...listCodeTitleLines(node, line)]
      const createLine = (part: string, isQuoted: boolean): SlideLine => ({
        node,
        text: part.replace(/[ \n]+/g, ' ').trim(),
        line,
        isQuoted,
        isDiagram: isDiagram(node),
      })
      if (block.type !== 'blockquote') return [...labels, createLine(text, false)]
      const [attribution = ''] = RE_ATTRIBUTION.exec(text) ?? []
      const parts = [createLine(text.slice(0, text.length - attribution.length), true), createLine(attribution, false)]
      return [...labels, ...parts].filter(part => part.text !== '')
    }),
  )
}

/** Counts the words of prose: not those of code, diagrams, tables and formulas. */
export function countSlideWords(lines: readonly SlideLine[]): number {
  const prose = lines.filter(
    ({ node, isDiagram, isCodeTitle }) =>
      !isDiagram && !isCodeTitle && node.type !== 'tableRow' && node.type !== 'math',
  )
  const removeFormulas = ({ node, text }: SlideLine) =>
    findNodes(node, 'inlineMath').reduce((rest, formula) => rest.replace(getLeafText(formula), ' '), text)
  return prose.reduce((sum, line) => sum + countWords(removeFormulas(line)), 0)
}
