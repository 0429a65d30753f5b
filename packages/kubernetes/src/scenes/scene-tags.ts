import type { Json, SlideConfig } from '#compiler/config'
import { isReactiveScene } from './reactive-scenes.ts'
import { SINGLE_PART_INPUT } from './scene-sequences.ts'

export interface SceneTag {
  scene: string
  /** The props that make up its input. */
  props?: readonly string[]
  /** Its input if it has no such props. */
  input?: Json
}

/** The components that wrap `<Scene>`. */
export const SCENE_TAGS = {
  EtcdWatch: {
    scene: 'etcd-watch',
    props: ['watchers', 'setup', 'writes', 'resource', 'files', 'prebuilt'],
    input: SINGLE_PART_INPUT,
  },
  SchedulerDecision: { scene: 'scheduler-decision', props: ['nodes', 'pod', 'pods', 'points'] },
} satisfies Record<string, SceneTag>

export type SceneTagName = keyof typeof SCENE_TAGS

export function isSceneTag(name: string): name is SceneTagName {
  return Object.hasOwn(SCENE_TAGS, name)
}

/** The build and the browser must get the same JSON, because it identifies the simulated scene. */
export function getTagInput(name: SceneTagName, values: Readonly<Record<string, unknown>> = {}): Json | undefined {
  const { props = [], input }: SceneTag = SCENE_TAGS[name]
  const entries = props.filter(prop => values[prop] !== undefined).map(prop => [prop, values[prop]])
  return entries.length > 0 ? Object.fromEntries(entries) : input
}

/** Moves `captions` from a scene's input to its props, where a component has them. No script reads them. */
export function withCaptionsProp(config: SlideConfig): SlideConfig {
  const { input, ...others } = config
  if (!isReactiveScene(config.scene ?? '') || !Object.hasOwn(new Object(input), 'captions')) return config

  const { captions = null, ...fields } = input as Record<string, Json>
  return { ...others, props: { captions }, ...(Object.keys(fields).length > 0 && { input: fields }) }
}

/** Adds the scene and the input that a slide's component stands for. */
export function withTagScene(config: SlideConfig): SlideConfig {
  const { component = '', props } = config
  if (config.scene !== undefined || !isSceneTag(component)) return config
  return { ...config, scene: SCENE_TAGS[component].scene, input: getTagInput(component, props) }
}
