import type { Element } from 'hast'
import type { State } from 'hast-util-to-mdast'
import type { Nodes, PhrasingContent } from 'mdast'
import { createText, toPlainText } from '../../model/nodes.ts'

/** Formulas and footnotes are still placeholders, which are restored only in text nodes. */
const RE_PLACEHOLDER = /\p{Noncharacter_Code_Point}/u

/** Pairs each `<rt>` with the text before it, or with the `<rb>` at the same index. */
export function convertRuby(state: State, ruby: Element): Nodes[] {
  const pairs: { base: Nodes[]; annotation?: Element }[] = []
  let unpaired = 0
  for (const child of ruby.children) {
    const tagName = child.type === 'element' ? child.tagName : undefined
    if (child.type === 'element' && tagName === 'rt') {
      pairs[unpaired] = { base: pairs[unpaired]?.base ?? [], annotation: child }
      unpaired++
      continue
    }
    const nodes = [state.one(child, ruby) ?? []].flat()
    const open = pairs.length > unpaired ? pairs.at(-1) : undefined
    if (open && (tagName !== 'rb' || toPlainText(open.base) === '')) open.base.push(...nodes)
    else pairs.push({ base: nodes })
  }
  return pairs.flatMap(({ base, annotation }): Nodes[] => {
    const reading = annotation ? toPlainText(state.all(annotation)) : ''
    if (!annotation || reading === '') return base
    return toPlainText(base) === '' || RE_PLACEHOLDER.test(reading)
      ? [...base, ...convertRubyText(state, annotation)]
      : [{ type: 'emphasis', children: base as PhrasingContent[], data: { reading } }]
  })
}

/** Puts a reading in parentheses, where it can't appear above its text. */
export function convertRubyText(state: State, element: Element): Nodes[] {
  return [createText('('), ...state.all(element), createText(')')]
}
