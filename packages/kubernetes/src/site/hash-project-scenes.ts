import { hashFiles } from '#base/cache'
import { evaluateModules } from '#cli/evaluate'
import { findProjectScene, listSceneNames } from '../scene-files/find-scene-files.ts'

/** Loads a scene without simulating it. If a deck shows a broken one, its build reports the error. */
async function listImportedFiles(file: string): Promise<string[]> {
  const loaded = await evaluateModules({ entries: [file], run: () => null }).catch(() => undefined)
  return loaded?.dependencies ?? []
}

/** Hashes all scenes of the user's project with their imports. A reading view can show one that no slide names. */
export async function hashProjectScenes(): Promise<string> {
  const scenes = listSceneNames().flatMap(name => findProjectScene(name) ?? [])
  const imported = await Promise.all(scenes.map(listImportedFiles))
  return hashFiles([...scenes, ...imported.flat()])
}
