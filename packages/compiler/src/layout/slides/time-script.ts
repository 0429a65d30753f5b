import type { Nodes, Text } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import { createText, toPlainText } from '../../model/nodes.ts'
import { isScript } from '../../model/scripts.ts'
import { getSlideBlocks, isIllustrated } from '../../model/slide.ts'
import { sum } from '../../model/sum.ts'
import { findNodes, rewriteTree } from '../../model/tree.ts'
import { removeClickMarkers } from '../../text/click-markers.ts'
import { RE_ASIDE } from '../../text/lead-in-markers.ts'
import { countWords } from '../../text/prose/terms.ts'
import { listLeaves } from '../../text/prose/words.ts'
import { getRole } from '../layouts/registry.ts'

/** Two Chinese or Japanese characters count as one word. */
export const WORDS_PER_MINUTE = 130
const QUESTION_MINUTES = 0.5
/** Nobody speaks while a picture moves, or while the audience takes it in. */
const PICTURE_STEP_SECONDS = 4

function restoreAsterisks(node: Nodes): Text[] | undefined {
  return node.type === 'emphasis' ? [createText(`*${toPlainText(node)}*`)] : undefined
}

/** Counts the words of a slide's script, without its asides. */
export function countScriptWords({ notes }: Slide): number {
  const leaves = rewriteTree(notes.filter(isScript), { enter: restoreAsterisks }).flatMap(listLeaves)
  const spoken = leaves.map(leaf => toPlainText(leaf).replace(RE_ASIDE, ' ').replaceAll('*', ''))
  return countWords(removeClickMarkers(spoken.join(' ')))
}

/** Returns the minutes that a slide's script takes without its asides, or undefined if it has none. */
export function timeScript(slide: Slide, extraMinutes = 0): number | undefined {
  if (!slide.notes.some(isScript)) return undefined

  // Even a slide with nothing but asides has a time.
  const minutes = Math.max(1, countScriptWords(slide)) / WORDS_PER_MINUTE + extraMinutes
  return Math.round(minutes * 100) / 100
}

function asksQuestion(slide: Slide): boolean {
  const { config, notes, props, directives = [] } = slide
  const hasQuestion = config.ask !== undefined || directives.some(({ question }) => question !== undefined)
  const hasAnswer = props.revealsAnswer === true || notes.some(({ data }) => data?.answer)
  return hasQuestion || hasAnswer || getRole(slide) === 'question'
}

/** Counts the opening and the clicks of an illustration, or of drawings that have clicks. */
function countPictureSteps(slide: Slide): number {
  if (isIllustrated(slide)) return (slide.illustrationClicks ?? 0) + 1

  const clicks = sum(findNodes(getSlideBlocks(slide), 'image').map(({ data }) => data?.svgDrawing?.clicks ?? 0))
  return clicks > 0 ? clicks + 1 : 0
}

/** Returns the time that the author has set, or else that of the script, the picture and any question to the audience. */
export function getPlannedMinutes(slide: Slide): number | undefined {
  if (slide.config.minutes !== undefined) return slide.config.minutes

  const pictureMinutes = (countPictureSteps(slide) * PICTURE_STEP_SECONDS) / 60
  return timeScript(slide, pictureMinutes + (asksQuestion(slide) ? QUESTION_MINUTES : 0))
}
