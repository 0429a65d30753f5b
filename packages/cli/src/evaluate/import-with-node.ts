import type { ImportedModules } from './source-files.ts'
import { isWithin, resolveProjectPath } from '#base/paths'
import content from '#extension/content'
import { findBundledEntry, isPackage, load } from '../../../../bin/load.js'
import { getChangeTime, SCENE_INPUTS } from './source-files.ts'

/** A user's scripts elsewhere may need Vite's aliases and syntax. */
const OWN_FOLDERS = ['packages', ...(content.scripts ?? [])].map(resolveProjectPath)

const importCache = new Map<string, string[]>()
const firstChangeTimes = new Map<string, number>()

/** Node never reloads a module, and may have loaded it at any time since the process started. */
function isUnchanged(file: string): boolean {
  const time = getChangeTime(file)
  // A file server's clock may lag, so the start time alone isn't enough.
  const firstTime = firstChangeTimes.getOrInsert(file, time)
  return time < performance.timeOrigin && time === firstTime
}

/** Returns undefined unless Node would run the current version of Podium's own code. */
async function listNativeFiles(entries: string[]): Promise<string[] | undefined> {
  if (isPackage) return entries.every(entry => findBundledEntry(entry)) ? [] : undefined
  if (!entries.every(entry => OWN_FOLDERS.some(folder => isWithin(folder, entry)))) return undefined

  const { listTransitiveImports } = await import('./list-imports.ts')
  const files = listTransitiveImports(entries, { cache: importCache })
  return [...files, ...SCENE_INPUTS].every(isUnchanged) ? files : undefined
}

/** Imports modules without compiling them, and shares them with the process. Returns undefined if they need Vite. */
export async function importWithNode(entries: string[]): Promise<ImportedModules | undefined> {
  try {
    const files = await listNativeFiles(entries)
    return files && { modules: await Promise.all(entries.map(entry => load(entry))), listFiles: () => files }
  } catch {
    // Vite accepts more, such as an import without an extension. It reports any error that remains.
    return undefined
  }
}
