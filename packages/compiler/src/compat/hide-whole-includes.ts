import type { Article } from '../model/article.ts'
import type { Slide } from '../model/slide.ts'
import { getStartLine } from '../model/nodes.ts'

/** Extends `slide: this, hide` from a slide with a part of an included file to the file's other slides. */
export function hideWholeIncludes(slides: Slide[], article: Article): Slide[] {
  const lines = new Set(
    article.tree.children.flatMap(block => (block.data?.includes ? getStartLine(block, article) : [])),
  )
  // Forwards and backwards, because a slide can hold the end of one file and the start of the next.
  return [...lines, ...[...lines].reverse()].reduce((all, line) => {
    const hasLine = ({ source, layout }: Slide) =>
      source.first <= line && line <= source.last && layout !== 'cover' && layout !== 'end'
    const directive = all.flatMap(slide => (hasLine(slide) && slide.directives) || []).find(({ hide }) => hide)
    if (!directive) return all
    return all.map(slide =>
      hasLine(slide) ? { ...slide, directives: [...(slide.directives ?? []), directive] } : slide,
    )
  }, slides)
}
