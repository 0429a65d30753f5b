import type { Draft, DraftSection } from './draft.ts'
import { isKept } from './draft.ts'
import { listChangedKeys } from './frontmatter-fields.ts'
import { selectShownDrawings } from './section-versions.ts'
import { isRedrawn } from './shared-drawings.ts'

export type SectionStatus = 'kept' | 'changed' | 'new' | 'removed'

/** Compares a section with the file on disk. Its drawings count, and so does the front matter for the cover. */
export function getStatus(section: DraftSection, draft: Draft): SectionStatus {
  const { author, sections, fields } = draft
  if (!author || !section.origin) return 'new'
  if (section.isDropped) return 'removed'

  const isCover = section === sections[0]
  const hasNewDrawing = [...selectShownDrawings(section, draft).keys()].some(name => isRedrawn(name, draft))
  const hasNewFields = isCover && listChangedKeys(author.fields, fields).some(key => !key.startsWith('minutes'))
  return isKept(section) && !hasNewDrawing && !hasNewFields ? 'kept' : 'changed'
}
