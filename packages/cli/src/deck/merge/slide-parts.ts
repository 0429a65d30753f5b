/** Splits a deck into the parts that are merged separately, and joins them again. */
import type { SourceSlideInfo } from '@slidev/types'
import type { Pair, ParsedNode } from 'yaml'
import { parseSync } from '@slidev/parser'
import { isMap, Lexer } from 'yaml'
import { maskCommentedArrows } from '../../slidev/fences/find-fences.ts'

/** The names of the parts that aren't front matter keys. */
export const BODY = '<body>'
export const NOTE = '<note>'
export const COMMENT = '<comment>'

interface Part {
  /** As it is written. */
  text: string
  /** What is compared, so that other quotes or indentation in YAML aren't an edit. */
  value: string
}

export interface SplitSlide {
  alias?: string
  title?: string
  /** 1-based, in its deck. */
  line: number
  parts: Map<string, Part>
  /** The whole slide as it is written. Undefined once a part has changed. */
  raw?: string
  hasInvalidYaml?: boolean
  isHidden?: boolean
}

function createTextPart(name: string, text: string | undefined): [string, Part][] {
  return text ? [[name, { text, value: text }]] : []
}

/** A key's part includes the comments up to the next key, so that they count as an edit. */
function splitKeys({ frontmatter, frontmatterDoc, frontmatterRaw: yaml = '' }: SourceSlideInfo): [string, Part][] {
  const contents = frontmatterDoc?.contents
  const pairs = (isMap(contents) ? contents.items : []) as Pair<ParsedNode>[]
  const starts = pairs.map(({ key }) => key.range[0])

  const keys = pairs.map(({ key }, index): [string, Part] => {
    const text = yaml.slice(starts[index], starts[index + 1]).replace(/\n$/, '')
    const comments = [...new Lexer().lex(text)].filter(token => token.startsWith('#'))
    return [String(key), { text, value: JSON.stringify([frontmatter[String(key)], ...comments]) }]
  })
  return [...createTextPart(COMMENT, yaml.slice(0, starts[0]).trim()), ...keys]
}

/** Slidev's `raw` lacks the separator of a slide without front matter, and no slide has those at the end of the file. */
function sliceSlides(deck: string, slides: SourceSlideInfo[]): string[] {
  const lines = deck.split('\n')
  const starts = [0, ...slides.slice(0, -1).map(({ end }) => end)]
  return starts.map((start, index) => lines.slice(start, starts[index + 1]).join('\n'))
}

/** Splits a deck into its slides as they are written. Every line belongs to one of them. */
export function splitRawSlides(deck: string): string[] {
  return sliceSlides(deck, parseSync(maskCommentedArrows(deck), 'slides.md', { noParseYAML: true }).slides)
}

export function splitDeck(deck: string): SplitSlide[] {
  const masked = maskCommentedArrows(deck)
  const { slides } = parseSync(masked, 'slides.md')
  const raws = sliceSlides(deck, slides)
  const unmask = (text = '') => {
    const start = masked === deck ? -1 : masked.indexOf(text)
    return start < 0 ? text : deck.slice(start, start + text.length)
  }

  return slides.map((slide, index) => ({
    alias: slide.frontmatter.routeAlias?.toString(),
    title: slide.title?.toString(),
    line: slide.start + 1,
    parts: new Map([
      ...splitKeys(slide),
      ...createTextPart(BODY, unmask(slide.content)),
      ...createTextPart(NOTE, unmask(slide.note)),
    ]),
    raw: raws[index],
    hasInvalidYaml: Boolean(slide.frontmatterDoc?.errors.length),
    isHidden: Boolean(slide.frontmatter.hide || slide.frontmatter.disabled),
  }))
}

export function getPartText({ parts }: SplitSlide, name: string): string {
  return parts.get(name)?.text ?? ''
}

/** Returns the value of a front matter key. */
export function getPartValue({ parts }: SplitSlide, key: string): unknown {
  return JSON.parse(parts.get(key)?.value ?? '[]')[0] ?? undefined
}

function formatSlide({ parts }: SplitSlide): string {
  const keys = [...parts.keys()].filter(name => ![COMMENT, BODY, NOTE].includes(name))
  const yaml = [COMMENT, ...keys].flatMap(name => parts.get(name)?.text ?? [])
  const note = parts.has(NOTE) ? `\n\n<!--\n${parts.get(NOTE)!.text}\n-->` : ''
  return `---\n${yaml.join('\n')}\n---\n\n${parts.get(BODY)?.text ?? ''}${note}\n`
}

export function joinDeck(slides: SplitSlide[]): string {
  return slides.map(slide => slide.raw ?? formatSlide(slide)).join('\n')
}

/** Returns a slide with some parts of another. A part that the other lacks is removed. */
export function takeParts(slide: SplitSlide, source: SplitSlide, names: string[]): SplitSlide {
  if (names.length === 0) return slide

  const parts = new Map(slide.parts)
  for (const name of names) {
    const part = source.parts.get(name)
    if (part) parts.set(name, part)
    else parts.delete(name)
  }
  return { ...slide, parts, raw: undefined }
}

export function addHideKey(slide: SplitSlide): SplitSlide {
  const parts = new Map(slide.parts).set('hide', { text: 'hide: true', value: '[true]' })
  return { ...slide, parts, raw: undefined }
}

export function listDifferentParts(slide: SplitSlide, other: SplitSlide): string[] {
  const names = new Set([...slide.parts.keys(), ...other.parts.keys()])
  return [...names].filter(name => slide.parts.get(name)?.value !== other.parts.get(name)?.value)
}
