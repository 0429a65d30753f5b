import type { TextLookup } from '#compiler'
import type { Json, SlideConfig } from '#compiler/config'
import type { ResolvedInput } from './types.ts'
import { isSceneTag, SCENE_TAGS, withTagScene } from '#components/tags'
import { isInputPath } from '#formats/files'
import { isObject } from '#scenes/input'
import { resolveSchedulerFiles } from './resolve-scheduler-files.ts'
import { rejectWatch, resolveWatchFiles } from './resolve-watch-files.ts'

/** Reads the files that a scene's input names. Tags, directives and the config all go through this function. */
export async function resolveInputFiles(scene: unknown, input: unknown, findText?: TextLookup): Promise<ResolvedInput> {
  if (isObject(input)) {
    if (scene === 'scheduler-decision') return resolveSchedulerFiles(input, findText)
    if (scene === 'etcd-watch' && (Array.isArray(input.files) || isInputPath(input.files)))
      return resolveWatchFiles(input, findText)
  }
  return { input, warnings: [], locate: message => message }
}

export interface ResolvedSlide extends Omit<ResolvedInput, 'input'> {
  slide: SlideConfig
}

/** Reads the files in the `input` or the `props` of a directive or of the config. */
export async function resolveSlideFiles(slide: SlideConfig, findText?: TextLookup): Promise<ResolvedSlide> {
  const { scene, input: written } = withTagScene(slide)
  // An article may be untrusted, and frames are drawn without being validated.
  const isForged = scene === 'etcd-watch' && isObject(written) && 'prebuilt' in written
  const { input, ...details } = isForged
    ? rejectWatch('prebuilt: only the build sets this field. Write watchers, writes and files')
    : await resolveInputFiles(scene, written, findText)
  if (input === written) return { ...details, slide }

  const { component = '', props = {} } = slide
  if (slide.scene !== undefined || !isSceneTag(component))
    return { ...details, slide: { ...slide, input: input as Json } }

  const others = Object.entries(props).filter(([name]) => !SCENE_TAGS[component].props.includes(name))
  return { ...details, slide: { ...slide, props: { ...Object.fromEntries(others), ...(input as typeof props) } } }
}
