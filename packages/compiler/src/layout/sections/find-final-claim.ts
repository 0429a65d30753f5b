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

/** Returns an outline's last section, if `slide: end` is right below its heading, and a figure or code follows. */
export function findFinalClaim(sections: Section[], { directives }: Article): Section | undefined {
  const end = directives.find(({ end }) => end)
  const last = sections.at(-1)
  if (!end || last?.level !== 2) return undefined

  const own = directives.filter(({ line }) => line >= last.firstLine)
  if (!own.includes(end) || own.some(directive => directive.break)) return undefined

  const shown = last.blocks.filter(block => block.type !== 'html' && !isNotesOnly(markIfSkipped(block, own)))
  const hasFigure =
    shown.some(block => block.type === 'table' || block.type === 'math' || hasImageOrCode(block)) ||
    own.some(({ config }) => getIllustrationKey(config) !== undefined)
  const followsEnd = ({ position, data }: RootContent) => !data?.footnote && (position?.start.offset ?? 0) > end.offset

  const followsScene = own.some(({ config, offset }) => offset < end.offset && getIllustrationKey(config))
  return hasFigure && !followsScene && shown.slice(0, 1).every(followsEnd) ? last : undefined
}
