/** How a section's blocks are reshaped for the layout that its author requested. */
import type { BlockSelection, LayoutRequest } from '../layouts/definition.ts'
import { getBlockKind, isText } from '../../model/blocks.ts'
import { createRows, splitIntoSentences } from '../layouts/content.ts'

/** The one paragraph that represents the section. */
export function pickStatement({ selectText }: LayoutRequest): BlockSelection | undefined {
  const { shown, notes } = selectText()
  return shown.length > 0 && shown.every(isText) ? { shown, notes } : undefined
}

/** The section's first quotation, or else its statement as a quotation. */
export function pickQuote(request: LayoutRequest): BlockSelection | undefined {
  const quote = request.blocks.find(({ type }) => type === 'blockquote')
  if (quote) return { shown: [quote], notes: request.blocks.filter(block => block !== quote) }
  const statement = pickStatement(request)
  const children = statement?.shown.filter(isText) ?? []
  return statement && { ...statement, shown: [{ type: 'blockquote', children, data: children[0]?.data }] }
}

/** A list item for each sentence, if the section has only prose. */
export function pickSentences({ blocks, language }: LayoutRequest): BlockSelection | undefined {
  const notes = blocks.filter(block => getBlockKind(block) === 'aside')
  const prose = blocks.filter(block => !notes.includes(block))
  return prose.length > 0 && prose.every(isText)
    ? { shown: [createRows(prose.flatMap(block => splitIntoSentences(block, language)))], notes }
    : undefined
}
