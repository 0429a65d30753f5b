/** What depends on the headings of an article, and must not notice that some are gone. */
import type { Article } from '../model/article.ts'
import type { HidingTarget } from '../model/hidden-parts.ts'
import { buildStructure, splitIntoSections } from '../layout/sections/build-structure.ts'
import { decodeUrl } from '../model/decode-url.ts'
import { createReporter } from '../model/diagnostics.ts'
import { getIllustrationKey } from '../model/illustration-types.ts'
import { withData } from '../model/nodes.ts'
import { rewriteLinks } from '../transform/adaptation/adapt-article.ts'

export function readStructure(article: Article): ReturnType<typeof buildStructure> {
  return buildStructure({ ...article, report: createReporter(article.file) })
}

/**
 * Gives an article the title that it had with all of its headings, which only a lone first heading provides.
 * @param whole the article before some were removed
 * @param article what is left
 */
export function keepTitle(whole: Article, article: Article): Article {
  const { title, heading } = readStructure(whole)
  const current = readStructure(article)
  if (current.title === title && !current.heading === !heading) return article

  const first = article.tree.children.find(({ type }) => type === 'heading')
  const children = article.tree.children.map(block =>
    block === first ? withData(block, { isTitle: heading !== undefined }) : block,
  )
  return { ...article, meta: { ...article.meta, title }, tree: { ...article.tree, children } }
}

function listPassageAnchors(article: Article): Set<string> {
  const { sections, coverAnchors } = splitIntoSections({ ...article, report: createReporter(article.file) })
  return new Set([...coverAnchors, ...sections.flatMap(({ anchors }) => anchors)])
}

/** Lists the anchors that lead to a slide: those of the sections up to the last that has one. */
function listSlideAnchors(article: Article): Set<string> {
  const { sections, coverAnchors } = readStructure(article)
  const last = sections.findLastIndex(
    ({ blocks, isEmptied, hasNoSlide, config }) =>
      blocks.length > 0 || getIllustrationKey(config) !== undefined || !(isEmptied || hasNoSlide),
  )

  return new Set([...coverAnchors, ...sections.slice(0, last + 1).flatMap(({ anchors }) => anchors)])
}

/**
 * Replaces the links to hidden sections with their text.
 * @param whole the article with all of its sections
 * @param article what is left
 * @param target what it is for
 */
export function removeDeadLinks(whole: Article, article: Article, target: HidingTarget): Article {
  const before = new Set(readStructure(whole).sections.flatMap(({ anchors }) => anchors))
  const after = target === 'deck' ? listSlideAnchors(article) : listPassageAnchors(article)
  const isDead = (id: string) => [id, id.toLowerCase()].some(anchor => before.has(anchor) && !after.has(anchor))

  const { blocks, directives } = rewriteLinks({ blocks: article.tree.children, directives: article.directives }, id =>
    isDead(decodeUrl(id)) ? undefined : id,
  )
  return { ...article, directives, tree: { ...article.tree, children: blocks } }
}
