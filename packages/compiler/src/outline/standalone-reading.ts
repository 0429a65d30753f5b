/** The reading view of an outline whose article isn't published. It is made only of what the slides show. */
import type { ReadingOptions } from '../build-reading-view.ts'
import type { ArticleMeta } from '../model/article-meta.ts'
import type { OutlinePassage } from '../model/outline-passage.ts'
import type { ReadingPassage, ReadingView } from '../output/reading-view/create-reading-view.ts'
import { buildReadingView } from '../build-reading-view.ts'
import { toPlainText } from '../model/nodes.ts'
import { getOutlinePassageId } from '../model/outline-passage.ts'
import { countWords } from '../text/prose/words.ts'

export interface StandaloneOutline {
  title: string
  meta: ArticleMeta
  /** The aliases of the slides that start a chapter. Without any, each slide is one. */
  dividers: string[]
}

/** Takes the article's place, because an outline's passages go into a section. */
export const EMPTY_ARTICLE = '---\ntitle: Outline\n---\n\n## Slides\n'
export const STANDALONE_POSITION: OutlinePassage['after'] = { sectionId: 'slides', line: 1 }

/** The slides' links are resolved already, so the page looks them up by their results. */
function mapResolvedLinks({
  downloads = {},
  outlinePassages = [],
}: ReadingOptions): Pick<ReadingOptions, 'downloads' | 'lessonLinks'> {
  const routes = outlinePassages.map(({ alias }) => `/${encodeURIComponent(alias)}`)
  return {
    downloads: Object.fromEntries(Object.values(downloads).map(link => [link.href, link])),
    lessonLinks: Object.fromEntries(routes.map(route => [route, `#${route}`])),
  }
}

export function buildStandaloneReading(
  { title, meta, dividers }: StandaloneOutline,
  options: ReadingOptions,
): ReadingView {
  const { language, passages } = buildReadingView(EMPTY_ARTICLE, { ...options, ...mapResolvedLinks(options) })
  const own = passages.filter(({ isFromOutline }) => isFromOutline)
  const chapterIds = dividers.map(getOutlinePassageId)
  const firstDivider = own.findIndex(({ id }) => chapterIds.includes(id))

  function setLevel(passage: ReadingPassage, index: number): ReadingPassage {
    const isChapter = firstDivider < 0 || index < firstDivider || chapterIds.includes(passage.id)
    return isChapter ? { ...passage, kind: 'chapter', level: 2 } : { ...passage, kind: 'topic', level: 3 }
  }

  const words = countWords(toPlainText(options.outlinePassages?.flatMap(({ blocks }) => blocks) ?? []))
  return { title, language, meta, passages: own.map(setLevel), words }
}
