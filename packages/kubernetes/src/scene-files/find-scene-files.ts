import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { hashFiles, listFilesRecursively } from '#base/cache'
import { resolveProjectPath, workingDirectory } from '#base/paths'
import { SCENE_FOLDERS } from '../talk-paths.ts'

const RE_DEFAULT_EXPORT = /^\s*export (?:default\b|\{[^}]*\bdefault\s*[,}])/m

const isSceneName = (name: string) => /^[a-z\d]+(?:-[a-z\d]+)*$/.test(name)

const hasDefaultExport = (file: string) => RE_DEFAULT_EXPORT.test(readFileSync(file, 'utf8'))

const listFolder = (folder: string) =>
  statSync(folder, { throwIfNoEntry: false })?.isDirectory() ? readdirSync(folder).map(file => join(folder, file)) : []

const PROJECT_FOLDER = join(workingDirectory, 'scenes')

/** Finds a scene in the user's project. Its folder may have unrelated code, which must not run. */
export function findProjectScene(name: string): string | undefined {
  const file = join(PROJECT_FOLDER, `${name}.ts`)
  return isSceneName(name) && existsSync(file) && readFileSync(file, 'utf8').includes('podium-slides/scene')
    ? file
    : undefined
}

/** Changes whenever a scene in the user's project may have changed. Undefined for any other scene. */
export function hashProjectScene(name: string): string | undefined {
  return findProjectScene(name) && hashFiles(listFilesRecursively([PROJECT_FOLDER]))
}

/** Lists the scenes of the components, of the talk and of the user's project. */
export function listSceneNames(): string[] {
  const folders = SCENE_FOLDERS.map(resolveProjectPath)
  const files = [
    ...folders.flatMap(listFolder),
    ...listFolder(PROJECT_FOLDER).filter(file => findProjectScene(basename(file, '.ts'))),
  ]
  const scenes = files.filter(file => file.endsWith('.ts') && hasDefaultExport(file))
  return [...new Set(scenes.map(file => basename(file, '.ts')))].sort()
}

/** Finds the script of a component's or the talk's scene. A helper module of the same name doesn't hide it. */
function findPodiumScene(name: string): string | undefined {
  const files = SCENE_FOLDERS.map(folder => resolveProjectPath(`${folder}/${name}.ts`)).filter(existsSync)

  // The pattern misses other forms, such as an export in the middle of a line.
  return files.find(hasDefaultExport) ?? files[0]
}

/** Whether a name runs one of Podium's scenes, and none of the user's code. */
export function isPodiumScene(name: string): boolean {
  const file = isSceneName(name) && !findProjectScene(name) ? findPodiumScene(name) : undefined
  return file !== undefined && hasDefaultExport(file)
}

/** The scene that plays recordings is next to the code that reads them. */
const BUILTIN_SCENES: Record<string, string> = {
  'cluster-story': 'packages/live/src/recording/cluster-story.ts',
}

/** Returns an importable path for a scene, or undefined if there is none. The project's own scene comes first. */
export function resolveSceneFile(name: string): string | undefined {
  const own = findProjectScene(name)
  if (own) return own
  if (!isSceneName(name)) return undefined

  return Object.hasOwn(BUILTIN_SCENES, name) ? resolveProjectPath(BUILTIN_SCENES[name]!) : findPodiumScene(name)
}
