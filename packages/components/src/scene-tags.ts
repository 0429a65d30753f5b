import type { PropType } from 'vue'
import type { Json, SlideConfig } from '#compiler/config'
import { isReactiveScene, markOwnCaptions, SINGLE_PART_INPUT } from '#scenes/slide'
import { SCHEDULER_PROPS } from './scheduler/input/scheduler-props.ts'
import { WATCH_PROPS } from './watch/input/watch-props.ts'

export interface SceneTag {
  scene: string
  /** The props that make up its input. */
  props?: readonly string[]
  /** Its input if it has no such props. */
  input?: Json
}

/** The props that a component passes on to `<Scene>` as they are. */
export const PLAYBACK_PROPS = {
  /** Replaces the captions, one per step. `null` or an empty string keeps a step's own. */
  captions: Array as PropType<readonly (string | null)[]>,
  /** Caption language. Defaults to the deck's. */
  lang: String,
  /** The click at which the animation starts, as for `v-click`. */
  at: [String, Number],
}

/** The components that wrap `<Scene>`. */
export const SCENE_TAGS = {
  EtcdWatch: {
    scene: 'etcd-watch',
    props: Object.keys(WATCH_PROPS),
    input: SINGLE_PART_INPUT,
  },
  SchedulerDecision: { scene: 'scheduler-decision', props: Object.keys(SCHEDULER_PROPS) },
} satisfies Record<string, SceneTag>

export type SceneTagName = keyof typeof SCENE_TAGS

export function isSceneTag(name: string): name is SceneTagName {
  return Object.hasOwn(SCENE_TAGS, name)
}

/** Lists the props of a component that wraps `<Scene>`, to which `maxSteps` falls through. Undefined for other tags. */
export function listTagProps(name: string): string[] | undefined {
  return isSceneTag(name) ? [...SCENE_TAGS[name].props, ...Object.keys(PLAYBACK_PROPS), 'maxSteps'] : undefined
}

/** The build and the browser must get the same JSON, because it identifies the simulated scene. */
export function getTagInput(name: SceneTagName, values: Readonly<Record<string, unknown>> = {}): Json | undefined {
  const { scene, props = [], input }: SceneTag = SCENE_TAGS[name]
  const entries = props.filter(prop => values[prop] !== undefined).map(prop => [prop, values[prop]])
  return markOwnCaptions(scene, entries.length > 0 ? Object.fromEntries(entries) : input, values.captions)
}

/** Moves `captions` from a scene's input to its props, where a component has them. No script reads their text. */
export function withCaptionsProp(config: SlideConfig): SlideConfig {
  const { input, ...others } = config
  if (!isReactiveScene(config.scene ?? '')) return config
  if (!Object.hasOwn(new Object(input), 'captions'))
    return { ...config, input: markOwnCaptions(config.scene, input, config.props?.captions) }

  const { captions = null, ...fields } = input as Record<string, Json>
  const remaining = Object.keys(fields).length > 0 ? fields : undefined
  return { ...others, props: { captions }, input: markOwnCaptions(config.scene, remaining, captions) }
}

/** Adds the scene and the input that a slide's component stands for. */
export function withTagScene(config: SlideConfig): SlideConfig {
  const { component = '', props } = config
  if (config.scene !== undefined || !isSceneTag(component)) return config
  return { ...config, scene: SCENE_TAGS[component].scene, input: getTagInput(component, props) }
}
