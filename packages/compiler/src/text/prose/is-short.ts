import type { PhrasingContent } from 'mdast'
import { flattenInline } from './split-sentences.ts'

/** Whether a paragraph can be read at a glance. */
export function isShort(children: PhrasingContent[]): boolean {
  return flattenInline(children).length <= 140
}
