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

export interface FileProblem {
  problem: string
  /** Nothing is known about the file's content. */
  isUnread?: boolean
}

/** Reads the requested lines of a file. */
export function readFileLines(request: FileRequest, context: ReadContext): FileLines | FileProblem {
  const { address, line, syntax } = request
  let foundPath: string | undefined
  let cause: string | undefined
  const source = context.findText(address, {
    onFound: found => (foundPath = found),
    onRefusal: refusal => (cause = refusal),
  })
  if (source === undefined) {
    const problem = foundPath && cause ? `can't read ${address}. ${cause}` : describeUnreadable(address)
    return { problem, isUnread: true }
  }

  const path = foundPath ?? address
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

function describeUnreadable(address: string): string {
  return `can't read ${address} in the article's folder or site. Check the path`
}
