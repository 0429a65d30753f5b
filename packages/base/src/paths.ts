import path from 'node:path'
import process from 'node:process'
import { fileURLToPath } from 'node:url'

/** Podium's package folder, independent of the working directory. */
export const projectRoot: string = path.resolve(fileURLToPath(new URL('../../..', import.meta.url)))

/** Resolves a path relative to Podium's package folder. */
export const resolveProjectPath = (name: string): string => path.join(projectRoot, name)

/** The folder in which the user ran Podium. Slidev's process runs in another one. */
export const workingDirectory: string = process.env.PODIUM_WORKING_DIRECTORY ?? process.cwd()

/** The cache folder. bin/load.js sets PODIUM_CACHE when Podium is installed as a package. */
export const cacheFolder: string = process.env.PODIUM_CACHE ?? resolveProjectPath('node_modules/.cache/podium')

/** A temporary folder whose name starts like this has the same path in later runs (packages/cli/src/safe-write/temporary-folder.ts). */
export const REUSABLE_FOLDER_PREFIX = 'podium-slot-'

/** The URL at which Vite serves a local file: `/@fs/srv/a.ts`, `/@fs/C:/talks/a.ts`. */
export function toViteFsUrl(file: string): string {
  return `/@fs/${(/^[a-z]:\\/i.test(file) ? file.replaceAll('\\', '/') : file).replace(/^\//, '')}`
}

/** A file's URL for the `url()` of a style sheet in a folder. It needs no quotes. */
export function toRelativeCssUrl(folder: string, file: string): string {
  const url = encodeURI(path.relative(folder, file).replaceAll(path.sep, '/'))
  return url.replace(/['()]/g, character => `%${character.charCodeAt(0).toString(16)}`)
}

/** Whether a path is the folder itself or is inside it. */
export function isWithin(folder: string, file: string, { relative, isAbsolute }: typeof path = path): boolean {
  const relativePath = relative(folder, file)
  // Between two Windows drives, `relative` returns an absolute path.
  return !/^\.\.(?:[\\/]|$)/.test(relativePath) && !isAbsolute(relativePath)
}

/** Names a file in a message: relative to the working directory, if it is in there. */
export function toDisplayPath(file: string): string {
  return isWithin(workingDirectory, file) ? path.relative(workingDirectory, file).replaceAll(path.sep, '/') : file
}

/**
 * An addon's path for a deck's headmatter. It is relative to the parent of the deck's folder and contains a slash,
 * because Slidev treats a bare name as a package.
 */
export function getAddonPath(
  deckFolder: string,
  addon: string,
  { relative, dirname, isAbsolute, sep }: typeof path = path,
): string {
  const relativePath = relative(dirname(deckFolder), addon)
  return `${isAbsolute(relativePath) || relativePath.startsWith('..') ? '' : './'}${relativePath}`.replaceAll(sep, '/')
}
