import type { RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'

/**
 * Whether `slide: end` is between two blocks. The second one then belongs to the closing slide, and a generated heading
 * before it would start an appendix.
 */
export function hasEndBetween(before: RootContent | undefined, after: RootContent, { directives }: Article): boolean {
  const offset = directives.find(({ end }) => end)?.offset ?? -1
  return (before?.position?.start.offset ?? Infinity) < offset && offset < (after.position?.start.offset ?? 0)
}
