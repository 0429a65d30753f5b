import type { Reporter } from '../../model/diagnostics.ts'
import type { SourceBlock } from '../../parse/privacy/source-block.ts'

/** Marks the list that follows each `slide: captions`. */
export function markCaptionLists(blocks: SourceBlock[], report: Reporter): void {
  blocks.forEach(({ directives }, at) => {
    const directive = directives.find(({ captions }) => captions)
    if (!directive) return
    const nodes = blocks.find((next, i) => i > at && next.nodes.length > 0)?.nodes
    const list = nodes?.[0]
    if (list?.type === 'list') nodes![0] = { ...list, data: { ...list.data, isCaptions: true } }
    else report.warn(directive.line, 'slide: captions needs a list right below it', 'directive-not-applied')
  })
}
