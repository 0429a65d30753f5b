/** The talk's captions are in its article. In another deck, a tag without captions borrows them from the talk's deck. */
import { existsSync, readFileSync } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import { parseDocument } from 'yaml'
import { resolveProjectPath } from '#base/paths'
import { SLIDEV_LAYOUTS } from '#client/slidev'
import { listCaptionIds } from '#compiler/inputs'
import legacy from '#extension/captions'
import content from '#extension/content'
import { findComponentFile } from '../component-files.ts'
import { readNamedSources } from '../named-diagrams.ts'
import { convertFencesToTags } from './fences/named-fences.ts'
import { readComponentTags, toPascalCase } from './read-component-tags.ts'

interface CaptionedTag {
  markup: string
  /** Its name, and the value of the prop that selects what it shows: `Street/morning`. */
  id: string
  isUntranslated: boolean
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
const UNCAPTIONED_TAGS = new Set([
  'CheatSheet',
  'ClusterMap',
  'ClusterStar',
  'ClusterStrand',
  'CoverArt',
  'EtcdWatch',
  'PracticeTask',
  'Scene',
  'SchedulerDecision',
  'SixPictures',
])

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

/** Every export calls this, so it doesn't parse the whole deck. */
function listCaptionedTags(language: string): CaptionedTag[] {
  const paths = listTalkDecks(language)
  const path = paths.find(existsSync)
  const deck = path ? readFileSync(path, 'utf8').replaceAll('\r\n', '\n') : ''
  return [...withDiagramTags(deck, path === paths[0] ? language.toLowerCase() : 'en').matchAll(RE_CAPTIONED_SLIDE)].map(
    ([, yaml, markup, name]) => ({
      markup: markup!,
      id: [name, (RE_VIEW.exec(markup!) ?? RE_VARIANT.exec(markup!))?.[1]].filter(Boolean).join('/'),
      isUntranslated: path !== paths[0],
      readCaptions: () => parseDocument(yaml!).toJS()?.captions,
    }),
  )
}

function listIds(tags: CaptionedTag[]): string[] {
  return [...new Set([...tags.map(({ id }) => id), ...(legacy.ids ?? [])])]
}

function readTalkCaptions(tags: CaptionedTag[], id: string, language: string): string[] | undefined {
  const tag = tags.find(candidate => candidate.id === id)
  const captions = tag?.readCaptions()
  return legacy.upgradeCaptions?.(id, language, captions, tag?.isUntranslated) ?? captions
}

/** Returns the talk's captions for a component with these props. */
export function findTalkCaptions(name: string, props: object, language: string): string[] | undefined {
  const tags = listCaptionedTags(language)
  const known = listIds(tags)
  const id = listCaptionIds({ component: name, props: { ...props } }).find(candidate => known.includes(candidate))
  return id ? readTalkCaptions(tags, id, language) : undefined
}

/** Returns the captions of the talk's slide that has exactly this tag, unless the user keeps them elsewhere. */
export function findCaptionsOfTag(markup: string, language: string): string[] | undefined {
  const tag = listCaptionedTags(language).find(candidate => candidate.markup === markup)
  const captions = tag?.readCaptions()
  return tag && isDeepStrictEqual(captions, readTalkCaptions([tag], tag.id, language)) ? captions : undefined
}

/** Lists the components that markup uses, in PascalCase. */
function listComponents(markup: string): string[] {
  return [...new Set(markup.match(RE_TAG))].flatMap(tag => {
    const name = toPascalCase(tag)
    if (RE_HTML_NAME.test(tag) && !findComponentFile(name) && !findComponentFile(tag)) return []
    return name === 'Landscape' ? 'LandscapeLayers' : name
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
  const markup = source.replace(RE_CODE, '')
  const used = listComponents(markup).filter(name => !UNCAPTIONED_TAGS.has(name))
  const mayShowAny = isCustomLayout(frontmatter.layout) || (markup.includes('<') && RE_DYNAMIC.test(markup))
  if (used.length === 0 && !mayShowAny) return

  const tags = listCaptionedTags(language)
  const ids = listIds(tags)
  const shown = ids.filter(id => {
    const [name, variant = ''] = id.split('/')
    return used.includes(name!) && markup.includes(variant) && !showsOtherView(markup, name!, variant)
  })

  if (frontmatter.captions) {
    for (const id of shown)
      frontmatter.captions =
        legacy.upgradeCaptions?.(id, language, frontmatter.captions as string[]) ?? frontmatter.captions
    return
  }

  // A user's component can wrap any illustration.
  const hasWrapper = used.some(name => !ids.some(id => id.split('/')[0] === name))
  const borrowed = (hasWrapper || mayShowAny ? ids : shown).map(id => [id, readTalkCaptions(tags, id, language)])
  if (borrowed.length > 0) frontmatter.borrowedCaptions = Object.fromEntries(borrowed)
}
