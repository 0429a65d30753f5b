import type { Answer } from '../answer/read-answer.ts'
import type { RefusalFinder, Removal, RestrictContext } from '../answer/restrict-answer.ts'
import type { Rejection } from './check-edits.ts'
import type { Draft, DraftSection, SlideNumbers } from './draft.ts'
import type { Edit } from './parse-edits.ts'
import { escapeScripts, extractScript } from '../answer/answer-scripts.ts'
import { escapeRemarks } from '../answer/remarks.ts'
import { removeExemptions } from '../answer/remove-exemptions.ts'
import { removeStraySlides, removeUnnamedDrawings } from '../answer/remove-strays.ts'
import { formatExcerpt, restrictDrawings, restrictFields, restrictSlides } from '../answer/restrict-answer.ts'
import { findBlockName, findFreeName, mentionsDrawing, renameDrawing } from '../drawing-names.ts'
import { addClosingSection, convertScriptsToRemarks } from './assign-scripts.ts'
import { checkEdits } from './check-edits.ts'
import { keepUnnamedSlides } from './keep-unnamed-slides.ts'
import { normalizeEdits } from './normalize-edits.ts'
import { getHeading, parseEdits } from './parse-edits.ts'
import { reorderSections } from './reorder-sections.ts'
import { formatScript, insertScript, withScript } from './section-scripts.ts'
import { findVersion, removeUnusedDrawings } from './section-versions.ts'
import { isShared, renameTakenParts } from './shared-drawings.ts'

export interface MergeOptions {
  /** Those that the model saw. Undefined before the first answer. */
  numbers?: SlideNumbers
  /** The front matter that the command line decides. */
  fixedFields: ReadonlyMap<string, string>
  findRefusal: RefusalFinder
  /** The facts that the author's outline marks as unverified. */
  unverified?: readonly string[]
}

export interface MergedAnswer {
  draft: Draft
  removals: Removal[]
  /** The answer was a whole outline instead of edits. */
  isWhole: boolean
}

/** The rejection of a revision that may have been cut off. */
export const INCOMPLETE_ANSWER: Rejection = { reasons: [], summary: 'it is incomplete' }

/** A slide that is replaced with the same text isn't kept, because it may show a new version of its drawing. */
function isKeptFrom(previous: Draft, section: DraftSection): boolean {
  const version = findVersion(section, previous)
  const hasOnlyNewScript = version?.publicText === section.publicText && version.script !== section.script
  return hasOnlyNewScript || previous.sections.includes(section)
}

/** A changed drawing gets a new name if something other than the rewritten slides needs the old one, unless it is shared. */
function addDrawings(merged: Draft, added: Answer['drawings'], previous: Draft): Draft | Rejection {
  const isReserved = (name: string) => Boolean(previous.author?.isReserved(name))
  const isUnchanged = (section: DraftSection) => isKeptFrom(previous, section)
  const drawings = new Map(previous.drawings)
  const fields = new Map(merged.fields)
  const newNames = new Map<string, string>()
  let { sections } = merged

  for (const [written, source] of added) {
    const name = findBlockName(previous.drawings, written)
    if (drawings.get(name) === source) continue

    const users = sections.filter(({ publicText }) => mentionsDrawing(publicText, name))
    const isRewritten = users.some(section => !isUnchanged(section))
    const isOnKeptSlide = isRewritten && users.some(isUnchanged) && drawings.has(name)
    const hasParts = previous.drawings.has(name) && isShared(name, previous.drawings)
    if (hasParts || (!isOnKeptSlide && !isReserved(name))) {
      drawings.set(name, source)
      continue
    }
    if (users.length > 0 && !isRewritten)
      return {
        reasons: [`${name} can't change. Give the drawing a new name, and replace the slides that show it`],
        summary: `it changes ${name}, which something that the model doesn't see also uses`,
      }

    const newName = findFreeName(name, other => isReserved(other) || drawings.has(other) || added.has(other))
    drawings.set(newName, source)
    newNames.set(name, newName)
    if (!isRewritten && fields.has('image')) fields.set('image', renameDrawing(fields.get('image')!, name, newName))
    sections = sections.map(section =>
      isUnchanged(section) ? section : { ...section, publicText: renameDrawing(section.publicText, name, newName) },
    )
  }

  // The answer's drawings may use parts of a renamed one.
  for (const [name, newName] of newNames) {
    for (const [other, source] of drawings) {
      if (source !== previous.drawings.get(other)) drawings.set(other, renameDrawing(source, name, newName))
    }
  }

  return removeUnusedDrawings({ ...merged, fields, sections, drawings })
}

