import type { MarkdownTransformContext } from '@slidev/types'
import type { SlideScriptGenerator } from '../slide-script-generator.ts'
import { defineTransformersSetup } from '@slidev/types'
import extension from '#extension'
import { importDrawings } from '../drawing-imports.ts'
// Enables chemical formulas such as \ce{H2O}. A setup/katex.ts would add KaTeX's fonts to decks without a formula.
import 'katex/contrib/mhchem'

/** Adds generated imports to a slide. A slide can have only one `<script setup>`, so an existing one is reused. */
function injectImports(context: MarkdownTransformContext, generators: SlideScriptGenerator[]): void {
  const { s } = context
  const lines = generators.flatMap(generate => generate(context)).join('\n')
  if (!lines) return
  const fencePattern = /^(`{3}|~{3})[\s\S]+?^\1/gm
  const authorScript = /^<script (?:[^>]* )?setup\b[^>]*>/m.exec(
    s.original.replace(fencePattern, fence => ' '.repeat(fence.length)),
  )
  if (authorScript) s.appendLeft(authorScript.index + authorScript[0].length, `\n${lines}\n`)
  else s.append(`\n\n<script setup>\n${lines}\n</script>\n`)
}

export default defineTransformersSetup(async () => {
  const { markdownTransformers = [], scriptGenerators = [] } = (await extension.loadSlidev?.()) ?? {}
  const generators = [importDrawings, ...scriptGenerators]
  return {
    pre: [...markdownTransformers, context => injectImports(context, generators)],
    // Slidev would turn file names such as README.md into web links.
    markdown: [md => void md.linkify.set({ fuzzyLink: false })],
    preCodeblock: [],
    postCodeblock: [],
    post: [],
  }
})
