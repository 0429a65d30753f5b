import type { SFCTemplateBlock } from 'vue/compiler-sfc'
import { parse } from 'vue/compiler-sfc'

type TemplateNode = NonNullable<SFCTemplateBlock['ast']>['children'][number]
type ElementNode = Extract<TemplateNode, { tag: string }>

export interface TagAttribute {
  name: string
  /** Undefined if it is bound to an expression. */
  value?: string
  source: string
  line: number
}

export interface Tag {
  name: string
  /** False for HTML, SVG and MathML, and inside `v-pre`. */
  isComponent: boolean
  hasChildren: boolean
  /** Plain and bound attributes, without the other directives. */
  attributes: TagAttribute[]
  /** Up to its first child element. */
  source: string
  line: number
}

/** Vue's `ElementTypes.COMPONENT`, which vue/compiler-sfc doesn't export. */
const COMPONENT_TYPE: number = 1

/** Lists a template's tags in source order. Syntax errors are left for Slidev to report. */
export function parseTags(template: string): Tag[] {
  const { descriptor } = parse(`<template>${template}</template>`, { sourceMap: false })
  return descriptor.template?.ast?.children.flatMap(listTags) ?? []
}

function listTags(node: TemplateNode): Tag[] {
  if (!('tag' in node)) return []

  const { start, source } = node.loc
  const child = node.children.find(child => 'tag' in child)
  const tag: Tag = {
    name: node.tag,
    isComponent: node.tagType === COMPONENT_TYPE,
    hasChildren: node.children.length > 0,
    attributes: node.props.flatMap(readAttribute),
    source: child ? source.slice(0, child.loc.start.offset - start.offset) : source,
    line: start.line,
  }
  return [tag, ...node.children.flatMap(listTags)]
}

function readAttribute(prop: ElementNode['props'][number]): TagAttribute[] {
  const location = { source: prop.loc.source, line: prop.loc.start.line }
  if (!('modifiers' in prop)) return [{ name: prop.name, value: prop.value?.content ?? '', ...location }]

  const { name, arg } = prop
  return name === 'bind' && arg && 'isStatic' in arg && arg.isStatic ? [{ name: arg.content, ...location }] : []
}
