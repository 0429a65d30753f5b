/** Decides which of a course's candidates are published. In doubt, a file is held back. See docs/reference/course-files.md. */
import type { Problem } from '../log/format-problems.ts'
import type { CourseFile } from './course-file.ts'
import type { TracedInclude } from './trace-includes.ts'
import { basename, dirname, extname } from 'node:path'
import { isWithin } from '#base/paths'
import { isArticle, isOutline, isPandocDocument } from '#formats/files'
import { findIncludedFile } from '../deck/include-lookup.ts'
import { canBeLesson, createNotice, createWarning, listOriginals, listWithArticle } from './course-file.ts'
import { findNameMatches } from './find-name-matches.ts'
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
  /** The published files that have a held-back lesson's name. */
  doubtful: CourseFile[]
  includes: TracedInclude[]
  /** Returns the warnings about private text that an include publishes. */
  checkIncludes: () => Promise<Problem[]>
}

export interface CourseFolder {
  /** The candidates, the articles that they cite, and the documents next to them. */
  documents: CourseFile[]
  /** The documents in subfolders. */
  nested: CourseFile[]
  /** The course's index.md. */
  index?: CourseFile
  /** The candidates come from the list in index.md. */
  hasList: boolean
}

interface Folder extends CourseFolder {
  includes: TracedInclude[]
}

const getDraft = ({ cited, draft = cited?.draft }: CourseFile) => (draft?.isCertain ? draft : undefined)
const isSameFile = (a: CourseFile, b: CourseFile) =>
  a === b || (a.name === b.name && toFileKey(a.path) === toFileKey(b.path))

/** In a list, `week1/slides.md` and `week2/slides.md` are two lessons. Another format or language is still a version. */
function areSeparateLessons(a: CourseFile, b: CourseFile, { hasList }: Folder): boolean {
  const isApart = !isWithin(dirname(a.path), b.path) && !isWithin(dirname(b.path), a.path)
  const languages = new Set([a, b].flatMap(({ meta }) => meta?.language ?? []))
  return hasList && isApart && hasSameName(a, b) && extname(a.path) === extname(b.path) && languages.size <= 1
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
  if (canBeLesson(file)) return getDraft(file) !== undefined
  const isReplacedBy = (other: CourseFile) =>
    hasLessonName(other.article) &&
    !isOutline(other.article) &&
    other.name === file.name &&
    other.language === file.language &&
    extname(other.path) === extname(file.path) &&
    !areSeparateLessons(other, file, folder)
  return isWithdrawnLesson(file, folder) && !folder.documents.some(isReplacedBy)
}

/** Whether a file is a translation of a document, or the same text in another format or under a copy's name. */
function isVersionOf(file: CourseFile, document: CourseFile, folder: Folder): boolean {
  const { documents, index } = folder
  const siblings = documents.filter(({ path }) => dirname(path) === dirname(file.path))
  if (siblings.some(sibling => areSeparateLessons(sibling, document, folder))) return false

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
  if (draft) return `${file.cited?.article ?? 'it'} has ${draft.text}`
  for (const version of listWithArticle(file)) {
    const original = heldBack.find(other => other !== file && isVersionOf(version, other, folder))
    if (!original) continue
    const state = isWithdrawn(original.article) ? 'whose name holds it back' : 'which is a draft'
    return `it is a version of ${original.article}, ${state}. If it is another lesson, rename it`
  }
  const hasName = ({ name }: CourseFile) => name === file.name
  const lessons = folder.documents.filter(canBeLesson)
  const moved = folder.nested.find(other => isArticle(other.path) && hasName(other) && other.language !== file.language)
  if (!moved || listOriginals(lessons, folder.index).some(hasName)) return undefined
  return `it translates ${moved.article}, which is in a subfolder. If it is another lesson, rename it`
}

/** Explains why an unnumbered file is a part of another document, if it is. */
function explainPart(file: CourseFile, { includes, hasList }: Folder): string | undefined {
  if (file.isNumbered || hasList) return undefined
  const fix = 'To make it a lesson, number its name'
  const own = includes.find(one => isSameFile(one.file, file) || (file.cited && isSameFile(one.file, file.cited)))
  if (own) return `${own.owner.article} includes ${file.cited?.article ?? 'it'}. ${fix}`
  const names = [file, file.cited ?? file].flatMap(({ article }) => listCopiedNames(article))
  const other = includes.find(
    one => !one.file.isNumbered && names.includes(one.file.name) && !names.includes(one.owner.name),
  )
  return other && `it is a version of ${other.file.article}, which ${other.owner.article} includes. ${fix}`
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

/** Reports the lessons whose author may not expect them to be public. A list leaves no such doubt. */
function checkGuesses(
  published: CourseFile[],
  drafts: CourseFile[],
  folder: Folder,
): Pick<Selection, 'problems' | 'doubtful'> {
  if (folder.hasList) return { problems: [], doubtful: [] }

  const publicFiles = published.flatMap(listWithArticle)
  const isLesson = (file: CourseFile) => file.name !== '' && !isIndex(file.path) && !publicFiles.includes(file)
  const isUnused = (file: CourseFile) => !folder.includes.some(include => isSameFile(include.file, file))
  const wasLesson = ({ path, isNumbered }: CourseFile) => hasLessonName(path) || (isNumbered && isWithdrawn(path))
  const nested = folder.nested.filter(file => wasLesson(file) && !isOutline(file.path) && isUnused(file))
  const matches = findNameMatches(published, drafts.filter(isLesson), nested.filter(isLesson))
  const problems = [...matches].map(([file, held]) => {
    const message = `this file is published, but is named like ${held.article}, which is held back. List the lessons to publish in index.md`
    return createWarning(file, 1, message, 'held-back-name')
  })

  for (const { article, path, cited } of published) {
    if (!cited || (hasLessonName(cited.path) && toFileKey(dirname(cited.path)) === toFileKey(dirname(path)))) continue
    const message = `this outline publishes all of ${cited.article}, in the reading view and the handouts`
    problems.push(createNotice(article, message, 'source-published'))
  }
  return { problems, doubtful: [...matches.keys()] }
}

/**
 * @param candidates the files that could be lessons, with outlines in place of their articles
 * @param course the documents around them
 */
export async function selectPublished(candidates: CourseFile[], course: CourseFolder): Promise<Selection> {
  const { documents, nested } = course
  const folder: Folder = {
    ...course,
    includes: await traceIncludes(
      documents,
      nested.filter(({ path }) => isArticle(path)),
    ),
  }
  const heldBack = documents.filter(file => isHeldBack(file, folder))
  const reasons = new Map<CourseFile, string>()
  for (const file of candidates) {
    const reason = canBeLesson(file)
      ? (explainDraft(file, folder, heldBack) ?? explainPart(file, folder))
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
  const guesses = checkGuesses(published, documents.filter(isDraft), folder)
  const [first] = reasons
  return {
    published,
    problems: [...notices, ...problems, ...guesses.problems],
    doubtful: guesses.doubtful,
    includes: folder.includes,
    checkIncludes: checkAllIncludes,
    firstReason: first && `${first[0].article} is skipped, because ${first[1]}`,
  }
}
