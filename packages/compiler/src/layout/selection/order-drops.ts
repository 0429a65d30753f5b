/** The order in which `--minutes` drops slides. */
import type { RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import { isImageBlock, isLinkList, isProse } from '../../model/blocks.ts'
import { toPlainText } from '../../model/nodes.ts'
import { continuesParagraph, getSlideBlocks, isIllustrated, listPassageIds, sortByOrder } from '../../model/slide.ts'
import { findNodes, hasNode } from '../../model/tree.ts'
import { limitsPrevious, pointsAhead } from '../../text/prose/sentence-links.ts'
import { restoreListItem } from '../layouts/content.ts'
import { getRole } from '../layouts/registry.ts'
import { isInAppendix } from '../slides/timing.ts'
import { hasKeySentences } from './excerpts.ts'
import { isOptionalSection } from './optional-sections.ts'
import { rateSlides } from './rate-slides.ts'
import { standsOut } from './select-text.ts'

/** Nothing is dropped while anything of an earlier kind is left. */
const KINDS = ['reference', 'divider', 'prose', 'quotation', 'emphasis', 'figure', 'image', 'pinned'] as const

/** This many slides of a list, table or code block stay together. */
const MAX_WHOLE_PARTS = 4

type DropKind = (typeof KINDS)[number]

/** Slides that are dropped together. */
export interface Drop {
  kind: DropKind
  indexes: number[]
  rating: number
}

/** A callout starts with its label, and a theorem has a formula. */
function isPlainQuotation(block: RootContent): boolean {
  if (block.type !== 'blockquote' || /^[\p{L}\d ]{1,20}\s?:\s/u.test(toPlainText(block))) return false
  return !hasNode(block, ({ type }) => ['strong', 'inlineMath', 'math', 'code'].includes(type))
}

function getKind(slides: Slide[], index: number): DropKind {
  const slide = slides[index]!
  const role = getRole(slide)
  if (role === 'cover' || role === 'ending' || isPinned(slide) || isInAppendix(slides, index)) return 'pinned'
  if ([...slide.section, toPlainText(slide.title)].some(isOptionalSection)) return 'reference'
  if (role === 'divider' && slide.body.length === 0) return 'divider'

  const figures = getSlideBlocks(slide).filter(block => !isProse(block))
  if (figures.length === 0) return standsOut(slide.body) ? 'emphasis' : 'prose'
  if (figures.every(isPlainQuotation)) return standsOut(slide.body) ? 'emphasis' : 'quotation'
  if (figures.every(block => block.type === 'list' && isLinkList(block))) return 'reference'
  return figures.some(isImageBlock) ? 'image' : 'figure'
}

/** A section's figures build on each other, so the earlier ones get the higher of their ratings. */
function preferEarlierFigures(drops: Drop[], slides: Slide[]): Drop[] {
  const getKey = ({ kind, indexes }: Drop) => `${kind} ${slides[indexes[0]!]!.id}`
  const ratings = new Map<string, number[]>()

  for (const drop of drops.toSorted((a, b) => a.rating - b.rating)) {
    const key = getKey(drop)
    if (!ratings.has(key)) ratings.set(key, [])
    ratings.get(key)!.push(drop.rating)
  }

  const isText = ({ kind }: Drop) => kind === 'prose' || kind === 'emphasis'
  return drops.map(drop => (isText(drop) ? drop : { ...drop, rating: ratings.get(getKey(drop))!.pop()! }))
}

/** Whether a slide starts a paragraph with bold text of its own, which the slide before it can do without. */
function startsClaim(previous: Slide, slide: Slide): boolean {
  const isNeeded = continuesParagraph(previous, slide) || pointsAhead(toPlainText(previous.body))
  return standsOut(slide.body) && !isNeeded && !limitsPrevious(toPlainText(slide.body))
}

/** Lets a passage of several bold claims lose them one by one. They share its rating, so the last goes first. */
function splitClaims(drop: Drop, slides: Slide[]): Drop[] {
  const { kind, indexes } = drop
  if (kind !== 'emphasis') return [drop]

  const firstClaim = indexes.findIndex(index => standsOut(slides[index]!.body))
  const starts = indexes.flatMap((index, at) =>
    at === 0 || (at > firstClaim && startsClaim(slides[index - 1]!, slides[index]!)) ? [at] : [],
  )
  return starts.map((start, at) => ({ ...drop, indexes: indexes.slice(start, starts[at + 1]) }))
}

function compareDrops(a: Drop, b: Drop): number {
  return KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind) || a.rating - b.rating || b.indexes[0]! - a.indexes[0]!
}

/** All dividers are one drop. It has no index for those with text, or that `addDividers` is yet to add. */
export function orderDrops(slides: Slide[]): Drop[] {
  const ratings = rateSlides(slides)
  const passages = groupByPassage(slides).map((indexes): Drop => ({
    indexes,
    kind: KINDS[Math.max(...indexes.map(index => KINDS.indexOf(getKind(slides, index))))]!,
    rating: Math.max(...indexes.map(index => ratings[index]!)),
  }))

  const dividers = passages.filter(({ kind }) => kind === 'divider').flatMap(({ indexes }) => indexes)
  const others = passages.filter(({ kind }) => kind !== 'divider' && kind !== 'pinned')
  const drops: Drop[] = [{ kind: 'divider', indexes: dividers, rating: 0 }, ...preferEarlierFigures(others, slides)]
  return drops.flatMap(drop => splitClaims(drop, slides)).toSorted(compareDrops)
}

/** Groups the indexes of the slides that share a passage or a figure. A very long figure can lose its later parts. */
function groupByPassage(slides: Slide[]): number[][] {
  const groups: number[][] = []
  const byPassage = new Map<string, number[]>()

  for (const [at, slide] of slides.entries()) {
    const nth = slide.split?.nth ?? 1
    const isLaterPart = nth > 1
    const isRest = isLaterPart && !slide.body.some(isProse)
    if (isRest && nth <= MAX_WHOLE_PARTS) {
      groups.findLast(group => group.includes(at - 1))?.push(at)
      continue
    }

    const keys = isRest || slide.listKey ? [] : listPassageIds(slide).map(id => `${slide.id} ${id}`)

    // The IDs of passages start again after a break.
    const { order, passage } = sortByOrder(getSlideBlocks(slide))[0]?.data ?? {}
    const isStart = !isLaterPart && order === passage
    const group = (isStart ? undefined : keys.map(key => byPassage.get(key)).find(Boolean)) ?? []

    if (group.length === 0) groups.push(group)
    group.push(at)
    for (const key of keys) byPassage.set(key, group)
  }

  return groups
}

/** Whether the author configured the slide or it has a custom illustration. */
export function isPinned(slide: Slide): boolean {
  const { config, directives = [] } = slide
  const paragraphs = findNodes(getSlideBlocks(slide).map(restoreListItem), 'paragraph')

  const isConfigured = Boolean(config.short || config.ask || config.minutes) || directives.length > 0
  return isConfigured || paragraphs.some(hasKeySentences) || isIllustrated(slide)
}
