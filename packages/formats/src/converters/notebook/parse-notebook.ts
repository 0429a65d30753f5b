import type { NotebookCell } from './schema.ts'
import { notebookSchema } from './schema.ts'

interface ParsedNotebook {
  /** Without the front matter's cell. */
  cells: NotebookCell[]
  frontmatter?: string
  language: string
  /** YAML with Quarto's `execute` options for all cells. */
  execute: string
}

const RE_FRONTMATTER = /^---\n[\s\S]*\n---\s*$/

/** @throws {Error} if the text isn't a notebook in format 4 */
export function parseNotebook(text: string): ParsedNotebook {
  const parsed = notebookSchema.safeParse(JSON.parse(text))
  if (!parsed.success) throw new Error('not a notebook in format 4', { cause: parsed.error })

  const { metadata } = parsed.data
  const cells = parsed.data.cells.map(cell => ({ ...cell, source: cell.source.replaceAll(/\r\n?/g, '\n') }))
  const frontmatter = cells[0] && RE_FRONTMATTER.test(cells[0].source) ? cells.shift()?.source : undefined
  const language = (metadata.language_info?.name ?? metadata.kernelspec?.language ?? 'python').toLowerCase()
  const execute = (frontmatter ?? '').replaceAll(/^\S.*/gm, '') + (metadata.hide_input === true ? '\necho: false' : '')
  return { cells, frontmatter, language, execute }
}
