import type { Diagnostic } from '#compiler'
import { readFile } from 'node:fs/promises'
import { decodeArticle } from '#compiler/inputs'
import { ArticleError } from '#compiler/utils'
import migrations from '#extension/migrations'
import { isImported } from '#formats/files'
import { assertCanBeArticle } from '../import/suggest-import.ts'

export interface ArticleSource {
  /** The article as Markdown. */
  source: string
  /** Warnings about its import. */
  sourceWarnings: string[]
  /** The images inside an imported document, by name. */
  embedded?: Map<string, Uint8Array>
}

export async function readBytes(path: string, file: string): Promise<Uint8Array> {
  try {
    return await readFile(path)
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException
    const problems: Record<string, string> = { ENOENT: 'file not found', EISDIR: 'this is a folder, not an article' }
    throw Object.assign(new ArticleError(file, 1, problems[code] ?? `the file can't be read (${code})`), {
      cause: error,
    })
  }
}

/**
 * Reads an article, or imports a document in another format.
 * @param path where it is
 * @param file its name in diagnostics
 */
export async function readSource(path: string, file: string): Promise<ArticleSource> {
  assertCanBeArticle(file)

  const bytes = await readBytes(path, file)
  if (isImported(file)) return (await import('../import/import-document.ts')).importDocument(file, bytes, path)

  const source = decodeArticle(bytes, file)
  if (!source.includes(`{#${migrations.splitSlide?.id}}`)) return { source, sourceWarnings: [] }

  // Imported on demand, because it loads the Markdown parser.
  const { hideSplitSection } = await import('../migrations/hide-split-slide.ts')
  return { source: hideSplitSection(source, path, file), sourceWarnings: [] }
}

/** An imported document doesn't have the lines of its Markdown, so its warnings name the nearest heading. */
export function locateInDocument(warning: Diagnostic, source: string): Diagnostic {
  if (!isImported(warning.file)) return warning
  const above = source
    .split('\n', warning.line ?? 0)
    .join('\n')
    .replaceAll(/^(`{3,})(?!`)[\s\S]*?(?:^\1$|(?![\s\S]))/gm, '')
  const heading = [...above.matchAll(/^#{1,6} (.+)/gm)].at(-1)?.[1]
  return { ...warning, line: undefined, message: heading ? `under "${heading}": ${warning.message}` : warning.message }
}
