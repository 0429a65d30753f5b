import type { Syntax } from './dialect.ts'
import { FIGURE_ID, ID_END, INCLUDE_START } from '../../model/sentinel-characters.ts'
import { figureReferences } from './cross-references.ts'
import { convertAttributeList } from './shared/image-options.ts'
import { ATTRIBUTES_START, canReadAttributes } from './shared/link-attributes.ts'

/** The attributes of images and links, and references to figures and tables: `@fig-cache`. */
export const figures: Syntax = {
  inline: [
    {
      pattern: new RegExp(String.raw`${ATTRIBUTES_START}[^{}\n]*\}`, 'g'),
      replace: found => (canReadAttributes(found) ? convertAttributeList(found.match[0]) : undefined),
    },
    {
      pattern: new RegExp(String.raw`${ATTRIBUTES_START}(?:[^{}#\n]* )?#(fig[-:][\w:-]*\w)`, 'g'),
      replace(found) {
        if (!canReadAttributes(found)) return undefined

        const { 1: destination = '', 2: id, index } = found.match
        const altEnd = index - destination.length
        return { start: altEnd, end: altEnd, replacement: `${FIGURE_ID}${id}${ID_END}` }
      },
    },
    // Without any ID, or an include that may have one, it is a mention.
    { ...figureReferences, requires: new RegExp(`#(?:fig|tbl)[-:]|${INCLUDE_START}`) },
  ],
}
