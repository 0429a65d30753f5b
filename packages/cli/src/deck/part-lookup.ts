import type { PartLookup } from '#compiler'
import type { SiteFiles } from './resolve-site-generator-paths.ts'
import { readFileSync, statSync } from 'node:fs'
import { relative } from 'node:path'
import { rethrowUnlessSystemError } from '#base/errors'
import { decodeFile } from '#base/text'
import { decodePath } from '#compiler/utils'

/** Reads the drawings that a `<use>` names. It publishes nothing, and reaches only what an article could include. */
export function createPartLookup(site: SiteFiles, maxBytes: number): PartLookup {
  const results = new Map<string, ReturnType<PartLookup>>()

  const readDrawing: PartLookup = url => {
    const path = site.findInProject(decodePath(url.split(/[?#]/)[0]!))
    if (!path) return undefined

    try {
      if (statSync(path).size > maxBytes)
        return { problem: `names a drawing of over ${maxBytes / 1e6} MB. Simplify it` }
      return { url, file: relative('.', path), source: decodeFile(readFileSync(path), path) }
    } catch (error) {
      rethrowUnlessSystemError(error)
      return { problem: "names a drawing that can't be read. Check its permissions" }
    }
  }
  return url => results.getOrInsertComputed(url, readDrawing)
}
