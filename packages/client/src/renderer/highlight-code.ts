import type { ShikiTransformer } from 'shiki'
import type { Highlighter } from './create-highlighter.ts'
import { createHighlighter } from './create-highlighter.ts'

/** Like Slidev: adds its class to code blocks and takes them out of the tab order. */
const slidevTransformer: ShikiTransformer = {
  pre(node) {
    this.addClassToHast(node, 'slidev-code')
    delete node.properties.tabindex
  },
}

let highlighter: Promise<Highlighter> | undefined

/** Returns a slide's `<pre>` element, with the colours of both schemes. */
export async function highlightCode(code: string, language: string, meta?: string): Promise<string> {
  const { loadLanguage, highlight } = await (highlighter ??= createHighlighter())
  await loadLanguage(language)
  return highlight(code.replace(/\n$/, ''), language, { meta, transformer: slidevTransformer })
}
