/** Decides which of a course's candidates are published. In doubt, a file is held back. See docs/reference/course-files.md. */
import type { Problem } from '../log/format-problems.ts'
import type { CourseFile } from './course-file.ts'
import type { TracedInclude } from './trace-includes.ts'
import { basename, dirname, extname } from 'node:path'
import { isWithin } from '#base/paths'
import { isOutline, isPandocDocument } from '#formats/files'
import { findIncludedFile } from '../deck/include-lookup.ts'
import { canBeLesson, createNotice, createWarning, isDraftFile, listOriginals, listWithArticle } from './course-file.ts'
import { hasLessonName, hasSameName, isIndex, isWithdrawn, listCopiedNames } from './lesson-name.ts'
import { hasDocumentExtension } from './list-documents.ts'
import { readIncludes } from './read-includes.ts'
import { toFileKey, traceIncludes } from './trace-includes.ts'

export interface Selection {
  published: CourseFile[]
  /** A notice for each candidate that isn't, and warnings about private text that is public after all. */
  problems: Problem[]
  /** Why the first of them isn't. */
  firstReason?: string
  includes: TracedInclude[]
  /** Returns the warnings about private text that an include publishes. */
  checkIncludes: () => Promise<Problem[]>
}

export interface CourseFolder {
  /** The candidates, the articles that they cite, and the documents next to them. */
  documents: CourseFile[]
  /** The course's index.md. */
  index?: CourseFile
}

interface Folder extends CourseFolder {
  includes: TracedInclude[]
}

const getDraft = (file: CourseFile) => listWithArticle(file).find(isDraftFile)?.draft
const isSameFile = (a: CourseFile, b: CourseFile) =>
  a === b || (a.name === b.name && toFileKey(a.path) === toFileKey(b.path))

/** `week1/slides.md` and `week2/slides.md` are two lessons. Another format or language is still a version. */
function areSeparateLessons(a: CourseFile, b: CourseFile): boolean {
  const isApart = !isWithin(dirname(a.path), b.path) && !isWithin(dirname(b.path), a.path)
  const languages = new Set([a, b].flatMap(({ meta }) => meta?.language ?? []))
  return isApart && hasSameName(a, b) && extname(a.path) === extname(b.path) && languages.size <= 1
}

/** Whether a document is a lesson that was renamed to `_…`. */
function isWithdrawnLesson(file: CourseFile, { documents, includes }: Folder): boolean {
  if (!isWithdrawn(file.article) || isOutline(file.article)) return false
  // Such a name is also usual for a part of a lesson, and for an outline's article.
  const isPart = includes.some(one => one.file === file && (!file.isNumbered || one.owner.name === file.name))
  const isSource = !file.isNumbered && documents.some(({ cited }) => cited && isSameFile(cited, file))
  return !isPart && !isSource
}

/** Whether `_04-exam.md` lives on only in its translations, which include it. */
function isWithdrawnOriginal(file: CourseFile, { documents, index }: Folder): boolean {
  if (!isWithdrawn(file.article) || isOutline(file.article) || !file.isNumbered || file.language) return false

  const lessons = documents.filter(({ article }) => hasLessonName(article) && !isIndex(article))
  return !listOriginals(lessons, index).some(({ name }) => name === file.name)
}

/** Whether a document is a lesson that its author holds back: a draft, or a withdrawn one that nothing replaces. */
function isHeldBack(file: CourseFile, folder: Folder): boolean {
  // An unfinished outline says nothing about its article.
  if (canBeLesson(file)) return isDraftFile(file.cited ?? file)
  const isReplacedBy = (other: CourseFile) =>
    hasLessonName(other.article) &&
    !isOutline(other.article) &&
    other.name === file.name &&
    other.language === file.language &&
    extname(other.path) === extname(file.path) &&
    !areSeparateLessons(other, file)
  return isWithdrawnLesson(file, folder) && !folder.documents.some(isReplacedBy)
}

/** Whether a file is a translation of a document, or the same text in another format or under a copy's name. */
function isVersionOf(file: CourseFile, document: CourseFile, folder: Folder): boolean {
  const { documents, index } = folder
  const siblings = documents.filter(({ path }) => dirname(path) === dirname(file.path))
  if (siblings.some(sibling => areSeparateLessons(sibling, document))) return false

  const hasName = listCopiedNames(file.article).includes(document.name)
  if (!hasName && !(file.language && file.number && file.number === document.number)) return false
  const lessons = documents.filter(other => other === document || (canBeLesson(other) && other.name !== 'index'))
  const originals = listOriginals(lessons, index)
  if (!originals.includes(document)) return hasName && file.language === document.language
  // A translation's name may be translated too.
  return hasName || !originals.some(({ name }) => name === file.name)
}

