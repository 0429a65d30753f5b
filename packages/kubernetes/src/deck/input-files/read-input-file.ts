import type { Document } from 'yaml'
import type { TextLookup } from '#compiler'
import type { InputPath } from '#formats/files'
import type { InputFile } from './types.ts'
import { isScalar, LineCounter, parseAllDocuments, visit } from 'yaml'
import { SceneInputError } from '#scenes/input'

export const RE_MANIFEST_FILE = /\.(?:ya?ml|json)$/i
const RE_LEADING_DOT = /^\.\//

/** The parser reports an unclosed quote at the end of the document, rather than where it opens. */
function findErrorStart(document: Document, offset: number): number {
  let start = offset
  visit(document, {
    Scalar(_, { type, range }) {
      if (type?.startsWith('QUOTE') && range?.[1] === offset) start = range[0]
    },
  })
  return start
}

/** The parser's own messages quote the text, which may be private. */
function parseDocuments(text: string, { field, path }: InputPath): unknown[] {
  const lineCounter = new LineCounter()
  const createError = (offset: number, problem: string) =>
    new SceneInputError(`${field}: ${path}:${lineCounter.linePos(offset).line}: ${problem}`)
  const documents = [...parseAllDocuments(text, { lineCounter, merge: true, logLevel: 'error' })]

  return documents.flatMap(document => {
    const { contents, errors, range } = document
    if (errors[0]) {
      const cause = errors[0].code.toLowerCase().replaceAll('_', ' ')
      throw createError(
        findErrorStart(document, errors[0].pos[0]),
        `invalid YAML (${cause}). Check the indentation and the quotes`,
      )
    }

    if (!contents || (isScalar(contents) && contents.value === null)) return []
    if (isScalar(contents))
      throw createError(contents.range[0], 'expected "key: value" lines, not text or a table. Use kubectl get -o yaml')

    try {
      return [document.toJS()]
    } catch {
      throw createError(range[0], 'invalid YAML: an alias is unknown or used too often. Write out its value')
    }
  })
}

/**
 * Reads a file with the lookup for includes, which decides what may be read.
 * @throws SceneInputError if the file can't be read, or isn't valid YAML
 */
export function readInputFile(source: InputPath, findText: TextLookup | undefined): InputFile {
  const { field, path } = source
  const address = path.replaceAll('\\', '/')
  let cause = 'Check the path'
  const onRefusal = (refusal: string) => (cause = refusal)
  const text = findText?.(address, { onRefusal })?.replace(/\r\n?/g, '\n')
  if (text === undefined) throw new SceneInputError(`${field}: can't read ${path}. ${cause}`)

  const isManifest = RE_MANIFEST_FILE.test(path)
  const documents = isManifest ? parseDocuments(text, source) : []
  if (isManifest ? documents.length === 0 : text === '')
    throw new SceneInputError(`${field}: ${path} is empty. Save its content, or remove the path`)

  return { field, path, name: address.replace(RE_LEADING_DOT, ''), text, documents }
}
