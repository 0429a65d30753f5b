/** Follows a slide from one draft to the next, and goes back to its earlier version. */
import type { Draft, DraftSection } from './draft.ts'
import { findAbridgedLine, findAbridgedShapes, findAbridgedSpeech } from '../answer/find-abridgement.ts'
import { mentionsDrawing, selectDrawings } from '../drawing-names.ts'
import { listLostBlocks } from './list-losses.ts'
import { isShared } from './shared-drawings.ts'

/** Finds the version that a section has in another draft. */
export function findVersion({ origin, id }: DraftSection, { sections }: Draft): DraftSection | undefined {
  return sections.find(other => !other.isDropped && (origin ? other.origin === origin : id && other.id === id))
}

/** The cover also shows the front matter's image. */
function getShownText(section: DraftSection, { sections, fields }: Draft): string {
  return section === sections[0] ? `${section.publicText}\n${fields.get('image') ?? ''}` : section.publicText
}

export function selectShownDrawings(section: DraftSection, draft: Draft): Map<string, string> {
  return selectDrawings(draft.drawings, getShownText(section, draft))
}

/** Whether the audience sees the same in another draft, or only other versions of its shared parts. */
export function isUnchangedIn(
  section: DraftSection,
  draft: Draft,
  otherDraft: Draft,
  { ignoresParts = false }: { ignoresParts?: boolean } = {},
): boolean {
  const other = findVersion(section, otherDraft)
  if (!other || getShownText(section, draft) !== getShownText(other, otherDraft)) return false

  return [...selectShownDrawings(section, draft)].every(
    ([name, source]) => otherDraft.drawings.get(name) === source || (ignoresParts && isShared(name, draft.drawings)),
  )
}

export function removeUnusedDrawings(draft: Draft): Draft {
  const text = draft.sections.map(section => getShownText(section, draft)).join('\n')
  return { ...draft, drawings: selectDrawings(draft.drawings, text) }
}

/** Says how a section lacks content of its earlier version that the model didn't mean to remove. */
export function describeOmission(
  section: DraftSection,
  draft: Draft,
  earlierDraft: Draft,
  articleLines: Set<string>,
): string | undefined {
  const earlier = findVersion(section, earlierDraft)!
  const drawings = selectShownDrawings(earlier, earlierDraft)
  const notes = [...selectShownDrawings(section, draft)].map(([name, source]) =>
    findAbridgedShapes(source, drawings.get(name) ?? [...drawings.values()][0] ?? ''),
  )
  const note =
    findAbridgedLine(section.publicText, earlier.publicText, articleLines) ??
    findAbridgedSpeech(section.script, earlier.script) ??
    notes.find(Boolean)
  if (note) return `has "${note}" in place of its content`

  const [loss] = section.hasRemoval ? listLostBlocks(section.publicText, earlier.publicText) : []
  return loss && `has nothing usable in place of ${loss}`
}

/** A corrected part stays for the other slides, unless it is all that has changed on this one. */
function keepsCorrection(name: string, section: DraftSection, draft: Draft, earlierDraft: Draft): boolean {
  const isOwn = mentionsDrawing(getShownText(section, draft), name)
  return !isOwn && !isUnchangedIn(section, draft, earlierDraft, { ignoresParts: true })
}

/** Gives some sections their earlier version, with its drawings. */
export function restoreSections(draft: Draft, restored: DraftSection[], earlierDraft: Draft): Draft {
  const fields = new Map(draft.fields)
  const drawings = new Map(draft.drawings)
  const others = draft.sections.filter(section => !restored.includes(section))
  const usedElsewhere = selectDrawings(drawings, others.map(section => getShownText(section, draft)).join('\n'))

  const sections = draft.sections.map((section, index) => {
    if (!restored.includes(section)) return section

    const earlier = findVersion(section, earlierDraft)!
    for (const [name, source] of selectShownDrawings(earlier, earlierDraft)) {
      const isSharedPart = usedElsewhere.has(name) && isShared(name, earlierDraft.drawings)
      if (!isSharedPart || !keepsCorrection(name, section, draft, earlierDraft)) drawings.set(name, source)
    }
    if (index > 0) return earlier

    const image = earlierDraft.fields.get('image')
    if (image) fields.set('image', image)
    else fields.delete('image')
    return { ...earlier, appended: section.appended }
  })
  return removeUnusedDrawings({ ...draft, fields, sections, drawings })
}
