import type { LinkTargets } from '#compiler'
import type { Problem } from '../log/format-problems.ts'
import type { CourseFile } from './course-file.ts'
import GithubSlugger from 'github-slugger'
import { isArticle } from '#formats/files'
import { createTextLookup } from '../deck/include-lookup.ts'
import { createWarning } from './course-file.ts'

const RE_FENCE = /^\s*(`{3,}(?=[^`]*$)|~{3,})/
const RE_HEADING_MARKER = /^ {0,3}#{1,6}\s/
const RE_UNDERLINE = /^(?:={3,}|-{3,})\s*$/
const RE_HEADING_ID = /\{(?:[^{}#]*[ :])?#([^\s{}]+)/
const RE_AFTER_TITLE = /\{|<!--|\s#+\s*$/
const RE_FRONTMATTER = /^(---|\+\+\+)\n\S[\s\S]*?\n\1(?=\n)/

/** Scans the text, because the compiler removes some hidden headings before it parses an article. */
function findHeadingIds(text: string): [id: string, line: number][] {
  const slugger = new GithubSlugger()
  const lines = text.normalize('NFC').split('\n')
  const bodyStart = RE_FRONTMATTER.exec(text)?.[0].split('\n').length ?? 0
  const headings: [string, number][] = []
  let fence: string | undefined

  for (const [index, line] of lines.entries()) {
    if (index < bodyStart) continue

    const marker = RE_FENCE.exec(line)?.[1]
    if (marker && marker.startsWith(fence ?? '')) fence = fence ? undefined : marker
    if (fence || !(RE_HEADING_MARKER.test(line) || RE_UNDERLINE.test(lines[index + 1] ?? ''))) continue

    const [title = ''] = line.replace(RE_HEADING_MARKER, '').split(RE_AFTER_TITLE)
    headings.push([RE_HEADING_ID.exec(line)?.[1] ?? slugger.slug(title.trim()), index + 1])
  }
  return headings
}

/** Maps the IDs of an article's sections, hidden or not, to their lines. */
function mapSectionLines({ path, text = '', namedFiles, meta }: CourseFile): Map<string, number> {
  const findText = createTextLookup(path)
  const included = namedFiles
    .filter(({ address }) => isArticle(address))
    .flatMap(({ address, line }) => findHeadingIds(findText(address) ?? '').map(([id]) => [id, line] as const))
  const inherited = meta?.extends?.hide.map(({ id, line }) => [id, line] as const) ?? []
  return new Map([...inherited, ...included, ...findHeadingIds(text)])
}

/** A translation's name may be translated too. */
function isTranslation(a: CourseFile, b: CourseFile, lessons: CourseFile[]): boolean {
  if (a.language === b.language) return false
  const hasOwnName = (file: CourseFile) =>
    file.language && lessons.every(other => other === file || other.name !== file.name)
  return a.name === b.name || (a.number !== undefined && a.number === b.number && [a, b].some(hasOwnName))
}

/**
 * Warns about each section that one language hides and another publishes.
 * @param targets the public anchors of each lesson
 */
export function checkTranslations(targets: ReadonlyMap<CourseFile, LinkTargets>): Problem[] {
  // An outline without its article has none of the article's sections.
  const lessons = [...targets.keys()].filter(({ cited, publishesSource }) => !cited || publishesSource)
  const problems: Problem[] = []
  for (const [lesson, anchors] of targets) {
    const article = lesson.cited ?? lesson
    for (const other of lessons.filter(file => isTranslation(lesson, file, lessons))) {
      const source = other.cited ?? other
      const exposed = [...mapSectionLines(source).keys()].filter(id => anchors.has(id) && !targets.get(other)?.has(id))
      for (const id of exposed) {
        const message = `the section #${id} is public here, but hidden in ${source.article}. Hide it here too, or give it another ID`
        problems.push(createWarning(article, mapSectionLines(article).get(id) ?? 1, message, 'not-hidden'))
      }
    }
  }
  return problems
}
