/** The talk's captions are in its article. In another deck, a tag without captions borrows them from the talk's deck. */
import { existsSync, readFileSync } from 'node:fs'
import { parseDocument } from 'yaml'
import content from '#extension/content'
import { resolveProjectPath } from '../../paths.ts'

interface CaptionedTag {
  markup: string
  name: string
  /** The value of the prop that selects what it shows. */
  variant?: string
  readCaptions: () => string[] | undefined
}

const RE_CAPTIONED_SLIDE = /^(captions:.*\n(?: .*\n)*)(?:(?!---).*\n)*---\n(?:(?!---|<[A-Z]).*\n)*(<([A-Z]\w*) .*)/gm
const RE_VARIANT = / (?:name|of|tells|view)="([\w-]+)"/

/** Every export calls this, so it doesn't parse the whole deck. */
function listCaptionedTags(language: string): CaptionedTag[] {
  const path = [language.slice(0, 2), 'en']
    .flatMap(code => content.getDeckPath?.(code) ?? [])
    .map(resolveProjectPath)
    .find(existsSync)
  const deck = path ? readFileSync(path, 'utf8').replaceAll('\r\n', '\n') : ''
  return [...deck.matchAll(RE_CAPTIONED_SLIDE)].map(([, yaml, markup, name]) => ({
    markup: markup!,
    name: name!,
    variant: RE_VARIANT.exec(markup!)?.[1],
    readCaptions: () => parseDocument(yaml!).toJS()?.captions,
  }))
}

/** Returns the talk's captions for a component with these props. */
export function findTalkCaptions(name: string, props: object, language: string): string[] | undefined {
  return listCaptionedTags(language)
    .find(tag => tag.name === name && (!tag.variant || Object.values(props).includes(tag.variant)))
    ?.readCaptions()
}

/** Returns the captions of the talk's slide that has exactly this tag. */
export function findCaptionsOfTag(markup: string, language: string): string[] | undefined {
  return listCaptionedTags(language)
    .find(tag => tag.markup === markup)
    ?.readCaptions()
}

/** Adds `borrowedCaptions`, which `useCaptions` reads, to a slide that has tags of the talk but no captions. */
export function borrowCaptions(markup: string, frontmatter: Record<string, unknown>, language = 'en'): void {
  const normalize = (name: string) => name.replaceAll('-', '').toLowerCase()
  const used = [...markup.matchAll(/<([A-Z]\w+|[a-z]+(?:-[a-z]+)+|street|diagram)/g)].map(([, name]) =>
    normalize(name!),
  )
  if (frontmatter.captions || used.length === 0) return
  // `<Landscape>` is an earlier name of `<LandscapeLayers>`.
  const borrowed = listCaptionedTags(language)
    .filter(({ name, variant = '' }) => used.some(tag => normalize(name).startsWith(tag)) && markup.includes(variant))
    .map(({ name, variant, readCaptions }) => [variant ? `${name}/${variant}` : name, readCaptions()])
  if (borrowed.length > 0) frontmatter.borrowedCaptions = Object.fromEntries(borrowed)
}
