/** What keeps text hidden that a user hid in the talk of 0.13.0 or earlier, before its section moved. */
import MOVED_PARAGRAPHS from './moved-paragraphs.json' with { type: 'json' }

/** By today's section ID, the `hashHiddenWords` of each paragraph in the articles of 0.13.0. */
const CHECKSUMS = new Map(Object.entries(MOVED_PARAGRAPHS))

export function listParagraphChecksums(sectionId: string): string[] {
  return CHECKSUMS.get(sectionId)?.split(' ') ?? []
}

/** A slide whose text was part of another's section in 0.13.0. */
export const SPLIT_SLIDE = {
  id: 'ovh-and-french-market',
  parentId: 'then-and-now',
  /** Of both sections, in English and French. A stale checksum only costs time. */
  uneditedChecksums: ['QHOnBd', 'uA4u31'],
}
