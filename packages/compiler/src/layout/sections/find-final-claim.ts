import type { RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { Section } from '../../model/section.ts'
import { isNotesOnly } from '../../model/blocks.ts'
import { getIllustrationKey } from '../../model/illustration-types.ts'
import { hasNode } from '../../model/tree.ts'
import { markIfSkipped } from './split-sections.ts'

/** A remote image is a link until it is downloaded. */
export function hasImageOrCode(block: RootContent): boolean {
  return hasNode(block, ({ type, data }) => type === 'image' || type === 'code' || Boolean(data?.missing))
}

/** Returns an outline's last section, if it has a figure or code and `slide: end` is right below or above its heading. */
export function findFinalClaim(sections: Section[], { directives }: Article): Section | undefined {
  const end = directives.find(({ end }) => end)
  const last = sections.at(-1)
  if (!end || last?.level !== 2) return undefined

  const own = directives.filter(({ line }) => line >= last.firstLine)
  if (own.some(directive => directive.break)) return undefined

  const shown = last.blocks.filter(block => block.type !== 'html' && !isNotesOnly(markIfSkipped(block, own)))
  const hasFigure = shown.some(hasImageOrCode) || own.some(({ config }) => getIllustrationKey(config) !== undefined)
  const followsEnd = ({ position, data }: RootContent) => !data?.footnote && (position?.start.offset ?? 0) > end.offset

  if (own.includes(end)) {
    const followsScene = own.some(({ config, offset }) => offset < end.offset && getIllustrationKey(config))
    const hasData = shown.some(({ type }) => type === 'table' || type === 'math')
    return (hasFigure || hasData) && !followsScene && shown.slice(0, 1).every(followsEnd) ? last : undefined
  }

  // With a title, text or notes of its own, the directive starts a closing slide, and an appendix follows.
  const isBare =
    end.title === undefined &&
    Object.keys(end.config).length === 0 &&
    directives.findLast(({ line }) => line < last.firstLine) === end &&
    sections.slice(0, -1).every(({ firstLine, blocks }) => firstLine <= end.line && !blocks.some(followsEnd))
  return hasFigure && isBare ? last : undefined
}
