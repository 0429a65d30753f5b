import type { FoundSceneTag, SceneAttribute } from './find-scene-tags.ts'
import { stripSceneInput } from '#components/input'
import { isSceneTag, SCENE_TAGS } from '#components/tags'
import { isReactiveScene } from '#scenes/slide'
import { findSceneTags, getPropValues } from './find-scene-tags.ts'
import { DYNAMIC } from './parse-literal.ts'

export interface TextEdit {
  start: number
  end: number
  text: string
}

const RE_INDENT = /^[ \t]*/

/** JSON for a single-quoted attribute. */
export function toJsonAttribute(value: unknown): string {
  return JSON.stringify(value).replace(/&/g, '&amp;').replace(/'/g, '&#39;').replace(/</g, '&lt;')
}

/** Writes a value as JSON, on as many lines as the attribute had. */
export function replaceAttribute(
  markup: string,
  tag: FoundSceneTag,
  { start, end }: SceneAttribute,
  name: string,
  value: unknown,
): TextEdit {
  const [indent] = RE_INDENT.exec(markup.slice(markup.lastIndexOf('\n', tag.start) + 1))!
  const lineBreaks = markup.slice(start, end).split('\n').length - 1
  const json = value === undefined ? 'undefined' : toJsonAttribute(value)

  // Comments keep the line numbers. A blank line would end the tag in Markdown.
  return { start, end, text: `:${name}='${json}${`\n${indent}/**/`.repeat(lineBreaks)}'` }
}

/** The edits are in source order. */
export function applyEdits(markup: string, edits: readonly TextEdit[]): string {
  return edits.reduceRight((result, { start, end, text }) => result.slice(0, start) + text + result.slice(end), markup)
}

function stripProp(tag: FoundSceneTag, scene: string, { name, value }: SceneAttribute): unknown {
  if (isSceneTag(tag.component)) return stripSceneInput(scene, { ...getPropValues(tag), [name]: value })[name]
  return name === 'input' ? stripSceneInput(scene, value) : value
}

function listTagEdits(tag: FoundSceneTag, markup: string): TextEdit[] {
  const { component } = tag
  const { scene, props } = isSceneTag(component)
    ? SCENE_TAGS[component]
    : { scene: getPropValues(tag).name, props: ['input'] }
  if (typeof scene !== 'string' || !isReactiveScene(scene)) return []

  return tag.attributes.flatMap(attribute => {
    const { name, value, start, end } = attribute
    if (![...props, 'captions'].includes(name) || value === DYNAMIC || value === undefined) return []

    const stripped = stripProp(tag, scene, attribute)
    const isUnchanged = !markup.slice(start, end).includes('\n') && JSON.stringify(stripped) === JSON.stringify(value)
    return isUnchanged ? [] : replaceAttribute(markup, tag, attribute, name, stripped)
  })
}

/**
 * Lists the edits that turn literal props into JSON, without what their scene doesn't read. A YAML string then has no
 * `---` that Slidev would split the slide at, and no comment that it would take for a title.
 */
export function listPropEdits(markup: string): TextEdit[] {
  return findSceneTags(markup).flatMap(tag => listTagEdits(tag, markup))
}

/** Returns the Markdown to publish. Every line keeps its number. */
export function stripSceneProps(markup: string): string {
  return applyEdits(markup, listPropEdits(markup))
}
