import type { Heading, RootContent } from 'mdast'
import type { SlideConfig } from '../../model/deck-config.ts'
import type { Section } from '../../model/section.ts'
import type { Slide } from '../../model/slide.ts'
import type { FitContext } from '../fit/context.ts'
import { isImageBlock } from '../../model/blocks.ts'
import { toPlainText } from '../../model/nodes.ts'
import { mergeCredits } from '../../model/slide-credits.ts'
import { getSlideBlocks, isIllustrated } from '../../model/slide.ts'
import { body, columns } from '../../text/measure/geometry.ts'
import { measureBlocks } from '../../text/measure/heights.ts'
import { tryFitStack } from '../fit/fit-stacked-blocks.ts'
import { getAvailableHeight } from '../fit/fit-title.ts'
import { isPanorama } from '../layouts/images.ts'
import { shortenToSentences } from '../selection/shorten-text.ts'
import { joinSlides, rejoinLists } from './merge-slides.ts'

export function markSharedSlides(sections: Section[]): Section[] {
  return sections.map((section, index) => {
    const isShared = section.together !== undefined || sections[index - 1]?.together !== undefined
    return isShared ? { ...section, sharesSlide: true } : section
  })
}

/** Applies `slide: together`, which puts two sections on one slide. Reports it if that isn't possible. */
export function mergeSections(slides: Slide[], sections: Section[], context: FitContext): Slide[] {
  const { report } = context
  return sections.reduce((all, section, i) => {
    if (section.together === undefined) return all
    const next = sections[i + 1]
    const [current, others] = [section, next].map(of => (of ? findSectionSlides(all, of.id) : [])) as [Slide[], Slide[]]
    const warnAndSkip = (reason: string) => {
      report.warn(section.together!, `slide: together ${reason}`, 'directive-not-applied')
      return all
    }
    if (!next) return warnAndSkip('needs another heading after this one. Remove the directive')
    if (next.id === section.id || current.length === 0 || others.length === 0)
      return warnAndSkip('has nothing to merge: it is before a break or next to an empty section. Remove the directive')
    if ([...current, ...others].some(isIllustrated))
      return warnAndSkip("can't merge a scene or a diagram from the deck config. Remove the directive")
    const merged = mergeOnRequest([...current, ...others], section.together, context)
    if (!merged) {
      // Slide breaks move, and no content is lost.
      const message = `slide: together can't fit "${toPlainText(next.title)}" on this slide. Shorten either slide, or remove the directive`
      report.notify(section.together, message, 'directive-not-applied')
      return all
    }
    return all.flatMap(slide =>
      slide === current[0]
        ? [{ ...merged, mergedIds: [...(current[0]!.mergedIds ?? []), next.id] }]
        : current.includes(slide) || others.includes(slide)
          ? []
          : [slide],
    )
  }, slides)
}

/** Returns a heading's slides, those of its items, or the slide it was already merged into. */
function findSectionSlides(slides: Slide[], id: string): Slide[] {
  return slides.filter(slide => slide.id === id || slide.id.startsWith(`${id}/`) || slide.mergedIds?.includes(id))
}

/** Merges slides for the directive on a line, with one sentence per paragraph if necessary. Undefined if they don't fit. */
export function mergeOnRequest(slides: Slide[], line: number, { language, report }: FitContext): Slide | undefined {
  const whole = stackSlides(slides)
  const merged = whole ?? stackSlides(slides.map(slide => shortenToSentences(slide, language)))
  if (merged && !whole)
    report.notify(line, 'slide: together has room for only one sentence of each paragraph', 'text-shortened')
  return merged
}

/** Puts the text next to the image if there is one, otherwise under the slides' titles. */
function stackSlides(slides: Slide[]): Slide | undefined {
  const [first, ...rest] = slides as [Slide, ...Slide[]]
  const blocks = slides.flatMap((slide): RootContent[] => {
    const isNamed = slide !== first && toPlainText(slide.title) !== toPlainText(first.title)
    const heading: Heading = { type: 'heading', depth: 2, children: slide.title, position: slide.title[0]?.position }
    return [...(isNamed ? [heading] : []), ...getSlideBlocks(slide)]
  })
  const images = blocks.filter(isImageBlock)
  const content = rejoinLists(blocks.filter(block => !isImageBlock(block)))
  const whole = rest.reduce(
    (merged, slide) => joinSlides(merged, slide, { config: mergeSlideConfigs(merged.config, slide.config) }),
    first,
  )
  const [image] = images
  if (!image) {
    const stack: Slide = { ...whole, layout: 'stack', body: content, slots: [] }
    return tryFitStack(stack) && stack
  }

  const beside: Slide = {
    ...whole,
    layout: 'picture-text',
    body: content,
    slots: [{ name: 'picture', nodes: [image] }],
  }
  const fits =
    images.length === 1 &&
    !isPanorama(image) &&
    measureBlocks(content, columns.text, body, 'small') <= getAvailableHeight(beside)
  return fits ? beside : undefined
}

/** A merged slide is as important as its more important part. One without a priority always stays. */
function mergeRanks(a: SlideConfig, b: SlideConfig): SlideConfig {
  const ranks: SlideConfig = {}
  if (a.priority !== undefined) ranks.priority = b.priority === undefined ? undefined : Math.min(a.priority, b.priority)
  if (b.needs) ranks.needs = [...(a.needs ?? []), ...b.needs]
  return ranks
}

/** Adds up the minutes and joins the questions and the credits. */
function mergeSlideConfigs(a: SlideConfig, b: SlideConfig): SlideConfig {
  const minutes =
    a.minutes === undefined && b.minutes === undefined ? {} : { minutes: (a.minutes ?? 0) + (b.minutes ?? 0) }
  const ask = Object.fromEntries(
    Object.entries({ ...b.ask, ...a.ask }).map(([language, content]) => [
      language,
      a.ask?.[language] && b.ask?.[language] ? `${content} ${b.ask[language]}` : content,
    ]),
  )
  return {
    ...a,
    ...minutes,
    ...mergeCredits([a, b]),
    ...(a.ask || b.ask ? { ask } : {}),
    ...(a.short || b.short ? { short: true } : {}),
    ...mergeRanks(a, b),
  }
}
