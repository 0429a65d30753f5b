import type { Evaluated } from '#cli/evaluate'
import type { SceneScript } from '#compiler'
import type { Chapter, RunningChapter } from '#scenes/chapter'
import { resolveProjectPath } from '#base/paths'
import { evaluateModule } from '#cli/evaluate'
import { isBlockName, loadBlockFrames } from '#live/load-block'
import { getScenesToPlay, isSinglePartInput } from '#scenes/slide'
import { resolveSceneFile } from '../scene-files/find-scene-files.ts'
import { SCENE_FOLDERS } from '../talk-paths.ts'

/**
 * Simulates a scene once for all its uses: slides in each language, the reading view and live clusters.
 * @param name the scene's name
 * @param input the slide's input. Defaults to the scene's own example.
 */
export async function simulateChapter(name: string, input?: unknown): Promise<Evaluated<RunningChapter>> {
  const file = resolveSceneFile(name)
  const inputJson = input === undefined || isSinglePartInput(name, input) ? undefined : JSON.stringify(input)
  const result = file && (await simulateSceneFile(file, inputJson))
  if (result && result.value.chapter.name === name) return result
  const chapter = { name, frames: [], isOwn: false, problem: `${SCENE_FOLDERS[0]}/${name}.ts?` }
  return { value: { chapter, clusters: [] }, dependencies: file ? [file] : [] }
}

function simulateSceneFile(file: string, input: string | undefined): Promise<Evaluated<RunningChapter>> {
  return evaluateModule(`import { playChapter } from ${JSON.stringify(resolveProjectPath('packages/scenes/src/frames/play-chapter.ts'))}
import scene from ${JSON.stringify(file)}
export default await playChapter(scene${input === undefined ? '' : `, JSON.parse(${JSON.stringify(input)})`})`)
}

/** Simulates the sequence of scenes that a slide refers to by one name. Only a scene block needs the language. */
export async function simulateStory(name: string, input?: unknown, language = 'en'): Promise<Evaluated<Chapter[]>> {
  if (isBlockName(name)) {
    const { frames } = await loadBlockFrames(input as SceneScript, language)
    return { value: [{ name, frames, isOwn: true }], dependencies: [] }
  }
  const all = await Promise.all(getScenesToPlay(name, input).map(chapter => simulateChapter(chapter, input)))
  return { value: all.map(({ value }) => value.chapter), dependencies: all.flatMap(({ dependencies }) => dependencies) }
}
