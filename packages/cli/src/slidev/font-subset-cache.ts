/** Subsetting runs in WebAssembly, which costs a second or two per command, and an edit rarely changes a subset. */
import type { Buffer } from 'node:buffer'
import type subsetFont from 'subset-font'
import { readFile, utimes } from 'node:fs/promises'
import { join } from 'node:path'
import { hashContent, pruneCache, writeAndRename } from '#base/cache'
import { rethrowUnlessSystemError } from '#base/errors'
import { cacheFolder } from '#base/paths'

type SubsetOptions = Parameters<typeof subsetFont>[2]

const CACHE_FOLDER = join(cacheFolder, 'fonts')

let isPruned = false

async function saveSubset(file: string, subset: Buffer): Promise<void> {
  writeAndRename(file, subset)
  if (!isPruned) pruneCache('fonts')
  isPruned = true
}

/**
 * Subsets a font, or reads the subset from the cache.
 * @param font the font file's content
 * @param text the characters to keep, in any order
 * @param options as for the subset-font package
 * @param name the start of the file's name
 * @returns the subset and its file, which is missing if the cache isn't writable
 */
export async function getFontSubset(
  font: Buffer,
  text: string,
  options: SubsetOptions,
  name = 'subset',
): Promise<{ bytes: Buffer; file: string }> {
  const key = hashContent(JSON.stringify([hashContent(font), [...new Set(text)].sort(), options]))
  const file = join(CACHE_FOLDER, `${name}-${key}.${options.targetFormat === 'woff2' ? 'woff2' : 'ttf'}`)
  await utimes(file, new Date(), new Date()).catch(rethrowUnlessSystemError)
  const cached = await readFile(file).catch(rethrowUnlessSystemError)
  if (cached) return { bytes: cached, file }
  const bytes = await (await import('subset-font')).default(font, text, options)
  await saveSubset(file, bytes).catch(rethrowUnlessSystemError)
  return { bytes, file }
}
