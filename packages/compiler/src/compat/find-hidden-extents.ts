/**
 * In release 79d6fb1c, `slide: this, hide` hid one slide, which often had more text than today's. To publish none of it,
 * the directive hides everything that such a slide could have held.
 */
import type { RootContent } from 'mdast'
import type { Article } from '../model/article.ts'
import type { PositionedDirective } from '../model/directive.ts'
import type { HiddenExtent } from '../model/hide-directives.ts'
import type { Section } from '../model/section.ts'
import type { Slide } from '../model/slide.ts'
import { buildStructure } from '../layout/sections/build-structure.ts'
import { normalizeBlocks } from '../layout/sections/normalize-blocks.ts'
import { hasKeySentences } from '../layout/selection/excerpts.ts'
import { skipEmptyBlocks } from '../layout/selection/skip-boilerplate.ts'
import { isImageBlock, isNotesOnly, isProse } from '../model/blocks.ts'
import { getEndLine, getStartLine, toPlainText } from '../model/nodes.ts'
import { isShort } from '../text/prose/is-short.ts'
import { listSentences } from '../text/prose/list-sentences.ts'
import { truncateInline } from '../text/prose/truncate-inline.ts'
import { isUndrawnDiagram } from '../transform/images/replace-diagrams.ts'

/** What a merged slide held at most: figures in lines of code, text in characters, and paragraphs without a figure. */
const MERGED = { rows: 18, characters: 480, paragraphs: 6 }
/** The paragraphs that a slide had without merging: alone, before a figure (with two lead-ins), and after it. */
const UNMERGED = { alone: 4, before: 5, after: 2 }
/** The longest sentence that was shown in full, and the longest opening, such as "On the other hand,", that was cut. */
const SENTENCE = { characters: 300, opening: 20 }
/** A figure was split into at most one slide per line, and a wide table into this many more. */
const MAX_COLUMN_PARTS = 10

type Lines = Slide['source']

/** A paragraph, or a figure with the paragraph before it, which was always on its slide. */
interface Unit {
  blocks: RootContent[]
  figure?: RootContent
  /** A lower bound for its visible text. A paragraph that may have been only in the notes has none. */
  characters: number
}

/** A lower bound for a figure's height, in lines of code. */
function countRows(block: RootContent): number {
  // A release may have drawn it as an image.
  if (isUndrawnDiagram(block)) return 1
  if (block.type === 'code') return block.value.split('\n').length + 1
  return block.type === 'table' || block.type === 'list' ? block.children.length : 1
}

/** A long paragraph showed at least one of its sentences. */
function measureShortestExcerpt(block: RootContent, language: string): number {
  if (!isProse(block) || isShort(block.children)) return 0
  const lengths = listSentences(block, language).map(({ nodes, text }) =>
    /[:：]$/.test(text) ? 0 : toPlainText(truncateInline(nodes, SENTENCE.characters)).length - SENTENCE.opening,
  )
  return Math.max(0, Math.min(...lengths))
}

function couldShareSlide(units: Unit[]): boolean {
  const figures = units.flatMap(({ figure }) => figure ?? [])
  const paragraphs = units.filter(({ figure, characters }) => !figure && characters > 0).length
  if (figures.length === 0 ? paragraphs <= UNMERGED.alone : figures.length === 1 && paragraphs === 0) return true
  // Columns, image rows, and a list item with its figure were grouped at any size.
  if (figures.some(({ data }) => data?.side ?? (data?.leads || data?.imageRow))) return true
  // The same code in a second language went to the notes.
  const languages = new Set(figures.flatMap(block => (block.type === 'code' && block.lang) || []))
  if (languages.size > 1 && languages.size === figures.length) return true
  return (
    figures.filter(isImageBlock).length <= 1 &&
    (figures.length > 0 || paragraphs <= MERGED.paragraphs) &&
    figures.reduce((sum, block) => sum + countRows(block), 0) <= MERGED.rows &&
    units.reduce((sum, { characters }) => sum + characters, 0) <= MERGED.characters
  )
}

function listUnits(section: Section, language: string): Unit[] {
  const blocks = skipEmptyBlocks(normalizeBlocks(section.blocks)).filter(block => block.position && !isNotesOnly(block))
  // Key sentences left any other paragraph in the notes.
  const hasKeys = blocks.filter(isProse).some(hasKeySentences)
  const lengths = blocks.map(block => (hasKeys ? 0 : measureShortestExcerpt(block, language)))
  const isFigure = (at: number) => at >= 0 && at < blocks.length && !isProse(blocks[at])
  const isLead = (at: number) => isProse(blocks[at]) && isFigure(at + 1) && blocks[at - 1]?.type !== 'math'
  return blocks.flatMap((block, at): Unit[] => {
    if (isLead(at)) return []
    if (!isFigure(at)) {
      const nearby = blocks.slice(Math.max(0, at - UNMERGED.after), at + UNMERGED.before + 1)
      return [{ blocks: [block], characters: nearby.every(isProse) ? (lengths[at] ?? 0) : 0 }]
    }
    const runStart = blocks.findLastIndex((_, i) => i < at && isFigure(i)) + 1
    // An image could show the text after it instead.
    const isImage = isImageBlock(block) || isUndrawnDiagram(block)
    const lead = isLead(at - 1) && !isImage ? Math.min(...lengths.slice(runStart, at)) : 0
    const own = block.type === 'list' || block.type === 'blockquote' ? toPlainText(block).length : 0
    return [{ blocks: blocks.slice(isLead(at - 1) ? at - 1 : at, at + 1), figure: block, characters: lead + own }]
  })
}

