import type * as Fontkit from 'fontkit'
import type { FontLookup } from '#compiler/branding'
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, extname, join } from 'node:path'
import { findFontFamily } from '#compiler/measure'
import { createSiteResolver } from './resolve-site-generator-paths.ts'

/** Returns undefined if the file isn't a readable font. */
function tryOpenFont(path: string): Fontkit.Font | Fontkit.FontCollection | undefined {
  // Loaded on demand, because few articles have a font file.
  const fontkit = createRequire(import.meta.url)('fontkit') as typeof Fontkit
  try {
    return fontkit.create(readFileSync(path))
  } catch {
    return undefined
  }
}

/** A font lookup, the files to write (path → bytes), and their source paths. */
export interface CustomFonts {
  find: FontLookup
  files: Map<string, Uint8Array>
  dependencies: Set<string>
}

/**
 * Resolves the font that an article names, with its bold and italic files from the same folder. They are copied to
 * own/.
 */
export function createFontLookup(article: string, deck: string): CustomFonts {
  const files = new Map<string, Uint8Array>()
  const dependencies = new Set<string>()
  const find: FontLookup = url => {
    const path = createSiteResolver(article).findInProject(url)
    if (!path) return { problem: 'not found. Put the file next to the article, or fix the path' }
    const family = findFontFamily(
      path,
      readdirSync(dirname(path)).map(name => join(dirname(path), name)),
      tryOpenFont,
    )
    if (!family) return { problem: 'is not a valid font. Use a WOFF2, TTF or OTF file' }
    return family.map(({ path, weight, isItalic, measure }) => {
      const bytes = readFileSync(path)
      dependencies.add(path)
      const name = `font-${createHash('sha256').update(bytes).digest('hex').slice(0, 8)}${extname(path).toLowerCase()}`
      files.set(join(dirname(deck), 'own', name), bytes)
      return { file: `./own/${name}`, weight, ...(isItalic && { isItalic }), measure }
    })
  }
  return { find, files, dependencies }
}
