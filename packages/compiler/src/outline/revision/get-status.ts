import type { Draft, DraftSection } from './draft.ts'
import { selectDrawings } from '../drawing-names.ts'
import { isKept } from './draft.ts'
import { listChangedKeys } from './frontmatter-fields.ts'

export type SectionStatus = 'kept' | 'changed' | 'new' | 'removed'

/** Compares a section with the file on disk. Its drawings count, and so does the front matter for the cover. */
export function getStatus(section: DraftSection, { author, sections, fields, drawings }: Draft): SectionStatus {
  if (!author || !section.origin) return 'new'
  if (section.isDropped) return 'removed'

  const isCover = section === sections[0]
  const shown = selectDrawings(drawings, `${section.publicText} ${isCover ? fields.get('image') : ''}`)
  const isRedrawn = [...shown].some(([name, source]) => source !== author.drawings.get(name)?.source)
  const hasNewFields = isCover && listChangedKeys(author.fields, fields).some(key => !key.startsWith('minutes'))
  return isKept(section) && !isRedrawn && !hasNewFields ? 'kept' : 'changed'
}
