import type { SceneTag } from '#components/tags'
import type { FoundSceneTag } from './find-scene-tags.ts'
import type { SceneRequest } from './load-scene.ts'
import { getTagInput, isSceneTag, SCENE_TAGS } from '#components/tags'
import { isReactiveScene, markOwnCaptions } from '#scenes/slide'
import { findSceneTags, getPropValues } from './find-scene-tags.ts'
import { DYNAMIC } from './parse-literal.ts'

interface ParsedSceneTag {
  /** What the build can simulate. Undefined unless the scene's name and input are literals. */
  request: SceneRequest | undefined
  /** Whether the browser may have to simulate it. */
  isReactive: boolean
}

export function parseSceneTag(tag: FoundSceneTag, deckLanguage = 'en'): ParsedSceneTag {
  const { component } = tag
  const values = getPropValues(tag)
  const wrapper: SceneTag | undefined = isSceneTag(component) ? SCENE_TAGS[component] : undefined
  const name = wrapper?.scene ?? values.name
  const hasUnknownProps = Object.keys(values).some(prop => prop === 'v-bind' || prop.startsWith('['))
  if (typeof name !== 'string') return { request: undefined, isReactive: name === DYNAMIC || hasUnknownProps }

  const inputProps = wrapper ? (wrapper.props ?? []) : ['input']
  if (inputProps.some(prop => values[prop] === DYNAMIC))
    return { request: undefined, isReactive: isReactiveScene(name) }

  const input = isSceneTag(component)
    ? getTagInput(component, values)
    : markOwnCaptions(name, values.input, values.captions)
  // The variable may be undefined, and a scene without captions is drawn differently.
  const mayLackCaptions = values.captions === DYNAMIC && Object.hasOwn(new Object(input), 'hasCaptions')
  const language = typeof values.lang === 'string' ? values.lang : deckLanguage
  return {
    request: { name, input: JSON.stringify(input), language },
    isReactive: (hasUnknownProps || mayLackCaptions || values.lang === DYNAMIC) && isReactiveScene(name),
  }
}

/** Parses the `<Scene>` tags of a slide or a component, and the tags that wrap one. */
export function parseSceneTags(markup: string, deckLanguage?: string): ParsedSceneTag[] {
  return findSceneTags(markup).map(tag => parseSceneTag(tag, deckLanguage))
}
