/** Which characters of a leaf stay public. Lines aren't enough: two slides can share a paragraph or an HTML table. */
import type { Image, RootContent } from 'mdast'
import type { HidingTarget, PublicExcerpt } from '../../model/hidden-parts.ts'
import type { Leaf, Lines } from '../leaves.ts'
import type { ReleasedLayout } from './lay-out-article.ts'
import type { Slide } from './release.js'
import { getExcerptText, listSourceLeaves } from '../leaves.ts'
import { isHiddenSlide } from './lay-out-article.ts'
import * as release from './release.js'

export type Ranges = PublicExcerpt['ranges']

type ImageNamer = (image: Image) => string

/** The text of a leaf on a slide. */
interface Piece extends Lines {
  text: string
  isHidden: boolean
}

/** A line of code, or a character of other text. */
interface Token {
  value: string
  start: number
  end: number
}

const FIRST_IMAGE_CHARACTER = 0xe100

export function overlaps(a: Lines, b: Lines): boolean {
  return a.first <= b.last && b.first <= a.last
}

function contains(outer: Lines, inner: Lines): boolean {
  return outer.first <= inner.first && inner.last <= outer.last
}

/** Gives each image a character of its own, so that comparing text tells them apart. */
function createImageNamer(): ImageNamer {
  const indexes = new Map<string, number>()

  return ({ url }) => {
    if (!indexes.has(url)) indexes.set(url, indexes.size)
    return String.fromCharCode(FIRST_IMAGE_CHARACTER + indexes.get(url)!)
  }
}

/** Ignores spaces and case, which a slide may change. */
function listTokens(text: string, isCode: boolean): Token[] {
  return Array.from(text.matchAll(isCode ? /\S.*/g : /\S/g), ({ 0: token, index }) => ({
    value: isCode ? token.trimEnd() : token.toLowerCase().charAt(0),
    start: index,
    end: index + token.length,
  }))
}

function joinTokens(tokens: Token[]): string {
  return tokens.map(({ value }) => value).join('')
}

/** Returns the indexes of the tokens that each piece shows. Pieces are in source order, but a header is repeated. */
function locatePieces(tokens: Token[], pieces: Piece[], isCode: boolean): number[][] {
  const values = tokens.map(({ value }) => value)
  const text = values.join('')
  let cursor = 0

  function locate(value: string): number[] {
    const next = isCode ? values.indexOf(value, cursor) : text.indexOf(value, cursor)
    const start = next < 0 && !isCode ? text.indexOf(value) : next
    if (start < 0) return []

    cursor = start + (isCode ? 1 : value.length)
    return Array.from({ length: cursor - start }, (_, index) => start + index)
  }

  return pieces.map(piece => {
    const own = listTokens(piece.text, isCode)
    return isCode ? own.flatMap(({ value }) => locate(value)) : locate(joinTokens(own))
  })
}

/** Counts the tokens of the label that opens a paragraph, if a visible slide had it as its title. */
function countTitleTokens(leaf: Leaf, tokens: Token[], visibleSlides: Slide[]): number {
  const text = joinTokens(tokens)
  const title = visibleSlides
    .filter(({ source }) => overlaps(source, leaf))
    .map(slide => joinTokens(listTokens(release.toPlainText(slide.title), false)))
    .find(label => text.startsWith(label))

  return title === undefined ? 0 : title.length + /^\p{P}*/u.exec(text.slice(title.length))![0].length
}

/** The reading view dropped a leaf that was within a hidden slide's lines, and single lines of code. */
function markUnhiddenTokens(leaf: Leaf, text: string, tokens: Token[], hiddenLines: Lines[]): boolean[] {
  const isHidden = (lines: Lines) => hiddenLines.some(hidden => contains(hidden, lines))
  if (leaf.node.type !== 'code' || isHidden(leaf)) return tokens.map(() => !isHidden(leaf))

  const lines = text.split('\n').flatMap((line, index) => (line.trim() === '' ? [] : leaf.first + 1 + index))
  return tokens.map((_, index) => !isHidden({ first: lines[index] ?? leaf.last, last: lines[index] ?? leaf.last }))
}

