import type { RootContent } from 'mdast'
import { isUndrawnDiagram } from '../transform/images/replace-diagrams.ts'

/** Release 8beba6ae drew these types at other widths. */
const RE_RESIZED_TYPE = /^\s*(?:classDiagram|erDiagram|requirementDiagram|block(?:-beta)?\s)/m
/** Release 9d3ebe8a dropped characters from labels with one of these. */
const RE_SHORTENED_LABEL = /&(?:[A-Za-z]{2}|#)|<[A-Za-z/!?](?![^<>"\n]*>)|MMi/
/** It also dropped what only looks like a tag, as in `List<String>`. */
const RE_FALSE_TAG = /<(?!(?:[biu]|br|choice|fork|join)\s*\/?>)([a-z]\w*)\b(?![^<>&|]*>[^<]*<\/\1>)/i

/** Whether a release may have drawn a diagram at another size, or split it elsewhere. */
export function isResizedDiagram(block: RootContent): boolean {
  // No release up to 9d3ebe8a had a size limit.
  if (isUndrawnDiagram(block)) return true
  if (block.type !== 'code' || !block.data?.drawn) return false

  return (
    block.data.isSplit === true ||
    [RE_RESIZED_TYPE, RE_SHORTENED_LABEL, RE_FALSE_TAG].some(pattern => pattern.test(block.value))
  )
}
