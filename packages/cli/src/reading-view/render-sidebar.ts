import type { PageContext } from './page.ts'
import type { PagePassage } from './passages.ts'
import { escapeHtml, renderDownload } from '../site/meta-tags.ts'
import { groupByChapter, listFirstOffers, renderLanguage } from './passages.ts'

export function getExerciseUrl(id: string, { links }: PageContext): string {
  return `${links.cluster}#task/${encodeURIComponent(id)}`
}

function renderLink(url: string, text: string, fileName?: string): string {
  return `<a href="${escapeHtml(url)}"${renderDownload(fileName)}>${escapeHtml(text)}</a>`
}

/**
 * Lists the lesson's chapters, with their sections and exercises. In the browser, `data-unit` finds a chapter's
 * progress in the site's table of contents.
 * @param passages the page's passages
 * @param context the page's context
 * @param lastLinks URLs and their labels, which follow the chapters. One with a file name is a download
 */
export function renderSidebar(
  passages: readonly PagePassage[],
  context: PageContext,
  lastLinks: readonly (readonly [url: string, label: string, fileName?: string])[],
): string {
  const offers = listFirstOffers(passages, context)
  const renderExercises = ({ id }: PagePassage) =>
    (offers.get(id) ?? []).map(
      ({ id, title }) =>
        `<li data-exercise="${escapeHtml(id)}"><a href="${getExerciseUrl(id, context)}">` +
        `<span class="box"></span>${escapeHtml(title)}</a></li>`,
    )
  const chapters = groupByChapter(passages).map(group => {
    const head = group[0]!
    const unit = context.chapterIds?.indexOf(head.id) ?? -1
    const items = group.flatMap(passage => {
      const { id, kind, level, title } = passage
      // The heading of an exercise would repeat the link to it.
      const isListed = (kind === 'name' || level === 3) && !offers.get(id)?.some(offer => offer.title === title)
      return [
        ...(isListed ? [`<li${renderLanguage(passage, context)}>${renderLink(`#${id}`, title)}</li>`] : []),
        ...renderExercises(passage),
      ]
    })
    if (head.kind !== 'chapter' && unit < 0 && items.length === 0) return ''
    const below = items.length > 0 ? `<ul>${items.join('')}</ul>` : ''
    return `<li${unit < 0 ? '' : ` data-unit="${unit}"`}>${renderLink(`#${head.id}`, head.title)}${below}</li>`
  })
  const last = lastLinks.map(link => `<li>${renderLink(...link)}</li>`)
  return `<ul class="chapters">${[...chapters, ...last].join('')}</ul>`
}
