/** The characters in a folder's path that no plugin can make work (see `slidev/escape-paths.ts` for the others). */
import { sep } from 'node:path'
import { UserError } from '#base/errors'

/** Vite reads `#` and `?` as URL syntax. Slidev puts its own path into HTML unescaped, with `String.replace`. */
const RE_UNBUILDABLE = /[#?"\\]|\$[$&`']/
/** The dev server also decodes `%20`, and refuses a colon. */
const RE_UNSERVABLE = /[#?\\:]|%[\da-f]{2}/i

function assertNoMatch(folder: string, pattern: RegExp, tool: string): void {
  const names = folder.replace(/^[a-z]:(?=\\)/i, '').split(sep)

  for (const name of names) {
    const [characters] = pattern.exec(name) ?? []
    if (characters)
      throw new UserError(`${folder}: ${tool} can't load files from a path with ${characters} in it. Rename "${name}"`)
  }
}

/** @throws UserError if Vite can't build an installation of Podium that is in this folder */
export function assertBuildableFolder(folder: string): void {
  assertNoMatch(folder, RE_UNBUILDABLE, 'Vite')
}

/** @throws UserError if Vite's dev server can't serve the files of this folder */
export function assertServableFolder(folder: string): void {
  assertNoMatch(folder, RE_UNSERVABLE, "Vite's dev server")
}
