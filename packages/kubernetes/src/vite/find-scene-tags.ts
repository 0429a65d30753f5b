import { SCENE_TAGS } from '#components/tags'
import { loadVueCompiler, parseLiteral } from './parse-literal.ts'

export interface SceneAttribute {
  name: string
  isBound: boolean
  /** What is between the quotes, with entities decoded. */
  text: string
  /** `DYNAMIC` unless it is a literal. */
  value: unknown
  /** Offsets in the markup. */
  start: number
  end: number
}

export interface FoundSceneTag {
  /** In PascalCase. */
  component: string
  attributes: SceneAttribute[]
  /** Offset in the markup. */
  start: number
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

export const RE_CODE_BLOCK = /^[ \t>]*(?<fence>`{3,}(?!`)|~{3,}(?!~))[\s\S]+?^[ \t>]*\k<fence>/gm
const RE_INLINE_CODE = /(?<![`\\])(?<ticks>`+)(?!`).+?\k<ticks>/
const RE_COMMENT_OR_SCRIPT = /<!--[\s\S]*?-->|^<script[\s>][\s\S]*?<\/script>/
/** After an odd number of quotes there may be no `>`, which `rejectStrayQuotes` reports. */
const RE_SCENE_TAG = new RegExp(`<(?<tag>${SCENE_TAG_PATTERN})(?=[\\s/>])(?<attributes>(?:"[^"]*"|'[^']*'|[^"'>])*)>?`)
/** One pass, because a tag can contain backticks, and code can contain a tag. */
const RE_TOKEN = new RegExp(
  [RE_CODE_BLOCK, RE_INLINE_CODE, RE_COMMENT_OR_SCRIPT, RE_SCENE_TAG].map(({ source }) => source).join('|'),
  'gm',
)
const RE_ATTRIBUTE = /(:|v-bind:)?([^\s"'/=]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s"']+)))?/g
const RE_ENTITY = /&#?\w+;/g

/** Those in generated slides, whose export doesn't need Vue's compiler. */
const COMMON_ENTITIES: Readonly<Record<string, string>> = { '&lt;': '<', '&#39;': "'", '&quot;': '"', '&amp;': '&' }

function decodeEntity(entity: string): string {
  if (Object.hasOwn(COMMON_ENTITIES, entity)) return COMMON_ENTITIES[entity]!
  return loadVueCompiler().parse(`<template title="${entity}">-</template>`).descriptor.template!.attrs.title as string
}

function parseAttributes(source: string, offset: number): SceneAttribute[] {
  return [...source.matchAll(RE_ATTRIBUTE)].map(match => {
    const [whole, binding, name = '', doubleQuoted, singleQuoted, bare] = match
    const text = (doubleQuoted ?? singleQuoted ?? bare ?? '').replace(RE_ENTITY, decodeEntity)
    // `:pod` is short for `:pod="pod"`, and `points` for `:points="true"`.
    const value = binding ? parseLiteral(text || name) : text || true
    const start = offset + match.index
    return { name, isBound: binding !== undefined, text, value, start, end: start + whole.length }
  })
}

/** Finds the `<Scene>` tags in Markdown, and the tags that wrap one. Those in code and comments don't count. */
export function findSceneTags(markup: string): FoundSceneTag[] {
  return [...markup.matchAll(RE_TOKEN)].flatMap(({ index, groups }) => {
    const { tag, attributes = '' } = groups!
    if (!tag) return []
    return {
      component: COMPONENTS.get(tag)!,
      attributes: parseAttributes(attributes, index + 1 + tag.length),
      start: index,
    }
  })
}

export function getPropValues({ attributes }: FoundSceneTag): Record<string, unknown> {
  return Object.fromEntries(attributes.map(({ name, value }) => [name, value]))
}
