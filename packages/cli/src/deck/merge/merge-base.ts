/**
 * The checksums of a deck's generated parts, which show whether the deck or the article has changed a part.
 *
 * They are the entries of the checksum block. A slide is `ID:PARTS:TEXT`, the checksums of its route alias, of each
 * part's name and value, and of its whole text. A hidden line is `hidden:CHECKSUM`, and a section of the article is
 * `source:HEADING:TEXT`. `redraw:REVISION` dates the pictures. Users store this format, so every later version must
 * read it.
 */
import type { SplitSlide } from './slide-parts.ts'
import { isDeepStrictEqual } from 'node:util'
import { readPartsLine } from '../../migrations/parts-line.ts'
import { addChecksumBlock, hashValue, readChecksumBlock } from '../../slidev/checksum-block.ts'
import { splitRawSlides } from './slide-parts.ts'

/** The checksums of values, by the checksum of the part's name. */
export type PartChecksums = Map<string, string>

export interface MergeBase {
  /** By the checksum of the route alias, in the article's order. */
  slides: Map<string, PartChecksums>
  /** The checksum of each generated slide's whole text, by the same key. */
  texts: Map<string, string>
  /** The checksums of the article's hidden lines, each with the key of the slide that it follows. */
  hidden: Map<string, string | undefined>
  /** From `hashSections`. They show whether the article has changed, without compiling it. */
  sections?: string[]
  /** How many of the extension's `redrawsInPlace` the deck has been through. It is 0 before 0.15.0. */
  pictureRevision: number
}

const NAME_LENGTH = 3
const VALUE_LENGTH = 6
/** The headmatter has more, and continues on further lines. */
const PARTS_PER_LINE = 18
const HIDDEN_LABEL = 'hidden'
const SECTION_LABEL = 'source'
const REVISION_LABEL = 'redraw'
/** Two spaces after text are a line break in Markdown, so they count. */
const RE_IGNORED_SPACE = /^[ \t]+$|(?<=\S)[ \t]$/gm

export function hashName(name: string): string {
  return hashValue(name).slice(0, NAME_LENGTH)
}

export function getSlideId({ alias = '' }: Pick<SplitSlide, 'alias'>): string {
  return hashValue(alias)
}

export function hashParts({ parts }: SplitSlide): PartChecksums {
  return new Map([...parts].map(([name, { value }]) => [hashName(name), hashValue(value)]))
}

/** Hashes the whole text of each slide, so that text outside its parts counts too. */
export function hashSlides(deck: string): string[] {
  return splitRawSlides(deck).map(raw => hashValue(raw.replace(RE_IGNORED_SPACE, '').trimEnd()))
}

/** Whether a part is as it was generated. A part that was absent and still is counts too. */
export function matchesBase({ parts }: SplitSlide, name: string, base: PartChecksums): boolean {
  const part = parts.get(name)
  return base.get(hashName(name)) === (part && hashValue(part.value))
}

function splitEvery(text: string, length: number): string[] {
  return text.match(new RegExp(`.{${length}}`, 'g')) ?? []
}

function parseParts(text: string): [string, string][] {
  return splitEvery(text, NAME_LENGTH + VALUE_LENGTH).map(part => [part.slice(0, NAME_LENGTH), part.slice(NAME_LENGTH)])
}

function parseEntries(entries: string[]): MergeBase {
  const base: MergeBase = { slides: new Map(), texts: new Map(), hidden: new Map(), pictureRevision: 0 }
  const sections: string[] = []

  for (const entry of entries) {
    const [id = '', checksums = '', text] = entry.split(':')
    if (id === SECTION_LABEL) {
      sections.push(`${checksums}:${text}`)
      continue
    }

    if (id === REVISION_LABEL) base.pictureRevision = Number(checksums)
    else if (id === HIDDEN_LABEL) base.hidden.set(checksums, [...base.slides.keys()].at(-1))
    else base.slides.set(id, new Map([...(base.slides.get(id) ?? []), ...parseParts(checksums)]))
    if (text) base.texts.set(id, text)
  }
  return { ...base, sections }
}

/** Returns undefined if the checksums are missing or damaged, as they are in a deck from before 0.11.0. */
export function readMergeBase(deck: string): MergeBase | undefined {
  const block = readChecksumBlock(deck)
  const entries = block ? block.entries : readPartsLine(deck)
  return entries && parseEntries(entries)
}

function formatSlideEntries(id: string, parts: PartChecksums, text: string | undefined): string[] {
  const lineLength = PARTS_PER_LINE * (NAME_LENGTH + VALUE_LENGTH)
  const lines =
    [...parts]
      .flat()
      .join('')
      .match(new RegExp(`.{1,${lineLength}}`, 'g')) ?? []
  return lines.map((line, index) => (index === 0 && text ? `${id}:${line}:${text}` : `${id}:${line}`))
}

/** Each hidden line follows its slide, so that Git can merge changes to different sections. */
export function addMergeBase(
  deck: string,
  { slides, texts, hidden, sections = [], pictureRevision }: MergeBase,
): string {
  const groups = new Map([...slides].map(([id, parts]) => [id, formatSlideEntries(id, parts, texts.get(id))]))
  const [first = []] = groups.values()

  for (const [checksum, id = ''] of hidden) (groups.get(id) ?? first).push(`${HIDDEN_LABEL}:${checksum}`)

  const sectionEntries = sections.map(section => `${SECTION_LABEL}:${section}`)
  const revisionEntry = `${REVISION_LABEL}:${String(pictureRevision).padStart(VALUE_LENGTH, '0')}`
  return addChecksumBlock(deck, [...groups.values(), sectionEntries, revisionEntry].flat())
}

/** Every generated slide has a route alias, so a base without one can mark a slide that has left the article. */
const ALIAS_KEY = hashName('routeAlias')

export function isFormerSlide(base: PartChecksums): boolean {
  return !base.has(ALIAS_KEY)
}

export function markFormerSlide(base: PartChecksums): PartChecksums {
  return new Map([...base].filter(([key]) => key !== ALIAS_KEY))
}

export function isSlideUnchanged(slide: SplitSlide, base: PartChecksums): boolean {
  return isDeepStrictEqual(markFormerSlide(hashParts(slide)), markFormerSlide(base))
}
