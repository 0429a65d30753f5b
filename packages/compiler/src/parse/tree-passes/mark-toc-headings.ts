import type { RootContent } from 'mdast'
import type { TreeContext } from '../context.ts'
import { withData } from '../../model/nodes.ts'

/** Markup, then the name: `[TOC]`, `[[_TOC_]]`, `{{< toc >}}`, `<!-- toc -->`, `\tableofcontents` or `:::{contents}`. */
const RE_TOC_MARKER = /^[^\p{L}\p{N}#]{1,8}(?:toc|(?:table-?of-?)?contents)(?!\p{L})/iu

/** Dialects remove a table of contents marker. Its heading would then look like an empty one, which starts a chapter. */
export function markTocHeadings(blocks: RootContent[], { classified }: TreeContext): RootContent[] {
  const lines = classified.conversion.before.split('\n')

  return blocks.map(block => {
    if (block.type !== 'heading' || !block.position) return block

    let below = block.position.end.line
    while (lines[below]?.trim() === '') below++

    return RE_TOC_MARKER.test(lines[below] ?? '') ? withData(block, { hasTocMarker: true }) : block
  })
}
