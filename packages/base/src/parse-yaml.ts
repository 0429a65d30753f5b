import type { Document, YAMLError } from 'yaml'
import { LineCounter, parseAllDocuments, visit } from 'yaml'
import { getErrorCode, UserError } from './errors.ts'
import { toDisplayPath } from './paths.ts'

interface YamlProblem {
  offset: number
  message: string
}

const QUOTE_HINT = 'If the text contains ": " or starts with a symbol, put it in quotes'
const HINTS: Partial<Record<YAMLError['code'], string>> = {
  BAD_INDENT: 'Check the indentation and the brackets',
  DUPLICATE_KEY: 'Remove or rename one of them',
  TAB_AS_INDENT: 'Indent with spaces',
}

const ERROR_CODE = 'ERR_INVALID_YAML'

/** By its code: an error from Vite's module runner has another class. */
export const isYamlError = (error: unknown): boolean => getErrorCode(error) === ERROR_CODE

export function createYamlError(path: string, line: number, message: string): UserError {
  return Object.assign(new UserError(`${toDisplayPath(path)}:${line}: ${message}`), { code: ERROR_CODE })
}

function findProblem(document: Document): YamlProblem | undefined {
  const [error] = document.errors
  if (error) return { offset: error.pos[0], message: `${error.message}. ${HINTS[error.code] ?? QUOTE_HINT}` }

  // Text such as `*new*` is an alias, on which `toJS` would throw without a position.
  let problem: YamlProblem | undefined
  visit(document, {
    Alias(_, alias) {
      if (alias.resolve(document)) return
      problem ??= { offset: alias.range?.[0] ?? 0, message: `Unknown alias *${alias.source}. ${QUOTE_HINT}` }
    },
  })
  return problem
}

/**
 * Parses a YAML file that a user may edit, without its empty documents.
 * @param path the absolute path, for messages
 * @param text its content
 * @throws UserError with the file, the line and the cause
 */
export function parseYamlDocuments<T>(path: string, text: string): T[] {
  const lineCounter = new LineCounter()
  const documents = [...parseAllDocuments(text, { lineCounter, prettyErrors: false })]

  const problem = documents.map(findProblem).find(Boolean)
  if (problem) {
    const { line } = lineCounter.linePos(problem.offset)
    throw createYamlError(path, line, `invalid YAML: ${problem.message}`)
  }

  return documents.map(document => document.toJS()).filter(value => value !== null)
}

/** Like {@link parseYamlDocuments}, for a file with one mapping. An empty file is an empty mapping. */
export function parseYamlMapping<T extends object>(path: string, text: string): T {
  const [mapping = {}, ...others] = parseYamlDocuments<unknown>(path, text)
  if (typeof mapping === 'object' && !Array.isArray(mapping) && others.length === 0) return mapping as T

  throw createYamlError(path, 1, 'expected one YAML mapping. Write "key: value" lines, without "---"')
}
