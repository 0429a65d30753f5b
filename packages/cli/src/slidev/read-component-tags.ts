import { listCaptionIds } from '#compiler/inputs'

interface ComponentTag {
  component: string
  /** Without those that are bound to an expression. */
  props: Record<string, string>
}

const RE_OPENING_TAG = /<([a-z][\w-]*)(?=[\s/>])((?:"[^"]*"|'[^']*'|[^"'<>])*)>/gi
const RE_PROP = /\s([\w-]+)=(["'])(.*?)\2/g
const RE_WORD_START = /(?:^|-)(\w)/g

export function toPascalCase(tag: string): string {
  return tag.replace(RE_WORD_START, (_, letter: string) => letter.toUpperCase())
}

/** Every export calls this, so it doesn't load Vue's parser. */
export function readComponentTags(markup: string): ComponentTag[] {
  return [...markup.matchAll(RE_OPENING_TAG)].map(([, tag, attributes]) => ({
    component: toPascalCase(tag!),
    props: Object.fromEntries([...attributes!.matchAll(RE_PROP)].map(([, name, , value]) => [name!, value!])),
  }))
}

export function readCaptionIds(markup: string): string[] {
  return readComponentTags(markup).flatMap(listCaptionIds)
}
