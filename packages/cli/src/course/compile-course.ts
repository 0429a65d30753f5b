import type { LinkTargets } from '#compiler'
import type { ArticleOptions, CompiledDeck } from '../deck/types.ts'
import type { Problem } from '../log/format-problems.ts'
import type { CourseIndex, SiteLesson } from '../site/site.ts'
import type { Lesson } from './assign-folders.ts'
import type { CompiledIndex } from './course-index.ts'
import type { IncludeReport } from './list-lessons.ts'
import { basename, dirname, join, resolve } from 'node:path'
import { ArticleError } from '#compiler'
import { compileArticle } from '../deck/compile.ts'
import { withProgress } from '../log/progress.ts'
import { isFolder } from '../safe-write/real-path.ts'
import { checkTranslations } from './check-translations.ts'
import { compileIndex, getLessonDefaults } from './course-index.ts'
import { createLinkResolver } from './lesson-links.ts'
import { listLessons } from './list-lessons.ts'
import { removeFalseAlarms } from './remove-false-alarms.ts'
import { addDownloads } from './summarize-documents.ts'

export interface CompiledLesson extends CompiledDeck {
  lesson: SiteLesson
}

export interface CompiledCourse extends Pick<IncludeReport, 'summary'> {
  decks: CompiledLesson[]
  course: CourseIndex[]
  /** About the course itself. Each deck has its own. */
  problems: Problem[]
  /** An invalid lesson doesn't stop the others. */
  errors: unknown[]
}

/** Returns the index of each language that has a translation. What one leaves out comes from the main one. */
function describeCourse(decks: CompiledLesson[], indexes: CompiledIndex[], folder: string): CourseIndex[] {
  const main = indexes.find(({ file }) => !file.language) ?? indexes[0]
  const isTranslation = ({ lesson }: CompiledLesson) => lesson.folder !== `${lesson.name}/`
  const originals = decks.filter(deck => !isTranslation(deck)).map(({ language }) => language)
  const count = (language: string) => originals.filter(one => one === language).length
  const languages = [
    ...originals.toSorted((a, b) => count(b) - count(a)).slice(0, 1),
    ...decks.filter(isTranslation).map(({ language }) => language),
  ]
  // An original in another language would be unreachable if each of those languages showed a translation instead.
  for (const { lesson, language } of decks) {
    const hasVersion = (code: string) => decks.some(deck => deck.lesson.name === lesson.name && deck.language === code)
    if (languages.every(hasVersion)) languages.push(language)
  }
  return [...new Set(languages)].map(language => {
    const own = indexes.find(index => index.language === language)
    return {
      language,
      title: own?.title ?? main?.title ?? basename(folder),
      description: own?.description ?? main?.description,
      author: own?.author ?? main?.author,
      entry: own?.entry ?? main?.entry,
    }
  })
}

function findDuplicateLanguages(decks: CompiledLesson[]): ArticleError[] {
  return decks.flatMap(deck => {
    const first = decks.find(({ lesson, language }) => lesson.name === deck.lesson.name && language === deck.language)
    const message = `${first?.article} has the same name and language (${deck.language}). Rename this file, or correct its lang`
    return first === deck ? [] : new ArticleError(deck.article, 1, message, 'lesson-name')
  })
}

/**
 * Compiles every lesson of a course into its own subfolder of `outDir`.
 * @param paths folders and files
 * @param options apply to every lesson
 */
export async function compileCourse(paths: readonly string[], options: ArticleOptions): Promise<CompiledCourse> {
  const files = await listLessons(paths)
  const indexes: CompiledIndex[] = []
  for (const [at, file] of files.indexes.entries()) {
    const outDir = options.check ? undefined : join(options.outDir, `index.${at}`)
    indexes.push(await compileIndex(file, outDir, options.downloadImages))
  }
  const main = indexes.find(({ file }) => !file.language) ?? indexes[0]

  const targets = new Map<Lesson, LinkTargets>()
  const results = new Map<Lesson, { deck?: CompiledDeck; error?: unknown; links: Map<string, string | undefined> }>()
  const getDefaults = (lesson: Lesson) =>
    [indexes.find(({ language }) => language && language === lesson.language), main].flatMap(index =>
      index ? getLessonDefaults(index, lesson.path) : [],
    )
  const resolveLink = createLinkResolver(files.lessons, files.indexes, targets)
  async function compileLesson(lesson: Lesson): Promise<void> {
    const links = new Map<string, string | undefined>()
    try {
      const deck = await compileArticle(lesson.article, {
        ...options,
        outDir: join(options.outDir, lesson.folder),
        name: `${lesson.name}.md`,
        language: lesson.language ?? options.language ?? main?.language,
        defaults: getDefaults(lesson),
        heldBack: files.heldBack,
        publishSource: lesson.publishesSource,
        findLink(url) {
          const link = resolveLink(lesson, url)
          if (link) links.set(url, link.slides)
          return link && { href: link.slides }
        },
      })
      targets.set(lesson, deck.linkTargets)
      results.set(lesson, { deck, links })
    } catch (error) {
      results.set(lesson, { error, links })
    }
  }
  await withProgress('Compiling the lessons', async setStatus => {
    for (const [at, lesson] of files.lessons.entries()) {
      setStatus(`${at} of ${files.lessons.length}`)
      await compileLesson(lesson)
    }
  })

  const decks: CompiledLesson[] = []
  const errors: unknown[] = []
  for (const lesson of files.lessons) {
    if ([...(results.get(lesson)?.links ?? [])].some(([url, href]) => resolveLink(lesson, url)?.slides !== href))
      await compileLesson(lesson)
    const { deck, error } = results.get(lesson) ?? {}
    if (!deck) {
      errors.push(error)
      continue
    }
    const links = deck.links.flatMap(url => {
      const href = resolveLink(lesson, url)?.reading
      return href === undefined ? [] : [[url, href] as const]
    })
    const authors = getDefaults(lesson).find(defaults => defaults.authors?.length)?.authors
    decks.push({
      ...deck,
      lesson: {
        name: lesson.name,
        folder: lesson.folder,
        aliases: lesson.aliases,
        links: Object.fromEntries(links),
        authors,
      },
    })
  }
  const [first = '.'] = paths
  const course = describeCourse(decks, indexes, resolve(isFolder(first) ? first : dirname(first)))
  const includes = await files.reportIncludes()
  const problems = [
    ...indexes.flatMap(index => index.problems),
    ...files.problems,
    ...includes.problems,
    ...checkTranslations(targets),
  ]
  return {
    decks,
    course,
    problems: await removeFalseAlarms(problems, files.lessons),
    summary: addDownloads(includes.summary, decks),
    errors: [...errors, ...findDuplicateLanguages(decks)],
  }
}
