import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { parseSync } from 'vite'
import { listTransitiveImports, RE_SCRIPT } from '../packages/cli/src/evaluate/list-imports.ts'

/** AST fields that only reflect formatting. */
const FORMATTING_FIELDS = new Set(['start', 'end', 'raw'])

/** Normalizes line endings, which differ in a Windows checkout. */
function readSource(file: string): string {
  return readFileSync(file, 'utf8').replaceAll('\r\n', '\n')
}

function parseModule(file: string) {
  const {
    program,
    errors: [error],
  } = parseSync(file, readSource(file), { preserveParens: false })
  if (error) throw new Error(`${file}: ${error.message}`, { cause: error })
  return program
}

function serializeWithoutFormatting(file: string): string {
  if (!RE_SCRIPT.test(file)) return readSource(file)
  return JSON.stringify(parseModule(file), (key, value) => {
    if (FORMATTING_FIELDS.has(key)) return undefined
    return typeof value === 'bigint' ? `${value}n` : value
  })
}

/** SHA-256 of the entry modules and their transitive imports. Ignores the comments and formatting of scripts. */
export function hashModuleGraph(entries: readonly string[]): string {
  const sources = listTransitiveImports(entries).map(serializeWithoutFormatting)
  return createHash('sha256').update(sources.join('\0')).digest('hex')
}
