import type { Nodes, RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { isImageBlock } from '../../model/blocks.ts'
import { toPlainText } from '../../model/nodes.ts'
import { getSlideBlocks, isIllustrated } from '../../model/slide.ts'
import { sum } from '../../model/sum.ts'
import { findNodes } from '../../model/tree.ts'
import { countWords } from '../../text/prose/terms.ts'
import { getRequestedLayout, getRole, LAYOUTS } from '../layouts/registry.ts'
import { resolveSlideConfig } from './single-slide-directives.ts'

/** `slide` covers the title and the pause. A scene or a question gives the audience something to work out. */
const SECONDS = { slide: 10, word: 0.5, figure: 30, click: 10, activity: 60 }

function isFigure(block: RootContent): boolean {
  return ['code', 'table', 'math'].includes(block.type) || isImageBlock(block) || block.data?.missing === true
}

/** Presenter mode also has the article's other text, which nobody is expected to read out. */
function countSpokenWords(slide: Slide, language: string): number {
  const { notes, config } = slide
  const shown = getSlideBlocks(slide).filter(block => !isImageBlock(block) && !block.data?.missing)
  const captions = findNodes(getSlideBlocks(slide), 'image').flatMap(({ data }) => data?.captionList ?? [])
  const ownNotes = notes.filter(({ data }) => data?.isSpeakerNote)

  const texts = [...shown, ...captions, ...ownNotes].map(block => toPlainText(block))
  return countWords([...texts, config.notes?.[language] ?? ''].join(' '))
}

function countBlockClicks(node: Nodes): number {
  const drawings = findNodes(node, 'image').map(({ data }) => data?.svgDrawing?.clicks ?? 0)
  const highlights = node.type === 'code' ? (node.data?.marks?.highlights.length ?? 0) : 0

  return sum(drawings) + Math.max(0, highlights - 1) + (node.data?.startsClick ? 1 : 0)
}

function countClicks(slide: Slide, isIncremental: boolean): number {
  const list = isIncremental ? slide.body.find(block => block.type === 'list') : undefined
  const steps = Math.max(0, slide.cues.length - 1)
  const clicks = getSlideBlocks(slide).map(countBlockClicks)
  const blockClicks = getRequestedLayout(slide.config)?.sharesClicks ? Math.max(0, ...clicks) : sum(clicks)

  return steps + (list?.children.length ?? 0) + blockClicks
}

function estimateSlide(slide: Slide, { article, language }: TransformContext): number {
  const config = resolveSlideConfig(slide)
  const hasQuestion = config.ask !== undefined || slide.directives?.some(({ question }) => question !== undefined)
  const isActivity = isIllustrated(slide) || hasQuestion || getRole(slide) === 'question'

  const seconds =
    countSpokenWords(slide, language) * SECONDS.word +
    getSlideBlocks(slide).filter(isFigure).length * SECONDS.figure +
    countClicks(slide, config.incremental ?? article.meta.incremental ?? false) * SECONDS.click +
    (isActivity ? SECONDS.activity : 0)
  return (LAYOUTS[slide.layout].minutes ?? SECONDS.slide / 60) + seconds / 60
}

/** Estimates each slide's time from its content. A deck config that has times leaves out those of one minute. */
export function estimateMinutes(slides: Slide[], context: TransformContext): Slide[] {
  const { deckConfig, hasFixedTimes } = context.options
  const isTimed = Object.values(deckConfig?.slides ?? {}).some(({ minutes }) => minutes !== undefined)
  if (hasFixedTimes || isTimed) return slides

  return slides.map(slide => ({ ...slide, estimatedMinutes: estimateSlide(slide, context) }))
}
