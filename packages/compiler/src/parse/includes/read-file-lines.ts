import type { IncludeOrigin } from '../../model/mdast.ts'
import type { ReadContext } from '../context.ts'
import type { FileRequest } from './parse-include.ts'
import type { Selection } from './select-lines.ts'
import { RE_MARKDOWN } from '../../model/markdown-name.ts'
import { findSecretLines, SECRET_FILE_FIX } from './secret-files.ts'
import { selectLines } from './select-lines.ts'

export interface FileLines extends Selection {
  source: string
  origin: IncludeOrigin
}

/** Reads the requested lines of a file. Returns undefined if it can't be read. */
export function readFileLines(request: FileRequest, context: ReadContext): FileLines | { problem: string } | undefined {
  const { address, line, syntax } = request
  let path = address
  const source = context.findText(address, { onFound: found => (path = found) })
  if (source === undefined) return undefined

  // A symbolic link has two names.
  const secretLines = findSecretLines(path, source) ?? findSecretLines(address.split('/').at(-1)!, source)
  if (syntax === 'fence' && secretLines) return { problem: `${address} may hold secrets. ${SECRET_FILE_FIX}` }
  if (syntax === 'fence' && RE_MARKDOWN.test(address) && context.hasPrivateText(source, address))
    return { problem: `${address} has comments, notes or hidden text. Copy its public lines into the block` }

  const selection = selectLines(source, request)
  if ('problem' in selection) return selection

  const { lines, isPart } = selection
  const hasSecrets = lines.some(selected => secretLines?.has(selected.line))
  return { ...selection, source, origin: { address, line, path, isPart, hasSecrets } }
}
