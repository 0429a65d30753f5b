import type { DeckEntry } from '../../model/deck-config.ts'
import type { Slide } from '../../model/slide.ts'
import type { ArticleStructure } from '../sections/build-structure.ts'
import GithubSlugger, { slug } from 'github-slugger'
import { getSlideBlocks } from '../../model/slide.ts'

/** Routes that Slidev reserves. */
const RESERVED = ['entry', 'overview', 'notes', 'notes-edit', 'presenter', 'print', 'export', 'play', 'slides']

/** Derives a unique route alias from each slide's id. It is never a number or a reserved route. */
export function assignRouteAliases(slides: Slide[]): Slide[] {
  const slugger = new GithubSlugger()
  RESERVED.forEach(route => slugger.slug(route))
  return slides.map(slide => ({ ...slide, alias: slugger.slug(toRouteName(slide.alias)) || slugger.slug('slide') }))
}

/** The alias of a section's first slide, unless an earlier heading differs from it only in accents. */
export function toRouteAlias(id: string): string {
  const name = slug(toRouteName(id))
  return RESERVED.includes(name) ? `${name}-1` : name
}

function toRouteName(id: string): string {
  const name = id.replace(/\//g, '-').normalize('NFKD').replace(/\p{M}/gu, '').normalize('NFC')
  return /^\d+$/.test(name) ? `s-${name}` : name
}

function isInChapter(line: number, index: number, sections: ArticleStructure['sections']): boolean {
  const { firstLine, level } = sections[index]!
  const next = sections.slice(index + 1).find(section => section.level <= level && !section.isContinued)
  return firstLine <= line && line < (next?.firstLine ?? Infinity)
}

/** Maps each section that has text but no slide to the closest slide, so that its URL keeps working. */
export function findMovedSections(
  { sections, coverIds }: ArticleStructure,
  slides: Slide[],
  bareHeadings: DeckEntry['bareHeadings'],
): Record<string, string> {
  const usedNames = new Set(slides.flatMap(({ id, alias }) => [id, alias]))
  const entries = sections.flatMap(({ id, level, blocks, hasChildren, hasNoSlide, isTocOnly, firstLine }, at) => {
    // A heading with subsections, or with only `[TOC]`, was a divider in earlier releases.
    const hadSlide =
      blocks.length > 0 || isTocOnly || sections[at + 1]?.isActivity || (hasChildren && bareHeadings !== 'kicker')
    const name = slug(toRouteName(id))
    const isHidden =
      hasNoSlide && !slides.some(({ source, id: own }) => own !== 'end' && isInChapter(source.first, at, sections))
    const target = level === 0 ? slides[0] : (slides.find(({ source }) => source.first >= firstLine) ?? slides.at(-1))
    return target && hadSlide && !isHidden && !usedNames.has(id) && !usedNames.has(name)
      ? [[name, target.alias] as const]
      : []
  })
  const labels = slides.flatMap(slide =>
    [...getSlideBlocks(slide), ...slide.notes.filter(({ data }) => !data?.private)].flatMap(({ data }) =>
      data?.formerId && !usedNames.has(toRouteAlias(data.formerId))
        ? [[toRouteAlias(data.formerId), slide.alias] as const]
        : [],
    ),
  )
  const covers = coverIds
    .map(toRouteAlias)
    .flatMap(name => (name && slides[0] && !usedNames.has(name) ? [[name, slides[0].alias] as const] : []))
  const dropped = slides.flatMap(({ alias, droppedAliases = [] }) => droppedAliases.map(name => [name, alias] as const))
  return Object.fromEntries([...covers, ...entries, ...labels, ...dropped])
}

/** Returns a function that maps an anchor (a heading id, an alternative slug or an item key) to a route alias. */
export function createAnchorResolver(
  slides: Slide[],
  structure: ArticleStructure,
): (anchor: string) => string | undefined {
  const byId = new Map<string, string>()
  for (const { id, mergedIds = [], alias } of slides) {
    for (const name of [id, ...mergedIds]) {
      if (!byId.has(name)) byId.set(name, alias)
    }
  }
  const known = new Map(byId)
  structure.sections.forEach((section, i) => {
    const sectionAlias =
      byId.get(section.id) ??
      structure.sections
        .slice(i)
        .map(next => byId.get(next.id))
        .find(Boolean)
    for (const anchor of section.anchors) {
      if (sectionAlias && !known.has(anchor)) known.set(anchor, sectionAlias)
    }
  })
  for (const anchor of structure.coverAnchors) {
    if (!known.has(anchor) && slides[0]) known.set(anchor, slides[0].alias)
  }
  if (slides[0]) known.set('', slides[0].alias)
  return anchor => known.get(anchor) ?? known.get(anchor.toLowerCase())
}
