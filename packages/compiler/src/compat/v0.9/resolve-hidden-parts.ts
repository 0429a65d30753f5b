import type { HiddenLines, HiddenParts, HidingTarget } from '../../model/hidden-parts.ts'
import type { ReleasedLayout, ReleaseOptions } from './lay-out-article.ts'
import type { Slide } from './release.js'
import { findHeadingsWithoutSlide, findHiddenContent } from './find-hidden-content.ts'
import { findHiddenDirectives, resolveSlideDirectives } from './find-hidden-directives.ts'
import { layOutArticle } from './lay-out-article.ts'

function listIds(slides: Slide[]): string[] {
  return slides.flatMap(({ id, mergedIds = [] }) => [id, id.split('/')[0]!, ...mergedIds])
}

function findHiddenKeys(
  { slides, hiddenSlides, visibleSlides }: ReleasedLayout,
  config: object = {},
): Pick<HiddenParts, 'configKeys' | 'openingKeys'> {
  const visibleIds = new Set(listIds(visibleSlides))
  const hiddenIds = new Set(listIds(hiddenSlides))
  const openings = hiddenSlides.filter(slide => slides.find(({ id }) => id === slide.id) === slide)

  return {
    configKeys: Object.keys(config).filter(key => hiddenIds.has(key) && !visibleIds.has(key)),
    openingKeys: openings.map(({ id }) => id),
  }
}

function findHiddenLines(layout: ReleasedLayout, target: HidingTarget): HiddenLines {
  const { content, excerpts, trimmedLines } = findHiddenContent(layout, target)
  return { content, excerpts, directives: findHiddenDirectives(layout, target, trimmedLines) }
}

/** The bundle's one question. Returns undefined if 0.9.0 finds no `slide: this, hide` in the article. */
export function resolveHiddenParts(source: string, options: ReleaseOptions): HiddenParts | undefined {
  const layout = layOutArticle(source, options)
  if (!layout) return undefined

  const deck = findHiddenLines(layout, 'deck')
  return {
    source,
    deck,
    text: findHiddenLines(layout, 'text'),
    headingsWithoutSlide: findHeadingsWithoutSlide(layout),
    ...resolveSlideDirectives(layout, deck.content),
    ...findHiddenKeys(layout, options.deckConfig?.slides),
  }
}
