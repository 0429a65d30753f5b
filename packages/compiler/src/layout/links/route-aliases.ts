import type { Slide } from '../../model/slide.ts'
import type { ArticleStructure } from '../sections/build-structure.ts'
import GithubSlugger, { slug } from 'github-slugger'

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

export function toRouteName(id: string): string {
  const name = id.replace(/\//g, '-').normalize('NFKD').replace(/\p{M}/gu, '').normalize('NFC')
  return /^\d+$/.test(name) ? `s-${name}` : name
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
