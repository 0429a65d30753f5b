import type { VNode, VNodeArrayChildren } from 'vue'
import { h, isVNode } from 'vue'
import { splitTitle } from './split-title.ts'
import { getChildren, getElements, isList } from './vnodes.ts'

interface ItemOptions {
  /** Whether an item's opening bold text is its name. Defaults to true. */
  hasNames?: boolean
  hasNumbers?: boolean
  /** Each item's surface class, by index. */
  surfaces?: string[]
  formatName?: (name: VNodeArrayChildren) => VNodeArrayChildren
}

const RE_SEPARATOR = /^\s*(?:[:：–—]|-(?=\s))?\s*/

/** The items of a loose list have their text in a paragraph. */
function getInlineContent(item: VNode): VNodeArrayChildren {
  const children = getChildren(item).filter(
    child =>
      typeof child !== 'string' ||
      !/^[\t\v\f\r \xA0\u1680\u2000-\u200A\u2028\u2029\u202F\u205F\u3000\uFEFF]*\n\s*$/.test(child),
  )
  const [only] = children
  return children.length === 1 && isVNode(only) && only.type === 'p' ? getChildren(only) : children
}

function formatContent(item: VNode, { hasNames = true, formatName = name => name }: ItemOptions): VNode[] {
  const content = getInlineContent(item)
  const [first, second, ...rest] = content
  if (!hasNames || !isVNode(first) || first.type !== 'strong') return [h('p', { class: 'item-text' }, content)]
  const text = [typeof second === 'string' ? second.replace(RE_SEPARATOR, '') : second, ...rest]
  return [h('p', { class: 'item-name display' }, formatName(getChildren(first))), h('p', { class: 'item-text' }, text)]
}

/** Divides each `**Name** – text` item of a list into elements that a layout can place. Returns other nodes unchanged. */
export function formatItems(node: VNode, options: ItemOptions = {}): VNode {
  if (!isList(node)) return node
  const items = getElements(node, 'li').map((item, index) =>
    h('li', { ...item.props, class: options.surfaces?.[index], style: { '--index': index } }, [
      ...(options.hasNumbers
        ? [h('div', { class: 'item-number' }, [h('p', { class: 'display' }, Number(node.props?.start ?? 1) + index)])]
        : []),
      ...formatContent(item, options),
    ]),
  )
  return h(node.type as string, { ...node.props, class: 'items', style: { '--count': items.length } }, items)
}

/** Counts the items of a slide's first list. */
export function countItems(nodes: VNode[] | undefined): number {
  const list = splitTitle(nodes).rest.find(isList)
  return list ? getElements(list, 'li').length : 0
}

/** Makes the unit in "350 ms" smaller than its number, unless a range repeats it. */
export function shrinkUnit(name: VNodeArrayChildren): VNodeArrayChildren {
  const last = name.at(-1)
  const [, number, unit] = /^(.*\d)\s(\D+)$/.exec(typeof last === 'string' ? last : '') ?? []
  if (!number || !unit || number.replace(/\s/g, ' ').includes(` ${unit} `)) return name

  return [...name.slice(0, -1), number, h('small', { class: 'unit' }, `\u00A0${unit}`)]
}
