/** In a clone, the talk's article may have diagrams and images, which a file that extends it shows too. */
import type { CompileOptions } from '#compiler'
import type { LoadedBase } from './base-article.ts'
import type { ImageFiles } from './image-lookup.ts'
import type { ArticleDiagrams } from './render-diagrams.ts'
import { createImageLookup } from './image-lookup.ts'
import { renderArticleDiagrams } from './render-diagrams.ts'

/** Renders the talk's diagrams, and returns them with the author's. */
export async function addBaseDiagrams(
  own: ArticleDiagrams,
  extended: LoadedBase | undefined,
  output: string,
): Promise<ArticleDiagrams> {
  if (!extended) return own

  const base = await renderArticleDiagrams(extended.assets.diagrams, extended.name, output, extended.path)
  return {
    diagrams: new Map([...base.diagrams, ...own.diagrams]),
    files: new Map([...base.files, ...own.files]),
    icons: new Map([...base.icons, ...own.icons]),
    problems: [...own.problems, ...base.problems],
    notices: own.notices,
  }
}

/** Resolves the talk's images, and adds their files to the author's. */
export function createBaseImageLookup(
  own: ImageFiles,
  extended: LoadedBase | undefined,
  output: string,
): CompileOptions['findBaseImage'] {
  if (!extended) return undefined

  const base = createImageLookup(extended.path, output)
  return (...request) => {
    const found = base.find(...request)
    for (const [path, bytes] of base.files) own.files.set(path, bytes)
    for (const [name, svg] of base.drawings) own.drawings.set(name, svg)
    for (const path of base.requestedPaths) own.requestedPaths.add(path)
    return found
  }
}
