import type { TextLookup } from '#compiler'
import type { Json, SlideConfig } from '#compiler/config'
import type { ResolvedInput } from './types.ts'
import { isSceneTag, SCENE_TAGS, withTagScene } from '#components/tags'
import { listInputPaths } from '#formats/files'
import { isBlockName } from '#live/load-block'
import { isObject } from '#scenes/input'
import { isLabInput, isReactiveScene } from '#scenes/slide'
import { DYNAMIC } from '../../vite/parse-literal.ts'
import { hasFilePaths, prebuildScene, rejectInput } from './prebuild-scene.ts'
import { resolveSchedulerFiles } from './resolve-scheduler-files.ts'

/** Without these, a watch plays the talk's example. */
const WATCH_CONTENT = ['setup', 'writes', 'files']

/** Reads the files that a scene's input names. Tags, directives and the config all go through this function. */
export async function resolveInputFiles(scene: unknown, input: unknown, findText?: TextLookup): Promise<ResolvedInput> {
  const unchanged = { input, warnings: [], locate: (message: string) => message }
  if (!isObject(input)) return unchanged

  const isPrebuilt = isLabInput(scene, input) || (scene === 'etcd-watch' && WATCH_CONTENT.some(prop => prop in input))
  if (!isPrebuilt) return scene === 'scheduler-decision' ? resolveSchedulerFiles(input, findText) : unchanged

  const variable = Object.keys(input).find(prop => input[prop] === DYNAMIC)
  if (!variable) return prebuildScene(scene as string, input, findText)

  // Without paths, the browser plays it.
  const field = hasFilePaths(input) ? 'files' : listInputPaths(input)[0]?.field
  if (!field) return unchanged
  return rejectInput(`${field}: paths are read at build time, so "${variable}" must be a literal, not a variable`)
}

export interface ResolvedSlide extends Omit<ResolvedInput, 'input'> {
  slide: SlideConfig
}

/** Reads the files in the `input` or the `props` of a directive or of the config. */
export async function resolveSlideFiles(slide: SlideConfig, findText?: TextLookup): Promise<ResolvedSlide> {
  const { scene, input: written } = withTagScene(slide)
  // An article may be untrusted, and frames are drawn without being validated.
  const takesFrames = isReactiveScene(scene ?? '') || isBlockName(scene ?? '')
  const isForged = takesFrames && isObject(written) && 'prebuilt' in written
  const { input, ...details } = isForged
    ? rejectInput('prebuilt: only the build sets this field. Remove it')
    : await resolveInputFiles(scene, written, findText)
  if (input === written) return { ...details, slide }

  const { component = '', props = {} } = slide
  if (slide.scene !== undefined || !isSceneTag(component))
    return { ...details, slide: { ...slide, input: input as Json } }

  const others = Object.entries(props).filter(([name]) => !SCENE_TAGS[component].props.includes(name))
  return { ...details, slide: { ...slide, props: { ...Object.fromEntries(others), ...(input as typeof props) } } }
}