/** Returns the units around a line that could have shared its slide. Undefined if the line is above the first. */
function findUnitsAround(units: Unit[], line: number, article: Article): Unit[] | undefined {
  const target = units.findLastIndex(({ blocks }) => blocks.some(block => getStartLine(block, article) <= line))
  if (target < 0) return units.length === 0 ? [] : undefined
  let [from, to] = [target, target + 1]
  while (from > 0 && couldShareSlide(units.slice(from - 1, target + 1))) from--
  while (to < units.length && couldShareSlide(units.slice(target, to + 1))) to++
  return units.slice(from, to)
}

function hasTogether(sections: Section[], at: number, { slideDirectives }: Article): boolean {
  const [section, end = Infinity] = [sections[at], sections[at + 1]?.firstLine]
  if (!section) return false
  const isInside = ({ line }: PositionedDirective) => line >= section.firstLine && line < end
  return section.together !== undefined || slideDirectives.some(one => one.together && isInside(one))
}

/** Returns the sections that `together` may join with the one at an index, including that one. */
function findJoinedSections(sections: Section[], at: number, article: Article): Section[] {
  // `together` joins all slides of two headings, including those after a break.
  const hasOwn = (i: number) =>
    sections.some(({ id }, other) => id === sections[i]?.id && hasTogether(sections, other, article))
  const joinsNext = (i: number) =>
    hasOwn(i) ||
    (sections[i + 1]?.isContinued === true && hasOwn(sections.findIndex(({ id }) => id === sections[i]?.id) - 1))
  let [from, to] = [at, at]
  while (joinsNext(from - 1)) from--
  while (to + 1 < sections.length && joinsNext(to)) to++
  return sections.slice(from, to + 1)
}

/** Release 8beba6ae drew these types at other widths. */
const RE_RESIZED_TYPE = /^\s*(?:classDiagram|erDiagram|requirementDiagram|block(?:-beta)?\s)/m
/** Release 9d3ebe8a dropped characters from labels with one of these. */
const RE_SHORTENED_LABEL = /&(?:[A-Za-z]{2}|#)|<[A-Za-z/!?](?![^<>"\n]*>)|MMi/
/** It also dropped what only looks like a tag, as in `List<String>`. */
const RE_FALSE_TAG = /<(?!(?:[biu]|br|choice|fork|join)\s*\/?>)([a-z]\w*)\b(?![^<>&|]*>[^<]*<\/\1>)/i

/** Whether a release may have drawn a diagram at another size, or split it elsewhere. */
function isResizedDiagram(block: RootContent): boolean {
  // No release up to 9d3ebe8a had a size limit.
  if (isUndrawnDiagram(block)) return true
  if (block.type !== 'code' || !block.data?.drawn) return false

  return (
    block.data.isSplit === true ||
    [RE_RESIZED_TYPE, RE_SHORTENED_LABEL, RE_FALSE_TAG].some(pattern => pattern.test(block.value))
  )
}

/** Whether the layout rules reproduce a section's slides in 8beba6ae, which ignored some front matter keys. */
function canReproduceSlides(section: Section | undefined, { meta }: Article): boolean {
  return !meta.hasNormalizedKeys && !meta.bibliography?.items.length && !section?.blocks.some(isResizedDiagram)
}

function findExtents(article: Article, language: string): HiddenExtent[] {
  const { sections } = buildStructure(article)
  const findUnits = (at: number, line: number): Unit[] => {
    const section = sections[at]
    if (!section) return []
    const joined = findJoinedSections(sections, at, article)
    if (joined.length > 1 || hasTogether(sections, at, article)) return joined.flatMap(one => listUnits(one, language))
    // Above its section's first visible block, the directive applied to the slide before.
    return findUnitsAround(listUnits(section, language), line, article) ?? findUnits(at - 1, line)
  }
  return article.slideDirectives
    .filter(({ hide }) => hide)
    .flatMap(directive => {
      const at = sections.findLastIndex(({ firstLine }) => firstLine <= directive.line)
      if (directive.isExact && canReproduceSlides(sections[at], article)) return []
      const units = findUnits(at, directive.line)
      if (units.length === 0) return []
      const blocks = units.flatMap(unit => unit.blocks)
      const first = Math.min(...blocks.map(block => getStartLine(block, article)))
      const last = Math.max(...blocks.map(block => getEndLine(block, article)))
      // `this 99` matched no slide then either.
      if ((directive.nthSlide ?? 1) > last - first + MAX_COLUMN_PARTS) return []
      return [{ directive, first, last, isUncertain: units.length > 1 }]
    })
}

/**
 * In release 79d6fb1c, a quiz with a tick but no written answer was a paragraph and a list, which could share a slide with
 * the text around them. Removes the headings that `expandQuizzes` adds for such a quiz.
 */
function restoreChecklists(article: Article): Article {
  const isChecklist = (block: RootContent | undefined) => block?.type === 'list' && block.data?.isChecklist

  const children = article.tree.children.flatMap((block, index, blocks): RootContent[] => {
    if (block.type !== 'heading') return [block]

    const next = blocks[index + 1]
    if (isChecklist(next)) return [{ type: 'paragraph', children: block.children, position: block.position }]

    const isRepeated = block.position?.start.offset === next?.position?.start.offset
    return isRepeated && isChecklist(blocks[index - 1]) ? [] : [block]
  })

  return { ...article, tree: { ...article.tree, children } }
}

/** Returns the lines that each `slide: this, hide` covers. */
export function findHiddenExtents(article: Article, language: string): HiddenExtent[] {
  const extents = findExtents(article, language)
  const isCovered = ({ first, last }: Lines) => extents.some(extent => extent.first <= first && last <= extent.last)
  const aroundChecklists = findExtents(restoreChecklists(article), language).filter(
    extent => !extent.directive.isExact && !isCovered(extent),
  )

  return [...extents, ...aroundChecklists]
}