/** Explains why all of a file's text is private, if it is. */
function explainDraft(file: CourseFile, folder: Folder, heldBack: CourseFile[]): string | undefined {
  const draft = getDraft(file)
  if (draft) return `${isDraftFile(file) ? 'it' : file.cited?.article} has ${draft.text}`
  for (const version of listWithArticle(file)) {
    const original = heldBack.find(other => other !== file && isVersionOf(version, other, folder))
    if (!original) continue
    const state = isWithdrawn(original.article) ? 'whose name holds it back' : 'which is a draft'
    return `it is a version of ${original.article}, ${state}. If it is another lesson, rename it`
  }
  return undefined
}

/** Warns about a draft that public text includes, and about a lesson that only hidden text does. */
async function checkIncludes(
  owner: CourseFile,
  includes: TracedInclude[],
  isPublic: (file: CourseFile) => boolean,
  isDraft: (file: CourseFile) => boolean,
): Promise<Problem[]> {
  const doubtful = includes.filter(one => one.owner === owner && (isPublic(one.file) || isDraft(one.file)))
  if (doubtful.length === 0) return []
  const found = isPublic(owner) ? await readIncludes(owner) : { included: [], quoted: [] as string[] }
  if (!found) return []
  return doubtful.flatMap(({ file, line, address }) => {
    const shown = found.included.find(
      one => toFileKey(findIncludedFile(owner.path, one.address) ?? '') === toFileKey(file.path),
    )
    if (!isPublic(file)) {
      const message =
        isWithdrawn(file.article) && !getDraft(file)
          ? `this include publishes the text of the held-back lesson ${file.article}. Hide the include, or remove the number from that file's name`
          : `this include publishes the text of the draft ${file.article}. Hide the include, or finish the draft`
      return shown ? createWarning(owner, shown.line, message, 'draft-included') : []
    }
    if (shown || found.quoted.includes(address) || isPandocDocument(owner.article)) return []
    const message = `hidden text includes ${file.article}, which is published as a lesson. To hold it back, rename it to _${basename(file.article)}`
    return createWarning(owner, line, message, 'not-hidden')
  })
}

/**
 * @param candidates the files that could be lessons, with outlines in place of their articles
 * @param course the documents around them
 */
export async function selectPublished(candidates: CourseFile[], course: CourseFolder): Promise<Selection> {
  const { documents } = course
  const folder: Folder = { ...course, includes: await traceIncludes(documents) }
  const heldBack = documents.filter(file => isHeldBack(file, folder))
  const reasons = new Map<CourseFile, string>()
  for (const file of candidates) {
    const reason = canBeLesson(file)
      ? explainDraft(file, folder, heldBack)
      : "its name isn't a lesson's. To publish it, rename it"
    if (reason) reasons.set(file, reason)
  }
  const published = candidates.filter(file => !reasons.has(file))
  const publicFiles = new Set(published.flatMap(listWithArticle))
  const isPublic = (file: CourseFile) => publicFiles.has(file)
  const isDraft = (file: CourseFile) =>
    getDraft(file) !== undefined ||
    (hasDocumentExtension(file.path) && (isWithdrawnLesson(file, folder) || isWithdrawnOriginal(file, folder))) ||
    (canBeLesson(file) && documents.includes(file) && explainDraft(file, folder, heldBack) !== undefined)

  const owners = documents.filter(
    file => isPublic(file) || (heldBack.includes(file) && (file.isNumbered || canBeLesson(file))),
  )
  async function checkAllIncludes(): Promise<Problem[]> {
    const found = owners.map(owner => checkIncludes(owner, folder.includes, isPublic, isDraft))
    return (await Promise.all(found)).flat()
  }

  const problems: Problem[] = []
  for (const file of documents) {
    if (!isPublic(file) || !file.draft) continue
    const message = `"${file.draft.text}" doesn't hold this lesson back here. To do so, write draft: true in its front matter; otherwise remove it`
    problems.push(createWarning(file, file.draft.line, message, 'draft-marker'))
  }
  const isIncluded = (file: CourseFile) => folder.includes.some(one => one.file === file && isPublic(one.owner))
  const notices = [...reasons].map(([file, reason]) =>
    createNotice(
      file.article,
      `not published${isIncluded(file) ? ' as a lesson' : ''}, because ${reason}`,
      'lesson-skipped',
    ),
  )
  const [first] = reasons
  return {
    published,
    problems: [...notices, ...problems],
    includes: folder.includes,
    checkIncludes: checkAllIncludes,
    firstReason: first && `${first[0].article} is skipped, because ${first[1]}`,
  }
}
