import { findNodes } from '../../../model/tree.ts'
import { collapseWhitespace } from '../../../text/collapse-whitespace.ts'
import { parseCached } from '../../markdown/parse.ts'

/** Tests whether the text has a link definition for a label. Parses it on first use. */
export function createLinkLabelTest(text: string): (label: string) => boolean {
  let defined: Set<string> | undefined

  return label => {
    defined ??= new Set(findNodes(parseCached(text), 'definition').map(({ identifier }) => identifier))
    return defined.has(collapseWhitespace(label).toLowerCase())
  }
}
