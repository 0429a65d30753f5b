import type { RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { Section } from '../../model/section.ts'
import { findLinks, isNotesOnly, isText } from '../../model/blocks.ts'
import { getIllustrationKey } from '../../model/illustration-types.ts'
import { toPlainText } from '../../model/nodes.ts'
import { hasNode } from '../../model/tree.ts'
import { markIfSkipped } from './split-sections.ts'

/** A remote image is a link until it is downloaded. */
export function hasImageOrCode(block: RootContent): boolean {
  return hasNode(block, ({ type, data }) => type === 'image' || type === 'code' || Boolean(data?.missing))
}

/** Enough for "The slides are at". */
const MAX_LEAD_IN_LENGTH = 30

function isLinkWithLeadIn(block: RootContent): boolean {
  const links = findLinks(block)
  return links.length > 0 && toPlainText(block).length - toPlainText(links).length <= MAX_LEAD_IN_LENGTH
}

/** Whether the outline's slide at this line cites a passage. */
export type CitationTest = (line: number) => boolean

/**
 * Finds an outline's section that has `slide: end` right below its heading. It is the final claim, unless it only signs
 * off: the closing slide then shows its heading and text, and a QR code for its link.
 */
export function findFinalClaim(
  sections: Section[],
  { directives }: Article,
  hasCitation: CitationTest,
): { finalClaimId?: string; closingTitle?: string } {
  const end = directives.find(({ end }) => end)
  const index = sections.findLastIndex(({ firstLine }) => end && firstLine <= end.line)
  const section = sections[index]
  if (!end || section?.level !== 2) return {}

  const nextLine = sections[index + 1]?.firstLine ?? Infinity
  const own = directives.filter(({ line }) => line >= section.firstLine && line < nextLine)
  const scene = own.find(({ config }) => getIllustrationKey(config) !== undefined)
  const shown = section.blocks.filter(block => block.type !== 'html' && !isNotesOnly(markIfSkipped(block, own)))
  const start = Math.min(scene?.offset ?? Infinity, shown[0] ? (shown[0].position?.start.offset ?? 0) : Infinity)
  if (start < end.offset || start === Infinity || own.some(directive => directive.break)) return {}

  const isOnlyText = !scene && shown.every(block => isText(block) && !hasImageOrCode(block))
  const isOnlyLink = shown.length === 1 && isLinkWithLeadIn(shown[0]!)
  const signsOff = isOnlyText && (isOnlyLink || end.title !== undefined || !hasCitation(section.firstLine))

  return signsOff ? { closingTitle: toPlainText(section.title) } : { finalClaimId: section.id }
}
