import type { Image } from 'mdast'
import type { Slide } from '../model/slide.ts'
import { getPlacedBlocks, getRole } from '../layout/layouts/registry.ts'
import { timeScript, WORDS_PER_MINUTE } from '../layout/slides/time-script.ts'
import { getTotalMinutes } from '../layout/slides/timing.ts'
import { isScript } from '../model/scripts.ts'
import { findNodes } from '../model/tree.ts'
import { getFigureUrl, splitWords } from '../text/prose/words.ts'
import { isClosingSlide } from './build-outline-slides.ts'
import { isDiagram } from './slide-lines.ts'

/** Mermaid's own words, which unrelated diagrams share. */
const RE_SYNTAX =
  /^\s*(?:%%|class|style|linkStyle|rect|direction).*|:::\w+|<br\s*\/?>|\b(?:participant|actor|as|space|subgraph|block|end|note|over)\b/gim

/** Unrelated drawings may share a frame or two. */
const MIN_SHARED_PARTS = 3

/** A drawing is repeated as an edited copy, so its labels identify it. */
function listImageParts(image: Image): string[] {
  const words = image.data?.svgDrawing?.labels.flatMap(({ text }) => splitWords(text)) ?? []
  return words.length > 0 ? words : [getFigureUrl(image)]
}

/** Returns the parts of a slide's images, or the words of its diagram, each with the diagram's type. */
function listPictureParts(slide: Slide): Set<string> {
  const blocks = getPlacedBlocks(slide)
  const diagram = [...blocks, ...slide.notes.filter(note => note.type === 'code' && note.data?.drawn)].find(isDiagram)
  if (diagram?.type !== 'code')
    return new Set(blocks.flatMap(block => findNodes(block, 'image')).flatMap(listImageParts))
  const [type = '', ...rows] = diagram.value.replace(RE_SYNTAX, '').trim().split('\n')
  // A grid is repeated with other labels, so its columns and cells identify it.
  const columns = /\bcolumns \d+/.exec(diagram.value)?.[0] ?? ''
  const text = rows.join('\n').replace(columns ? /"[^"]*"|columns \d+/g : /^$/, '')
  return new Set(text.match(/[\p{L}\p{N}]+/gu)?.map(word => `${type} ${columns} ${word}`))
}

function listDrawingParts(slide: Slide): Set<string> {
  const images = getPlacedBlocks(slide).flatMap(block => findNodes(block, 'image'))
  return new Set(images.flatMap(({ data }) => data?.svgDrawing?.partKeys ?? []))
}

/** A drawing that grows or gets other labels still has most parts of the smaller version. */
function continuesDrawing(slide: Slide, previous: Slide): boolean {
  const parts = listDrawingParts(slide)
  const before = listDrawingParts(previous)
  const shared = [...parts].filter(part => before.has(part)).length
  return shared >= MIN_SHARED_PARTS && shared > Math.min(parts.size, before.size) / 2
}

function repeatsPicture(slide: Slide, previous: Slide): boolean {
  if (continuesDrawing(slide, previous)) return true

  const parts = listPictureParts(slide)
  const before = listPictureParts(previous)
  return [...parts].filter(part => before.has(part)).length > Math.max(parts.size, before.size) / 2
}

/** Without a pace, a slide takes a minute, or half if it repeats the previous picture. The cover and dividers don't count. */
function estimateMinutes(slide: Slide, previous?: Slide, pace?: number): number {
  if (isClosingSlide(slide) || ['cover', 'divider'].includes(getRole(slide))) return 0
  return pace ?? (previous && repeatsPicture(slide, previous) ? 0.5 : 1)
}

/** A question takes no time here, so that adding one never puts an outline over its limit. */
function addEstimates(slides: Slide[], pace?: number): Slide[] {
  return slides.map((slide, index) => {
    const minutes = slide.config.minutes ?? timeScript(slide) ?? estimateMinutes(slide, slides[index - 1], pace)
    return { ...slide, config: { ...slide.config, minutes } }
  })
}

/** With a time, a script or a pace, the notes show running times, which must add up to `countMinutes`. */
export function completeTimings(slides: Slide[], pace?: number): Slide[] {
  const isTimed = ({ config, notes }: Slide) => config.minutes !== undefined || notes.some(isScript)
  return pace || slides.some(isTimed) ? addEstimates(slides, pace) : slides
}

/** Adds up the author's times, and estimates for the other slides. */
export function countMinutes(slides: Slide[]): number {
  return getTotalMinutes(addEstimates(slides))
}

/** Says how the slides are timed, for a talk that is too long. */
export function describeTiming(slides: Slide[], pace?: number): string {
  const slideTime = pace ?? 'a minute, or half if it repeats a picture'
  const override = 'unless it has <!-- slide: minutes N -->'

  return slides.some(({ notes }) => notes.some(isScript))
    ? `Shorten the scripts, or remove slides. A slide takes a minute for every ${WORDS_PER_MINUTE} words of its script, ${override}. Without a script, a ## slide takes ${slideTime}`
    : `A ## slide takes ${slideTime}, ${override}`
}
