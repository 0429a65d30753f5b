import type { Evaluated } from '#cli/evaluate'
import type { PublishedBlock } from '#live/load-block'
import type { Chapter, createCheckpoints, playChapter, PlayedChapter, RunningChapter } from '#scenes/chapter'
import type { Scene } from '#scenes/input'
import process from 'node:process'
import { resolveProjectPath } from '#base/paths'
import { evaluateModules } from '#cli/evaluate'
import { isBlockName, loadBlockFrames } from '#live/load-block'
import { getScenesToPlay, omitSinglePart } from '#scenes/slide'
import { resolveSceneFile } from '../scene-files/find-scene-files.ts'
import { SCENE_FOLDERS } from '../talk-paths.ts'

const PLAYER_FILE = resolveProjectPath('packages/scenes/src/frames/play-chapter.ts')

interface PlayerModule {
  playChapter: typeof playChapter
  createCheckpoints: typeof createCheckpoints
}

/**
 * Simulates a scene once for all its uses: cues, slides in each language, the reading view and live clusters.
 * @param name the scene's name
 * @param input the slide's input. Defaults to the scene's own example.
 */
export async function simulateChapter(name: string, input?: unknown): Promise<Evaluated<PlayedChapter>> {
  const file = resolveSceneFile(name)
  const result = file && (await simulateSceneFile(file, omitSinglePart(name, input)))
  if (result && result.value.chapter.name === name) return result

  const chapter = { name, frames: [], isOwn: false, problem: `${SCENE_FOLDERS[0]}/${name}.ts?` }
  return { value: { chapter }, dependencies: file ? [file] : [] }
}

function simulateSceneFile(file: string, input: unknown): Promise<Evaluated<PlayedChapter>> {
  // A script gets its own copy, with only what a slide's JSON can hold.
  const json = input === undefined ? undefined : JSON.stringify(input)
  return evaluateModules({
    entries: [PLAYER_FILE, file],
    key: json,
    // An older V8 may not read a newer one's snapshot.
    input: process.versions.v8,
    run: (player: PlayerModule, scene: { default: Scene }) =>
      player.playChapter(scene.default, json && JSON.parse(json)),
  })
}

/** Returns a scene's own example with each step's cluster, for interactive mode. */
export async function loadCheckpoints(name: string): Promise<Evaluated<RunningChapter>> {
  const { value, dependencies } = await simulateChapter(name)
  const { chapter, snapshot } = value
  const { value: clusters } = await evaluateModules({
    entries: [PLAYER_FILE],
    key: name,
    input: snapshot,
    run: (player: PlayerModule) => (snapshot ? player.createCheckpoints(snapshot) : []),
  })
  return { value: { chapter, clusters }, dependencies }
}

/** Simulates the sequence of scenes that a slide refers to by one name. Only a scene block needs the language. */
export async function simulateStory(name: string, input?: unknown, language = 'en'): Promise<Evaluated<Chapter[]>> {
  if (isBlockName(name)) {
    const block = input as PublishedBlock
    const { frames } = 'prebuilt' in block ? block.prebuilt : await loadBlockFrames(block, language)
    return { value: [{ name, frames, isOwn: true }], dependencies: [] }
  }
  const all = await Promise.all(getScenesToPlay(name, input).map(chapter => simulateChapter(chapter, input)))
  return { value: all.map(({ value }) => value.chapter), dependencies: all.flatMap(({ dependencies }) => dependencies) }
}