function toRanges(text: string, tokens: Token[], isPublic: boolean[], isCode: boolean): Ranges {
  const ranges: Ranges = []
  for (const [index, { start, end }] of tokens.entries()) {
    if (!isPublic[index]) continue

    if (isPublic[index - 1]) ranges.at(-1)!.end = end
    else ranges.push({ start: isCode ? text.lastIndexOf('\n', start) + 1 : start, end })
  }
  return ranges
}

function listWords(text: string): string[] {
  return text.toLowerCase().match(/[\p{L}\p{N}]+|\p{Co}/gu) ?? []
}

/** Returns a test for whether visible slides showed all words of a leaf, which a layout may have taken apart. */
function createShownTest({ article, visibleSlides }: ReleasedLayout, nameImage: ImageNamer) {
  const listSlideWords = (slide: Slide) => {
    const title: RootContent = { type: 'paragraph', children: slide.title }
    const texts = listSourceLeaves([title, ...release.getSlideBlocks(slide)], article).map(({ node }) =>
      getExcerptText(node, nameImage),
    )
    return new Set(listWords([...texts, JSON.stringify(slide.props.captions)].join(' ')))
  }
  const words = new Map(visibleSlides.map(slide => [slide, listSlideWords(slide)]))

  return (leaf: Leaf, text: string): boolean => {
    const own = visibleSlides.filter(({ source }) => overlaps(source, leaf))
    return own.length > 0 && listWords(text).every(word => own.some(slide => words.get(slide)!.has(word)))
  }
}

/**
 * Returns the leaves that lose text, with the ranges that stay. Text stays if neither a hidden slide nor its lines had
 * it. In the deck, it also stays if a visible slide showed it.
 */
export function findPublicRanges(leaves: Leaf[], layout: ReleasedLayout, target: HidingTarget): Map<Leaf, Ranges> {
  const { article, slides, hiddenLines } = layout
  const visibleSlides = target === 'deck' ? layout.visibleSlides : []
  const nameImage = createImageNamer()
  const isShown = createShownTest({ ...layout, visibleSlides }, nameImage)
  const isNearHiddenLines = (lines: Lines) => hiddenLines.some(hidden => overlaps(hidden, lines))
  const candidates = new Map(leaves.filter(isNearHiddenLines).map(leaf => [leaf, getExcerptText(leaf.node, nameImage)]))

  const decided = slides.filter(slide => isHiddenSlide(slide) || visibleSlides.includes(slide))
  const pieces = decided.flatMap(slide => {
    return listSourceLeaves(release.getSlideBlocks(slide), article, slide.source)
      .filter(isNearHiddenLines)
      .map(({ node, first, last }) => ({
        first,
        last,
        text: getExcerptText(node, nameImage),
        isHidden: isHiddenSlide(slide),
      }))
  })
  // A piece that is a whole leaf isn't also a part of a longer one on the same lines.
  const wholeTexts = new Set(Array.from(candidates, ([leaf, text]) => `${leaf.first} ${text}`))

  function findRanges(leaf: Leaf, text: string): Ranges | undefined {
    const isCode = leaf.node.type === 'code'
    const tokens = listTokens(text, isCode)
    if (tokens.length === 0) return hiddenLines.some(hidden => contains(hidden, leaf)) ? [] : undefined

    const own = pieces.filter(
      piece => overlaps(piece, leaf) && (piece.text === text || !wholeTexts.has(`${piece.first} ${piece.text}`)),
    )
    if (!own.some(({ isHidden }) => isHidden) && isShown(leaf, text)) return undefined

    const located = locatePieces(tokens, own, isCode)
    const isPublic = markUnhiddenTokens(leaf, text, tokens, hiddenLines)
    for (const isHidden of [true, false]) {
      for (const index of located.filter((_, piece) => own[piece]!.isHidden === isHidden).flat())
        isPublic[index] = !isHidden
    }

    if (!isCode && isPublic.includes(true)) isPublic.fill(true, 0, countTitleTokens(leaf, tokens, visibleSlides))

    if (isPublic.every(Boolean)) return undefined
    return isCode || leaf.node.type === 'paragraph' ? toRanges(text, tokens, isPublic, isCode) : []
  }

  return new Map(
    [...candidates].flatMap(([leaf, text]) => {
      const ranges = findRanges(leaf, text)
      return ranges ? [[leaf, ranges] as const] : []
    }),
  )
}
