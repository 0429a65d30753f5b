import type { Answer } from '../answer/read-answer.ts'
import type { RefusalFinder, Removal } from '../answer/restrict-answer.ts'
import type { Draft, DraftSection, SlideNumbers } from './draft.ts'
import type { Edit } from './parse-edits.ts'
import { escapeRemarks } from '../answer/remarks.ts'
import { restrictDrawings, restrictFields, restrictSlides } from '../answer/restrict-answer.ts'
import { findBlockName, findFreeName, mentionsDrawing, renameDrawing, selectDrawings } from '../drawing-names.ts'
import { checkEdits } from './check-edits.ts'
import { normalizeEdits } from './normalize-edits.ts'
import { parseEdits } from './parse-edits.ts'
import { reorderSections } from './reorder-sections.ts'

export interface MergeOptions {
  /** Those that the model saw. Undefined before the first answer. */
  numbers?: SlideNumbers
  /** The front matter that the command line decides. */
  fixedFields: ReadonlyMap<string, string>
  findRefusal: RefusalFinder
}

export interface MergedAnswer {
  draft: Draft
  removals: Removal[]
  /** The answer was a whole outline instead of edits. */
  isWhole: boolean
}

/** Why an answer can't be used, in words for the model. */
export interface Rejection {
  reasons: string[]
}

function joinPublicText({ fields, sections }: Draft): string {
  return [fields.get('image'), ...sections.map(({ publicText }) => publicText)].join('\n')
}

/** A changed drawing gets a new name if something other than the rewritten slides needs the old one. */
function addDrawings(merged: Draft, added: Answer['drawings'], previous: Draft): Draft | Rejection {
  const isReserved = (name: string) => Boolean(previous.author?.isReserved(name))
  const isUnchanged = (section: DraftSection) => previous.sections.includes(section)
  const drawings = new Map(previous.drawings)
  const fields = new Map(merged.fields)
  let { sections } = merged

  for (const [written, source] of added) {
    const name = findBlockName(previous.drawings, written)
    if (drawings.get(name) === source) continue

    const users = sections.filter(({ publicText }) => mentionsDrawing(publicText, name))
    const isRewritten = users.some(section => !isUnchanged(section))
    const isShared = isRewritten && users.some(isUnchanged) && drawings.has(name)
    if (!isShared && !isReserved(name)) {
      drawings.set(name, source)
      continue
    }
    if (users.length > 0 && !isRewritten)
      return { reasons: [`${name} can't change. Give the drawing a new name, and replace the slides that show it`] }

    const newName = findFreeName(name, other => isReserved(other) || drawings.has(other) || added.has(other))
    drawings.set(newName, source)
    if (!isRewritten && fields.has('image')) fields.set('image', renameDrawing(fields.get('image')!, name, newName))
    sections = sections.map(section =>
      isUnchanged(section) ? section : { ...section, publicText: renameDrawing(section.publicText, name, newName) },
    )
  }

  const draft = { ...merged, fields, sections }
  return { ...draft, drawings: selectDrawings(drawings, joinPublicText(draft)) }
}

/** Restricts an answer, and applies it to a draft. The caller must still check the result as a whole. */
export async function mergeAnswer(
  previous: Draft,
  answer: Answer,
  { numbers, fixedFields, findRefusal }: MergeOptions,
): Promise<MergedAnswer | Rejection> {
  const slides = escapeRemarks(answer.slides)
  const written = parseEdits(slides)
  const isWhole = !numbers || (!previous.author && written.every(({ action }) => action === 'add'))
  const edits = isWhole ? [] : normalizeEdits(written, previous.sections, numbers)
  const reasons = isWhole ? [] : checkEdits(edits, previous.sections, numbers)
  if (reasons.length > 0) return { reasons }

  const removals: Removal[] = []
  const added = await restrictDrawings(answer.drawings, { findRefusal, removals })
  const context = { findRefusal, removals, drawings: new Map([...previous.drawings, ...added]) }
  const fields = new Map([...previous.fields, ...(await restrictFields(answer.fields, context)), ...fixedFields])

  const restricted: Edit[] = []
  for (const edit of edits) restricted.push({ ...edit, text: await restrictSlides(edit.text, context) })
  const sections = isWhole
    ? parseEdits(await restrictSlides(slides, context)).map(({ text }) => ({ publicText: text }))
    : reorderSections(previous.sections, restricted, numbers)
  if (!isWhole && !sections.some(({ publicText }) => publicText.startsWith('## ')))
    return { reasons: ['no slide is left'] }

  const merged = { ...previous, sections, fields: new Map([...fields].filter(([, value]) => value !== '')) }
  const draft = addDrawings(merged, added, previous)
  return 'reasons' in draft ? draft : { draft, removals, isWhole }
}
