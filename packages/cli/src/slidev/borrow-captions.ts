/** The talk's captions are in its article. In another deck, a tag without captions borrows them from the talk's deck. */
import { existsSync, readFileSync } from 'node:fs'
import { parseDocument } from 'yaml'
import { resolveProjectPath } from '#base/paths'
import { SLIDEV_LAYOUTS } from '#client/slidev'
import { listCaptionIds } from '#compiler/inputs'
import content from '#extension/content'
import { findComponentFile } from '../component-files.ts'
import { readNamedSources } from '../named-diagrams.ts'
import { convertFencesToTags } from './fences/named-fences.ts'
import { readComponentTags, toPascalCase } from './read-component-tags.ts'

interface CaptionedTag {
  /** Its name, and the value of the prop that selects what it shows: `NAME/VALUE`. */
  id: string
  readCaptions: () => string[] | undefined
}

const RE_CAPTIONED_SLIDE = /^(captions:.*\n(?: .*\n)*)(?:(?!---).*\n)*---\n(?:(?!---|<[A-Z]).*\n)*(<([A-Z]\w*) .*)/gm
const RE_SLIDE_SEPARATOR = /^(?=---)/m
const RE_HIDING_KEY = /^["']?(?:hide|disabled)["']?[ \t]*:(?![ \t]*false\b)/m
const RE_VIEW = / view="([\w-]+)"/
const RE_VARIANT = / (?:name|of|tells)="([\w-]+)"/
const RE_CODE = /^(`{3,}(?!`)|~{3,}(?!~))[\s\S]+?^\1|`[^`\n]+`/gm
/** The name in an HTML tag or a Comark block. */
const RE_TAG = /(?<=<|^:{2,9})(?!v-)[a-z][\w-]*/gim
const RE_HTML_NAME = /^[a-z\d]+$/
const RE_DYNAMIC = /\.vue["']|<component\s|:(?:name|of|tells|view)=|v-bind=/

/** Podium's tags that contain no captioned illustration. */
const UNCAPTIONED_TAGS = new Set([...Object.keys(content.sceneTags ?? {}), ...(content.uncaptionedTags ?? [])])

const taggedDecks = new Map<string, { text: string; tagged: string }>()

/** A hidden slide's captions are private, so no other slide may borrow them. */
function removeHiddenFrontmatter(text: string): string {
  return text
    .split(RE_SLIDE_SEPARATOR)
    .map(part => (RE_HIDING_KEY.test(part) ? '---\n' : part))
    .join('')
}

/** Memoized, because most slides of a deck look for captions. */
function withDiagramTags(text: string, language: string): string {
  if (taggedDecks.get(language)?.text !== text)
    taggedDecks.set(language, {
      text,
      tagged: convertFencesToTags(removeHiddenFrontmatter(text), readNamedSources(language)),
    })
  return taggedDecks.get(language)!.tagged
}

function listTalkDecks(language: string): string[] {
  return [language.slice(0, 2).toLowerCase(), 'en']
    .flatMap(code => content.getDeckPath?.(code) ?? [])
    .map(resolveProjectPath)
}

/** Returns the path of the deck whose captions a deck in this language borrows. */
export function findTalkDeck(language: string): string | undefined {
  return listTalkDecks(language).find(existsSync)
}

/** A tag without a `view` takes the captions of its component's only view in the talk. */
function listDefaultViews(tags: CaptionedTag[]): CaptionedTag[] {
  const byComponent = Map.groupBy(tags, ({ id }) => id.split('/')[0]!)
  return [...byComponent].flatMap(([id, [only, ...others]]) => (others.length === 0 ? { ...only!, id } : []))
}

/** Every export calls this, so it doesn't parse the whole deck. */
function listCaptionedTags(language: string): CaptionedTag[] {
  const paths = listTalkDecks(language)
  const path = paths.find(existsSync)
  const deck = path ? readFileSync(path, 'utf8').replaceAll('\r\n', '\n') : ''
  const tagged = withDiagramTags(deck, path === paths[0] ? language.toLowerCase() : 'en')

  const tags = [...tagged.matchAll(RE_CAPTIONED_SLIDE)].map(([, yaml, markup, name]) => ({
    id: [name, (RE_VIEW.exec(markup!) ?? RE_VARIANT.exec(markup!))?.[1]].filter(Boolean).join('/'),
    readCaptions: () => parseDocument(yaml!).toJS()?.captions,
  }))
  return [...tags, ...listDefaultViews(tags)]
}

function readTalkCaptions(tags: CaptionedTag[], id: string): string[] | undefined {
  return tags.find(tag => tag.id === id)?.readCaptions()
}

/** Lists all the captions that a deck in this language can borrow. */
export function listTalkCaptions(language: string): [id: string, captions: string[] | undefined][] {
  return listCaptionedTags(language).map(({ id, readCaptions }) => [id, readCaptions()])
}

/** Returns the talk's captions for a component with these props. */
export function findTalkCaptions(name: string, props: object, language: string): string[] | undefined {
  const tags = listCaptionedTags(language)
  const ids = listCaptionIds({ component: name, props: { ...props } })
  return ids.map(id => readTalkCaptions(tags, id)).find(Boolean)
}

/** Lists the components that markup uses, in PascalCase. */
function listComponents(markup: string): string[] {
  return [...new Set(markup.match(RE_TAG))].flatMap(tag => {
    const name = toPascalCase(tag)
    return RE_HTML_NAME.test(tag) && !findComponentFile(name) && !findComponentFile(tag) ? [] : name
  })
}

/** Whether every tag of a component selects a view other than this variant. */
function showsOtherView(markup: string, name: string, variant: string): boolean {
  const tags = readComponentTags(markup).filter(({ component }) => component === name)
  return tags.length > 0 && tags.every(({ props }) => props.view !== undefined && props.view !== variant)
}

function isCustomLayout(layout: unknown): boolean {
  if (typeof layout !== 'string' || SLIDEV_LAYOUTS.includes(layout)) return false
  return !existsSync(resolveProjectPath(`packages/client/src/slidev/layouts/${layout}.vue`))
}

/** Adds `borrowedCaptions`, which `useCaptions` reads, to a slide that may show the talk's tags but has no captions. */
export function borrowCaptions(source: string, frontmatter: Record<string, unknown>, language = 'en'): void {
  if (frontmatter.captions) return

  const markup = source.replace(RE_CODE, '')
  const used = listComponents(markup).filter(name => !UNCAPTIONED_TAGS.has(name))
  const mayShowAny = isCustomLayout(frontmatter.layout) || (markup.includes('<') && RE_DYNAMIC.test(markup))
  if (used.length === 0 && !mayShowAny) return

  const tags = listCaptionedTags(language)
  const ids = [...new Set(tags.map(({ id }) => id))]
  const shown = ids.filter(id => {
    const [name, variant = ''] = id.split('/')
    return used.includes(name!) && markup.includes(variant) && !showsOtherView(markup, name!, variant)
  })

  // A user's component can wrap any illustration.
  const hasWrapper = used.some(name => !ids.some(id => id.split('/')[0] === name))
  const borrowed = (hasWrapper || mayShowAny ? ids : shown).map(id => [id, readTalkCaptions(tags, id)])
  if (borrowed.length > 0) frontmatter.borrowedCaptions = Object.fromEntries(borrowed)
}
