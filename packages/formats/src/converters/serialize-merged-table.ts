/** Markdown tables can't merge cells, so such a table is written as HTML. */
import type { PhrasingContent, Table } from 'mdast'
import { joinMergedCells } from '#compiler/source'

/** Encodes what HTML or any Markdown dialect would read as markup. */
const escapeCellText = (text: string) =>
  text.replaceAll(/[&<>"$\\{^~%=+:@!/[\]`*_|#\n]/g, character => `&#${character.charCodeAt(0)};`)

const ELEMENTS: Partial<Record<PhrasingContent['type'], string>> = { strong: 'strong', emphasis: 'em', delete: 'del' }

function toHtml(node: PhrasingContent): string {
  const content = 'children' in node ? node.children.map(toHtml).join('') : ''
  switch (node.type) {
    case 'text':
      return escapeCellText(node.value)
    case 'html':
      if (node.value.startsWith('<')) return node.value
      // A formula, in the delimiters that work next to any character.
      return `\\\\(${node.value.replaceAll(/^\$\$?|(?<!\\)\$\$?$/g, '')}\\\\)`
    case 'inlineCode':
      return `<code>${escapeCellText(node.value)}</code>`
    case 'break':
      return '<br>'
    case 'image':
      return node.url ? `<img src="${escapeCellText(node.url)}" alt="${escapeCellText(node.alt ?? '')}">` : ''
    case 'link':
      return `<a href="${escapeCellText(node.url)}">${content}</a>`
    default: {
      const element = node.data?.hName ?? ELEMENTS[node.type]
      return element ? `<${element}>${content}</${element}>` : content
    }
  }
}

export function serializeMergedTable(table: Table): string {
  const { head, body } = joinMergedCells(table)
  const hasHeader = head.flat().some(({ cell }) => cell.children.length > 0)
  const serializeRows = (rows: typeof head, tag: string) =>
    rows.map(row => {
      const cells = row.map(({ cell, attributes: { colspan, rowspan } }) => {
        const spans = (colspan ? ` colspan="${colspan}"` : '') + (rowspan ? ` rowspan="${rowspan}"` : '')
        return `<${tag}${spans}>${cell.children.map(toHtml).join('')}</${tag}>`
      })
      return `<tr>${cells.join('')}</tr>`
    })
  const header = hasHeader ? ['<thead>', ...serializeRows(head, 'th'), '</thead>'] : []
  return ['<table>', ...header, '<tbody>', ...serializeRows(body, 'td'), '</tbody>', '</table>'].join('\n')
}
