import type { VNode } from 'vue'
import type { VNodeOptions } from './html-to-vnodes.ts'
import { h } from 'vue'
import { htmlToVNodes } from './html-to-vnodes.ts'
import { layouts } from './layouts.ts'

/** A slide whose Markdown has been rendered. */
export interface HtmlSlide {
  frontmatter: Record<string, unknown>
  /** HTML by slot name. */
  parts: Record<string, string>
}

/** Renders a slide's content in its layout. */
export function renderSlide({ frontmatter, parts }: HtmlSlide, options: VNodeOptions): VNode {
  const slots = Object.entries(parts).map(([name, html]) => [name, () => htmlToVNodes(html, options)])
  return h(layouts[String(frontmatter.layout)] ?? layouts.default!, null, Object.fromEntries(slots))
}
