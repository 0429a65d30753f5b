import type { Simulation } from '#cluster/simulation'
import type { SceneFrame } from './frame.ts'
import type { Scene, Show } from './scene.ts'
import type { Phrase } from './text-types.ts'
import { serializeSimulation } from '#cluster/checkpoint'
import { findPrebuiltScene } from './prebuilt-scene.ts'
import { omitSinglePart } from './scene-sequences.ts'
import { SceneInputError } from './scene.ts'

/** A key that all scenes share, or that already names its scene. */
const RE_FULL_KEY = /^scenes?\./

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
  const frames = memo.get(key) ?? runScript(scene, scene.read(omitSinglePart(scene.name, rawInput)))
  memo.set(key, frames)
  return frames
}

/** Like `playScene`, but runs the scene's `prepare` first, so it takes any slide's input. */
export async function prepareAndPlay<Input>(scene: Scene<Input>, rawInput?: unknown): Promise<readonly SceneFrame[]> {
  const prebuilt = findPrebuiltScene(scene.name, rawInput)
  if (prebuilt && 'problem' in prebuilt) throw new SceneInputError(prebuilt.problem)
  if (prebuilt) return prebuilt.frames

  const variant = await scene.loadVariant?.(rawInput)
  if (variant) return prepareAndPlay(variant, rawInput)

  const input = omitSinglePart(scene.name, rawInput)
  if (!scene.prepare || input === undefined) return playScene(scene, input)
  return runScript(scene, await scene.prepare(scene.read(input)))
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

/** Runs a script with valid input. `onCheckpoint` gets each step's cluster, before the script changes it again. */
export function runScript<Input>(
  scene: Scene<Input>,
  input: Input,
  onCheckpoint?: (cluster: Simulation | undefined) => void,
): readonly SceneFrame[] {
  const frames: SceneFrame[] = []
  const show: Show = (caption, params, { time = 0, cluster, ...content }) => {
    onCheckpoint?.(cluster)
    const frame = {
      index: frames.length,
      time,
      ...(cluster && { runs: true as const }),
      ...(scene.printedSteps?.includes(caption) && { isPrinted: true as const }),
      caption: { key: `captions.${caption}`, params, messages: findMessages(scene, caption) },
      ...content,
    }
    frames.push(cloneAsJson(prefixKeys(frame, scene.name)))
  }
  const warnings = new Set<string>()
  scene.script(input, show, (path, message) => warnings.add(path ? `${path}: ${message}` : message))

  const last = frames.at(-1)
  if (!last) throw new Error(`The scene ${scene.name} shows nothing: its script never called show().`)
  const messages = scene.captions && listTranslations(scene.captions, 'simplified')
  // The note on simplifications is optional in a scene with its own captions, and a question scene has none.
  if (!last.answer && (!scene.captions || messages)) {
    const simplified = cloneAsJson({ key: `scenes.${scene.name}.simplified`, messages })
    frames[frames.length - 1] = { simplified, ...last }
  }
  if (warnings.size > 0) frames[0] = { ...frames[0]!, warnings: [...warnings] }
  return deepFreeze(frames)
}

function listTranslations(captions: NonNullable<Scene['captions']>, key: string): Phrase['messages'] {
  const entries = Object.entries(captions).filter(([, messages]) => Object.hasOwn(messages, key))
  return entries.length > 0 ? Object.fromEntries(entries.map(([language, all]) => [language, all[key]!])) : undefined
}

/** Returns a caption in each language, unless the scene keeps its captions in the catalogues. */
function findMessages({ captions }: Pick<Scene, 'captions'>, key: string): Phrase['messages'] {
  const messages = captions && listTranslations(captions, key)
  if (captions && !messages) throw new Error(`show() uses the caption "${key}". Add it to captions`)
  return messages
}

function cloneAsJson<T>(value: T): T {
  return JSON.parse(JSON.stringify(value))
}

/** Prefixes message keys with the scene's name. */
function prefixKeys<T>(value: T, scene: string): T {
  if (Array.isArray(value)) return value.map(item => prefixKeys(item, scene)) as T
  if (typeof value !== 'object' || value === null) return value
  const { key, params, sentences, messages } = value as Partial<Phrase>
  if (typeof key === 'string') {
    return {
      key: RE_FULL_KEY.test(key) ? key : `scenes.${scene}.${key}`,
      ...(params && { params: prefixKeysInValues(params, scene) }),
      sentences: prefixKeys(sentences, scene),
      messages,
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
