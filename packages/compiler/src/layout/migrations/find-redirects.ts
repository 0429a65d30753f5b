/** Keeps published URLs working when their heading no longer has a slide, or its slide has another alias. */
import type { DeckEntry } from '../../model/deck-config.ts'
import type { Slide } from '../../model/slide.ts'
import type { ArticleStructure } from '../sections/build-structure.ts'
import { slug } from 'github-slugger'
import { getSlideBlocks } from '../../model/slide.ts'
import { toRouteAlias, toRouteName } from '../links/route-aliases.ts'

type Redirect = readonly [from: string, to: string]

/** Maps each section that has text but no slide to the closest slide. */
export function findMovedSections(
  { sections, coverIds }: ArticleStructure,
  slides: Slide[],
  bareHeadings: DeckEntry['bareHeadings'],
): Record<string, string> {
  const usedNames = new Set(slides.flatMap(({ id, alias }) => [id, alias]))

  const covers = coverIds
    .map(toRouteAlias)
    .flatMap((name): Redirect[] => (name && slides[0] && !usedNames.has(name) ? [[name, slides[0].alias]] : []))

  const headings = sections.flatMap(({ id, level, blocks, hasChildren, isTocOnly, firstLine }, index): Redirect[] => {
    // Published sites have a divider for a heading with subsections, or with only `[TOC]`.
    const hadSlide =
      blocks.length > 0 || isTocOnly || sections[index + 1]?.isActivity || (hasChildren && bareHeadings !== 'kicker')
    const name = slug(toRouteName(id))
    const target = level === 0 ? slides[0] : (slides.find(({ source }) => source.first >= firstLine) ?? slides.at(-1))
    return target && hadSlide && !usedNames.has(id) && !usedNames.has(name) ? [[name, target.alias]] : []
  })

  const labels = slides.flatMap(listLabelRedirects).filter(([name]) => !usedNames.has(name))
  const dropped = slides.flatMap(({ alias, droppedAliases = [] }) => droppedAliases.map(name => [name, alias] as const))

  return Object.fromEntries([...covers, ...headings, ...labels, ...dropped])
}

/** For the text on a slide that could also be read as a heading. */
function listLabelRedirects(slide: Slide): Redirect[] {
  const blocks = [...getSlideBlocks(slide), ...slide.notes.filter(({ data }) => !data?.private)]
  return blocks.flatMap(({ data }): Redirect[] => (data?.formerId ? [[toRouteAlias(data.formerId), slide.alias]] : []))
}

/** Maps each alias that `hyphenateAliases` replaced to the new one. */
export function findRenamedSlides(slides: Slide[]): Record<string, string> {
  return Object.fromEntries(slides.flatMap(({ alias, formerAlias }) => (formerAlias ? [[formerAlias, alias]] : [])))
}
