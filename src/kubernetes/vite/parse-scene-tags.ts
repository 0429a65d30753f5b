import type { SceneTag } from '../scenes/scene-tags.ts'
import type { SceneRequest } from './load-scene.ts'
import { isReactiveScene } from '../scenes/reactive-scenes.ts'
import { getTagInput, isSceneTag, SCENE_TAGS } from '../scenes/scene-tags.ts'
import { DYNAMIC, parseLiteral } from './parse-literal.ts'

interface ParsedSceneTag {
  /** What the build can simulate. Undefined unless the scene's name and input are literals. */
  request: SceneRequest | undefined
  /** Whether the browser may have to simulate it. */
  isReactive: boolean
}

const RE_INNER_CAPITAL = /\B[A-Z]/g

/** The components' names, by their PascalCase and kebab-case tags. */
const COMPONENTS = new Map(
  ['Scene', ...Object.keys(SCENE_TAGS)].flatMap((name): [string, string][] => [
    [name, name],
    [name.replace(RE_INNER_CAPITAL, '-$&').toLowerCase(), name],
  ]),
)

/** The source of a regular expression for the name of a tag that shows a scene. */
export const SCENE_TAG_PATTERN = [...COMPONENTS.keys()].join('|')

const RE_SCENE_TAG = new RegExp(`<(${SCENE_TAG_PATTERN})(?=[\\s/>])((?:"[^"]*"|'[^']*'|[^"'>])*)>`, 'g')
const RE_ATTRIBUTE = /(:|v-bind:)?([^\s"'/=]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s"']+)))?/g

function decodeEntities(text: string): string {
  return text
    .replaceAll('&lt;', '<')
    .replaceAll('&gt;', '>')
    .replaceAll('&#39;', "'")
    .replaceAll('&quot;', '"')
    .replaceAll('&amp;', '&')
}

function parseProps(attributes: string): Record<string, unknown> {
  const entries = [...attributes.matchAll(RE_ATTRIBUTE)].map(([, binding, name, doubleQuoted, singleQuoted, bare]) => {
    const text = decodeEntities(doubleQuoted ?? singleQuoted ?? bare ?? '')
    // `:pod` is short for `:pod="pod"`, and `points` for `:points="true"`.
    return [name, binding ? parseLiteral(text || name!) : text || true]
  })
  return Object.fromEntries(entries)
}

function parseSceneTag(component: string, values: Record<string, unknown>, deckLanguage: string): ParsedSceneTag {
  const wrapper: SceneTag | undefined = isSceneTag(component) ? SCENE_TAGS[component] : undefined
  const name = wrapper?.scene ?? values.name
  const hasUnknownProps = Object.keys(values).some(prop => prop === 'v-bind' || prop.startsWith('['))
  if (typeof name !== 'string') return { request: undefined, isReactive: name === DYNAMIC || hasUnknownProps }

  const inputProps = wrapper ? (wrapper.props ?? []) : ['input']
  if (inputProps.some(prop => values[prop] === DYNAMIC))
    return { request: undefined, isReactive: isReactiveScene(name) }

  const input = isSceneTag(component) ? getTagInput(component, values) : values.input
  const language = typeof values.lang === 'string' ? values.lang : deckLanguage
  return {
    request: { name, input: JSON.stringify(input), language },
    isReactive: (hasUnknownProps || values.lang === DYNAMIC) && isReactiveScene(name),
  }
}

/** Parses the `<Scene>` tags of a slide or a component, and the tags that wrap one. */
export function parseSceneTags(markup: string, deckLanguage = 'en'): ParsedSceneTag[] {
  return [...markup.matchAll(RE_SCENE_TAG)].map(([, tag, attributes]) =>
    parseSceneTag(COMPONENTS.get(tag!)!, parseProps(attributes!), deckLanguage),
  )
}
