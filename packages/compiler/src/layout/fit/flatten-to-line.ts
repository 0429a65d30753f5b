import type { Code, List, Nodes, PhrasingContent } from 'mdast'
import type { Math } from '../../model/mdast.ts'
import { createText } from '../../model/nodes.ts'
import { renderFormula } from '../../text/math/render-formula.ts'

function joinParts(parts: PhrasingContent[][], separator: string): PhrasingContent[] {
  return parts.flatMap(part => [createText(separator), ...part]).slice(1)
}

function flattenList({ children, ordered, start }: List): PhrasingContent[] {
  const items = children.map((item, index) => {
    const marker = ordered ? `(${(start ?? 1) + index})` : '•'
    return [createText(`${marker}\u00A0`), ...flattenToLine(item)]
  })
  return joinParts(items, ' ')
}

function flattenCode({ value }: Code): PhrasingContent[] {
  const lines = value.split('\n').filter(line => line.trim() !== '')
  return joinParts(
    lines.map(line => [{ type: 'inlineCode', value: line.trim() }]),
    ' ',
  )
}

/** Some TeX, such as `\tag`, is valid only in a display formula. */
function flattenFormula({ value, data }: Math): PhrasingContent[] {
  const inline = renderFormula({ tex: value, source: value, isDisplay: false }, new Map())
  return [inline ? { type: 'inlineMath', value: inline.tex, data: inline } : createText(data.words)]
}

/** Returns a block's content as running text. */
export function flattenToLine(node: Nodes): PhrasingContent[] {
  switch (node.type) {
    case 'paragraph':
    case 'heading':
    case 'tableCell':
      return node.children
    case 'list':
      return flattenList(node)
    case 'table':
      return joinParts(node.children.map(flattenToLine), '; ')
    case 'tableRow':
      return joinParts(node.children.map(flattenToLine), ', ')
    case 'blockquote':
    case 'listItem':
      return joinParts(node.children.map(flattenToLine), ' ')
    case 'code':
      return node.data?.drawn ? [] : flattenCode(node)
    case 'math':
      return flattenFormula(node)
    default:
      return []
  }
}
