import type { RootContent } from 'mdast'
import { toPlainText } from '../../model/nodes.ts'

/** Returns the title of a code block among other blocks, unless the heading or text above it already says it. */
export function findCodeLabel(block: RootContent, previous: RootContent | undefined): string | undefined {
  const name = block.type === 'code' ? block.data?.title : undefined
  const isNamed = name && previous && previous.type !== 'code' && toPlainText(previous).includes(name)
  return isNamed ? undefined : name
}
