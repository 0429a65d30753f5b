import type { LinkTargets } from '#compiler'
import type { CourseFile } from './course-file.ts'
import type { Lesson } from './list-lessons.ts'
import { dirname, resolve } from 'node:path'
import { decodeUrl } from '#compiler/utils'
import { READING_FOLDER } from '../site/site-paths.ts'

/** Where a link to another lesson leads, relative to a deck. Both are missing if the lesson has no such heading. */
export interface LessonLink {
  slides?: string
  reading?: string
}

/** Site generators link to a page with its source's extension, with `.html`, or with neither. */
const toPageKey = (path: string) =>
  path.normalize('NFC').replace(/\.(?:md|markdown|mdx|qmd|rmd|html?|docx|ipynb|rst|tex|rtf|odt)$/i, '')

/**
 * Returns a function that resolves a link in a lesson, or returns undefined if it leads to no lesson.
 * @param lessons those that are published
 * @param indexes links to them open the home page
 * @param targets the anchors of the lessons that are compiled so far. Until then, an anchor is taken to name a slide
 */
export function createLinkResolver(
  lessons: readonly Lesson[],
  indexes: readonly CourseFile[],
  targets: ReadonlyMap<Lesson, LinkTargets>,
): (from: Lesson, url: string) => LessonLink | undefined {
  const pages = new Map(
    lessons
      .toReversed()
      .flatMap(lesson =>
        [lesson.path, lesson.cited?.path ?? lesson.path].map(path => [toPageKey(path), lesson] as const),
      ),
  )
  return (from, url) => {
    const [, file = '', hash = ''] = /^([^#?]*)(?:\?[^#]*)?(?:#(.*))?$/s.exec(url) ?? []
    if (file === '' || /^(?:[a-z][a-z\d+.-]*:|\/)/i.test(file)) return undefined
    const keys = [from.path, from.cited?.path ?? from.path].map(path =>
      toPageKey(resolve(dirname(path), decodeUrl(file))),
    )
    if (indexes.some(({ path }) => keys.includes(toPageKey(path)))) return { slides: '../', reading: '../' }
    const lesson = keys.map(key => pages.get(key)).find(Boolean)
    if (!lesson) return undefined
    const folder = `../${encodeURI(lesson.folder)}`
    if (hash === '') return { slides: folder, reading: folder + READING_FOLDER }
    const anchor = decodeUrl(hash)
    const known = targets.get(lesson)
    const target = known ? (known.get(anchor) ?? known.get(anchor.toLowerCase())) : { slide: anchor, passage: anchor }
    if (!target) return {}
    return {
      slides: `${folder}#/${encodeURIComponent(target.slide)}`,
      reading: `${folder}${READING_FOLDER}#${encodeURIComponent(target.passage)}`,
    }
  }
}
