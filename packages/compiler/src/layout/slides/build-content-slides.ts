import type { RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { SectionInput } from './create-slide.ts'
import { isCaptionList } from '../../model/blocks.ts'
import { fitsOnOneSlide } from '../fit/fit-slide.ts'
import { isReading, pinFigures } from '../selection/excerpts.ts'
import { countIllustratedBlocks, groupBlocks } from '../selection/group-blocks.ts'
import { isBrief } from '../selection/select-text.ts'
import { skipDuplicateCode } from '../selection/skip-language-variants.ts'
import { assignContinuationTitles } from '../titles/continuation-titles.ts'
import { buildCalloutSlide } from './build-callout-slide.ts'
import { buildGroupSlides } from './build-group-slides.ts'
import { createSlideFrom, getLineSpan, isIntroduction } from './create-slide.ts'
import { continuePassages, joinResults } from './fit-passages.ts'
import { createIllustratedSlide } from './illustrated-slide.ts'
import { keepSectionWhole } from './keep-section-whole.ts'
import { mergeSlides } from './merge-slides.ts'
import { buildSlidesWithPauses } from './pauses.ts'
import { createCodePairSlide, createRequestedSlide } from './requested-layout.ts'
import { splitAtColumns } from './split-at-columns.ts'

const PASSAGE_PASSES: ((slides: Slide[], language: string) => Slide[])[] = [joinResults, continuePassages, mergeSlides]

/** Builds the slides of a section that has something to show. */
export function buildContentSlides(blocks: RootContent[], input: SectionInput): Slide[] {
  const { section, config, illustration, context } = input

  const single = createRequestedSlide(blocks, input) ?? createCodePairSlide(blocks, input)
  if (single) return [single]

  const drafts = illustration || config.layout ? buildMergedSlides(blocks, input) : buildSlidesInSteps(blocks, input)
  const slides = isReading(context) ? drafts.map(pinFigures) : drafts

  // The introduction would otherwise repeat the cover's title.
  const needsTitle = (section.isContinued || isIntroduction(input)) && !section.isNamed
  return assignContinuationTitles(slides, context, needsTitle)
}

/** Breaks at pauses and hidden text. With `density: slides`, tries to keep the section on one slide. */
function buildSlidesInSteps(blocks: RootContent[], input: SectionInput): Slide[] {
  const { context } = input
  const { article, language } = context

  const slides = buildSlidesWithPauses(blocks, context, step => buildMergedSlides(step, input))
  if (article.meta.density !== 'slides') return slides

  const isSplit = slides.length > 1 || slides.some(slide => !fitsOnOneSlide(slide, language))
  if (!isSplit) return slides

  const empty = createSlideFrom(blocks, input, {})
  const whole = keepSectionWhole(empty, blocks, context)
  return whole ? [whole] : slides
}

/** Shows all prose at reading density, or if it is brief and makes one slide. Otherwise, selects passages. */
function buildMergedSlides(blocks: RootContent[], input: SectionInput): Slide[] {
  if (isReading(input.context)) return buildPassageSlides(blocks, input, true)

  const unabridged = isBrief(blocks) ? buildPassageSlides(blocks, input, true) : []
  return unabridged.length === 1 ? unabridged : buildPassageSlides(blocks, input, false)
}

function buildPassageSlides(blocks: RootContent[], input: SectionInput, showsAll: boolean): Slide[] {
  const slides = buildUnmergedSlides(blocks, input, showsAll)
  return PASSAGE_PASSES.reduce((current, pass) => pass(current, input.context.language), slides)
}

function buildUnmergedSlides(blocks: RootContent[], input: SectionInput, showsAll: boolean): Slide[] {
  const { section, config, illustration, context } = input

  function buildGroups(run: RootContent[]): Slide[] {
    const groups = groupBlocks(skipDuplicateCode(run), input, showsAll)
    const callouts = groups.map((_, at) => buildCalloutSlide(groups.slice(at, at + 3), input))
    return groups.flatMap((group, at) => callouts[at] ?? (callouts[at - 1] ? [] : buildGroupSlides(group, input)))
  }

  if (illustration) {
    const count = countIllustratedBlocks(blocks, config)
    const illustrated = blocks.filter((block, at) => at < count || isCaptionList(block))
    const rest = blocks.slice(count).filter(block => !isCaptionList(block))
    const span = getLineSpan(illustrated, section, context)

    return [createIllustratedSlide(section, config, illustrated, illustration, context, span), ...buildGroups(rest)]
  }

  if (config.layout) return buildGroups(blocks)
  return splitAtColumns(blocks, input).flatMap(run => run.beside ?? buildGroups(run.blocks))
}
