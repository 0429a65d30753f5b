/** What keeps text hidden that a user hid in an earlier talk, before it was moved or reworded. */
import MOVED_PARAGRAPHS from './moved-paragraphs.json' with { type: 'json' }
import REWORDED_PARAGRAPHS from './reworded-paragraphs.json' with { type: 'json' }

/** By today's section ID, the `hashHiddenWords` of each paragraph in the articles of 0.13.0. */
const CHECKSUMS = new Map(Object.entries(MOVED_PARAGRAPHS))
/** The same, for the other paragraphs of 0.14.0 that have other words today. */
const REWORDED_CHECKSUMS = new Map(Object.entries(REWORDED_PARAGRAPHS))

export function listParagraphChecksums(sectionId: string): string[] {
  return CHECKSUMS.get(sectionId)?.split(' ') ?? []
}

export function listRewordedChecksums(sectionId: string): string[] {
  return REWORDED_CHECKSUMS.get(sectionId)?.split(' ') ?? []
}

/** A slide whose text was part of another's section in 0.13.0. */
export const SPLIT_SLIDE = {
  id: 'ovh-and-french-market',
  parentId: 'then-and-now',
  /** Of both sections, in English and French. A stale checksum only costs time. */
  uneditedChecksums: ['ZL/k20', '4WQXuX'],
}
