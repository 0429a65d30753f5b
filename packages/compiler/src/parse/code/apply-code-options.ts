import type { Code, RootContent } from 'mdast'
import { createOptionReader } from '../../model/node-options.ts'
import { withData } from '../../model/nodes.ts'
import { rewriteTree } from '../../model/tree.ts'
import { getCodeFileName } from '../../text/code/file-name.ts'

/** Takes the options that say how code is shown. */
export function applyCodeOptions(blocks: RootContent[]): RootContent[] {
  return rewriteTree(blocks, {
    enter: node => (node.type === 'code' && node.data?.options ? applyOptions(node) : undefined),
  })
}

function applyOptions(code: Code): Code {
  const options = createOptionReader(code)
  options.take(['title', 'filename', 'file'], () => getCodeFileName(code))
  options.take(['highlight'])

  return withData(code, { options: options.listUnused() })
}
