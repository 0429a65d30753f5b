/** An empty fence that names a file: `go file=./a.go#L9-L11`, `{.go include="a.go" start-line=9}` and the like. */
import type { Code } from 'mdast'
import type { FileRequest } from './parse-include.ts'
import { createOptionReader } from '../../model/node-options.ts'
import { parseChunkOptions } from '../code/parse-fence-options.ts'

/** Nothing but a chunk's option lines. */
const RE_NO_CODE = /^(?:[ \t]*(?:#|\/\/|--)\|.*(?:\n|$))*\s*$/
/** In a chunk, `include` is a switch. */
const RE_SWITCH = /^(?:true|false|t|f)?$/i

/** Returns undefined if the block has its own code, or no file. */
export function parseFenceFile(code: Code): FileRequest | undefined {
  if (code.data?.private || !RE_NO_CODE.test(code.value)) return undefined

  const reader = createOptionReader(code)
  const [target] = reader.take(['file', 'include'], value => (RE_SWITCH.test(value) ? undefined : value))
  if (target === undefined) return undefined

  const [address = '', ...fragments] = target.replace(/^<rootDir>/, '@').split('#')
  // Only a chunk has its option lines parsed already.
  const header = code.lang?.startsWith('{') ? [] : parseChunkOptions(code.value)
  const options = [...(reader.listUnused() ?? []), ...header]
  const line = (code.position?.start.line ?? 1) - 1
  return { address, fragment: fragments.join('#'), options, syntax: 'fence', line }
}
