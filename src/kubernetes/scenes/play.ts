import type { Simulation } from '#cluster/simulation'
import type { SceneFrame } from './frame.ts'
import type { Scene } from './scene.ts'
import type { Phrase } from './text-types.ts'
import { serializeSimulation } from '#cluster/checkpoint'
import { convertLegacyFrames } from './upgrade/convert-legacy-frames.ts'
import { migrateSceneInput } from './upgrade/migrate-input.ts'
import { renameReleasedFields } from './upgrade/rename-released-fields.ts'

/** Prefix of the message keys that all scenes share. */
const SHARED_KEY_PREFIX = 'scene.'

const frameCache = new WeakMap<object, Map<string, readonly SceneFrame[]>>()

/**
 * Runs a scene's script against the simulator and returns deep-frozen, JSON-serializable frames. Memoized by scene and
 * input.
 * @param scene the scene
 * @param rawInput the slide's input; defaults to the scene's example
 * @throws SceneInputError if the input is invalid
 */
export function playScene<Input>(scene: Scene<Input>, rawInput?: unknown): readonly SceneFrame[] {
  const memo = frameCache.get(scene) ?? new Map<string, readonly SceneFrame[]>()
  frameCache.set(scene, memo)
  const key = JSON.stringify(rawInput) ?? ''
  const frames = memo.get(key) ?? runScript(scene, scene.read(migrateSceneInput(scene, rawInput).input))
  memo.set(key, frames)
  return frames
}

/**
 * A scene's frames and each step's serialized cluster (see `deserializeSimulation`), from which interactive mode
 * resumes.
 */
export interface FramesWithCheckpoints {
  frames: readonly SceneFrame[]
  clusters: readonly (string | undefined)[]
}

/** Plays a scene and saves a checkpoint at every step. @throws SceneInputError if the input is invalid */
export function playWithCheckpoints<Input>(scene: Scene<Input>, rawInput?: unknown): FramesWithCheckpoints {
  const clusters: (string | undefined)[] = []
  return {
    frames: runScript(scene, scene.read(rawInput), cluster => clusters.push(cluster && serializeSimulation(cluster))),
    clusters,
  }
}

function runScript<Input>(
  scene: Scene<Input>,
  input: Input,
  onCheckpoint?: (cluster: Simulation | undefined) => void,
): readonly SceneFrame[] {
  const shown: SceneFrame[] = []
  scene.script(input, (caption, params, { time = 0, cluster, ...content }) => {
    onCheckpoint?.(cluster)
    shown.push(
      cloneAsJson(
        prefixKeys(
          {
            index: shown.length,
            time,
            ...(cluster && { runs: true }),
            ...((scene.printedSteps ?? scene.onPaper)?.includes(caption) && { isPrinted: true }),
            caption: { key: `captions.${caption}`, params },
            ...content,
          },
          scene.name,
        ),
      ),
    )
  })
  const frames = convertLegacyFrames(renameReleasedFields(shown))
  const last = frames.at(-1)
  if (!last) throw new Error(`The scene ${scene.name} shows nothing: its script never called show().`)
  // Question scenes have no note on simplifications.
  if (!last.answer) frames[frames.length - 1] = { simplified: { key: `scenes.${scene.name}.simplified` }, ...last }
  return deepFreeze(frames)
}

function cloneAsJson<T>(value: T): T {
  return JSON.parse(JSON.stringify(value))
}

/** Prefixes message keys with the scene's name. */
function prefixKeys<T>(value: T, scene: string): T {
  if (Array.isArray(value)) return value.map(item => prefixKeys(item, scene)) as T
  if (typeof value !== 'object' || value === null) return value
  const { key, params } = value as Partial<Phrase>
  if (typeof key === 'string') {
    return {
      key: key.startsWith(SHARED_KEY_PREFIX) ? key : `scenes.${scene}.${key}`,
      ...(params && { params: prefixKeysInValues(params, scene) }),
    } as T
  }
  return prefixKeysInValues(value, scene)
}

function prefixKeysInValues<T extends object>(values: T, scene: string): T {
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, prefixKeys(value, scene)])) as T
}

function deepFreeze<T>(value: T): T {
  if (typeof value === 'object' && value !== null && !Object.isFrozen(value)) {
    Object.values(value).forEach(deepFreeze)
    Object.freeze(value)
  }
  return value
}