/** Only the end marker tells an unnamed slide from one that was cut off. */
function resolveEdits(
  written: Edit[],
  { lacksEndMarker, mayLackDrawings }: Answer,
  { sections }: Draft,
  numbers: SlideNumbers,
  removals: Removal[],
): Edit[] | Rejection {
  const edits = removeStraySlides(normalizeEdits(written, sections, numbers), sections, numbers, removals)
  if (lacksEndMarker) {
    const endsWithMarker = ['keep', 'drop'].includes(written.at(-1)!.action) && !mayLackDrawings
    return endsWithMarker && !checkEdits(edits, sections, numbers) ? edits : INCOMPLETE_ANSWER
  }

  // A whole outline drops a slide by leaving it out.
  const completed = isWholeOutline(written) ? edits : keepUnnamedSlides(edits, sections, numbers)
  return checkEdits(completed, sections, numbers) ?? completed
}

function readEdits(slides: string, removals: Removal[]): Edit[] {
  return parseEdits(escapeRemarks(escapeScripts(slides))).map(edit =>
    removeUnnamedDrawings({ ...edit, ...extractScript(edit.text) }, removals),
  )
}

function assignScripts(edits: Edit[], { author }: Draft, numbers: SlideNumbers): Edit[] {
  return author?.scriptConflict ? convertScriptsToRemarks(edits) : addClosingSection(edits, numbers)
}

function isWholeOutline(edits: Edit[]): boolean {
  return edits.length > 1 && edits.every(({ action }) => action === 'add')
}

async function restrictEdits(edits: Edit[], context: RestrictContext): Promise<Edit[]> {
  const restricted: Edit[] = []
  for (const edit of edits) {
    const count = context.removals.length
    const text = await restrictSlides(edit.text, context)
    const hasRemoval = context.removals.length > count
    const script = edit.script && extractScript(await restrictSlides(formatScript(edit.script), context)).script
    restricted.push({ ...edit, text, script, hasRemoval })
  }
  return restricted
}

/** A slide of a whole outline is a version of the earlier one with its title, or else of the one in its place. */
async function replaceSections(
  previous: DraftSection[],
  edits: Edit[],
  context: RestrictContext,
): Promise<DraftSection[]> {
  const written = edits.map(({ text }) => text)
  const outline = edits.map(({ text, script }) => insertScript(text, script)).join('\n\n')
  const slides = parseEdits(await restrictSlides(outline, context)).map(({ text }) => extractScript(text))
  const headings = slides.map(({ text }) => getHeading(text))
  const unmatched = new Set(previous)

  return slides.map(({ text: publicText, script }, index) => {
    const titled =
      index > 0 ? [...unmatched].find(other => getHeading(other.publicText) === headings[index]) : previous[0]
    const inPlace = slides.length === previous.length ? previous[index] : undefined
    const earlier = titled ?? (inPlace && !headings.includes(getHeading(inPlace.publicText)) ? inPlace : undefined)
    if (earlier) unmatched.delete(earlier)

    const hasRemoval = context.removals.length > 0 && !written.includes(publicText)
    return withScript({ id: earlier?.id ?? Symbol('section'), publicText, script: earlier?.script, hasRemoval }, script)
  })
}

/** Restricts an answer, and applies it to a draft. The caller must still check the result as a whole. */
export async function mergeAnswer(
  previous: Draft,
  answer: Answer,
  { numbers, fixedFields, findRefusal, unverified = [] }: MergeOptions,
): Promise<MergedAnswer | Rejection> {
  const removals: Removal[] = []
  const written = readEdits(removeExemptions(answer.slides, unverified), removals)
  const isWhole = !numbers || (!previous.author && isWholeOutline(written) && !answer.lacksEndMarker)
  const edits = isWhole ? written : resolveEdits(written, answer, previous, numbers, removals)
  if ('reasons' in edits) return edits

  const added = await restrictDrawings(renameTakenParts(answer.drawings, previous.author), {
    findRefusal,
    removals,
    drawings: previous.drawings,
  })
  const context = { findRefusal, removals, drawings: new Map([...previous.drawings, ...added]) }
  const fields = new Map([...previous.fields, ...(await restrictFields(answer.fields, context)), ...fixedFields])

  const sections = isWhole
    ? await replaceSections(previous.sections, edits, context)
    : reorderSections(previous.sections, await restrictEdits(assignScripts(edits, previous, numbers), context), numbers)
  if (!isWhole && !sections.some(({ publicText }) => publicText.startsWith('## ')))
    return { reasons: ['no slide is left'], summary: 'it drops every slide' }

  const merged = { ...previous, sections, fields: new Map([...fields].filter(([, value]) => value !== '')) }
  const draft = addDrawings(merged, added, previous)
  if ('reasons' in draft) return draft

  // The answer's own drawings have passed, so this is a kept one that has lost a part.
  const refusal = added.size > 0 && (await findRefusal(formatExcerpt({ drawings: new Map(draft.drawings) }).text))
  if (refusal) return { reasons: [refusal.reason], summary: 'it removes a shared part that a slide still uses' }

  return { draft, removals, isWhole }
}
