import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { projectRoot, resolveProjectPath } from '../../paths.ts'
import { SCENE_FOLDERS } from '../talk-paths.ts'
import { rewriteReleasedImports } from './upgrade/rewrite-imports.ts'

const RE_DEFAULT_EXPORT = /^\s*export default\b/m

const isSceneName = (name: string) => /^[a-z\d]+(?:-[a-z\d]+)*$/.test(name)

/** Lists the talk's scenes and those in `scenes/`, where earlier releases told users to put them. */
export function listSceneNames(): string[] {
  const folders = SCENE_FOLDERS.map(resolveProjectPath).filter(existsSync)
  const files = folders.flatMap(folder => readdirSync(folder).map(file => join(folder, file)))
  const scenes = files.filter(file => file.endsWith('.ts') && RE_DEFAULT_EXPORT.test(readFileSync(file, 'utf8')))
  return [...new Set(scenes.map(file => basename(file, '.ts')))].sort()
}

/** Returns a warning if a scene in `scenes/` is ignored because the talk has one of the same name. */
export function getShadowedSceneWarning(name: string, root = projectRoot): string | undefined {
  const [used, ignored] = SCENE_FOLDERS.map(folder => `${folder}/${name}.ts`).filter(file =>
    existsSync(join(root, file)),
  )
  return ignored && `${ignored} is ignored because ${used} has the same name. Rename your scene to use it`
}

/** The scene that plays recordings is next to the code that reads them. */
const BUILTIN_SCENES: Record<string, string> = { 'cluster-story': 'src/kubernetes/live/recording/cluster-story.ts' }

/** Returns an importable path for a scene, or undefined if there is no such scene. */
export function resolveSceneFile(name: string): string | undefined {
  const file = Object.hasOwn(BUILTIN_SCENES, name)
    ? resolveProjectPath(BUILTIN_SCENES[name]!)
    : SCENE_FOLDERS.map(folder => resolveProjectPath(`${folder}/${name}.ts`)).find(existsSync)
  return isSceneName(name) && file ? rewriteReleasedImports(file) : undefined
}
