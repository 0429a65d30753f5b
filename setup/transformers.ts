import type { MarkdownTransformContext } from '@slidev/types'
import { defineTransformersSetup } from '@slidev/types'
import { importArticleText } from '../src/slidev/article-text.ts'
import { importDrawings } from '../src/slidev/drawing-imports.ts'
import { tellReleased } from '../src/slidev/released-components.ts'
import { importScenes } from '../src/slidev/scene-imports.ts'

/** A slide has one script: where its author wrote one, the lines go there. */
function bring(context: MarkdownTransformContext): void {
  const { s } = context
  const lines = [importDrawings, importScenes, importArticleText, tellReleased]
    .flatMap(linesOf => linesOf(context))
    .join('\n')
  if (!lines)
    return
  const code = /^(`{3}|~{3})[\s\S]+?^\1/gm
  const own = /^<script (?:[^>]* )?setup\b[^>]*>/m.exec(s.original.replace(code, fence => ' '.repeat(fence.length)))
  if (own)
    s.appendLeft(own.index + own[0].length, `\n${lines}\n`)
  else
    s.append(`\n\n<script setup>\n${lines}\n</script>\n`)
}

export default defineTransformersSetup(() => ({ pre: [bring], preCodeblock: [], postCodeblock: [], post: [] }))
