import type { TableOfContents } from './table-of-contents.ts'
import { getMessages } from '../locales/messages.ts'
import { findLastPosition } from './header.ts'
import { getLinks } from './links.ts'
import { countSavedLessons } from './offline-copies.ts'
import { openResults, resolveSiteUrl } from './page-state.ts'
import { getPercentDone, readProgress } from './progress.ts'

function setStatus(element: Element | null, isDone: boolean, label: string | undefined): void {
  if (!element) return
  element.classList.toggle('done', isDone)
  Object.assign(element, { role: label ? 'img' : null, ariaLabel: label ?? null })
}

async function showOfflineStatus(main: HTMLElement, contents: TableOfContents): Promise<void> {
  const t = getMessages('site', contents.language)
  const { saved, count } = await countSavedLessons(contents)

  const status = main.querySelector('.saved')
  status?.toggleAttribute('hidden', saved === 0)
  status?.lastElementChild?.replaceChildren(
    saved === count ? t('offline.saved') : t('offline.saved-lessons', { saved, count }),
  )
}

/** Shows one language of the static home page (packages/cli/src/site/render-home-page.ts), and fills in the progress. */
export function updateHomePage(contents: TableOfContents): void {
  const t = getMessages('site', contents.language)
  const parts = [...document.querySelectorAll('main')]
  const main = parts.find(({ lang }) => lang === contents.language)
  if (!main) return
  for (const part of parts) part.hidden = part !== main
  document.documentElement.lang = contents.language
  document.title = contents.title
  if (location.protocol === 'file:')
    for (const link of main.querySelectorAll('a')) link.href = resolveSiteUrl(link.dataset.file ?? link.href)
  void showOfflineStatus(main, contents)

  const rows = main.querySelectorAll('.unit')
  // After a deployment, the browser may briefly have the page and the script of different builds.
  if (!contents.hasProgress || rows.length !== contents.units.length) return
  const progress = readProgress()
  const last = findLastPosition(contents)
  const isSolved = ({ id }: { id: string }) => Boolean(progress.exercises[id]?.solved)
  contents.units.forEach((unit, index) => {
    const row = rows[index]!
    const percent = getPercentDone([unit], progress)
    const ring = row.querySelector<HTMLElement>('.ring')
    ring?.style.setProperty('--done', String(percent))
    setStatus(ring, percent === 100, percent === 100 ? t('done') : percent ? t('percent-done', { percent }) : undefined)
    row.ariaCurrent = unit === last?.unit ? 'step' : null
    const link = row.querySelector('.views .exercises')
    link?.setAttribute('href', resolveSiteUrl(getLinks(contents, { unit }, progress).exercises ?? ''))
    link?.querySelector('small')?.replaceChildren(`${unit.exercises.filter(isSolved).length}/${unit.exercises.length}`)
    const boxes = row.querySelectorAll('.box')
    unit.exercises.forEach((exercise, at) =>
      setStatus(boxes.item(at), isSolved(exercise), isSolved(exercise) ? t('solved') : undefined),
    )
  })

  const resume = main.querySelector<HTMLAnchorElement>('.continue')!
  main.querySelector<HTMLElement>('.start')!.hidden = last !== undefined
  resume.hidden = last === undefined
  if (last) {
    const { number } = last.unit
    const key = number ? (contents.isCourse ? 'continue-lesson' : 'continue-chapter') : 'continue'
    resume.href = resolveSiteUrl(getLinks(contents, last)[progress.last?.view === 'slides' ? 'slides' : 'read'] ?? '')
    resume.querySelector('b')?.replaceChildren(t(key, { number: number ?? 0 }))
    resume.querySelector('small')?.replaceChildren(last.section?.title ?? '')
  }

  const exercises = contents.units.flatMap(unit => unit.exercises)
  const score = main.querySelector<HTMLElement>('.score')!
  score.hidden = !last && !exercises.some(({ id }) => progress.exercises[id])
  score.firstElementChild?.replaceChildren(
    exercises.length > 0
      ? t('solved-count', { solved: exercises.filter(isSolved).length, count: exercises.length })
      : t('percent-done', { percent: getPercentDone(contents.units, progress) }),
  )
  score.querySelector('button')?.addEventListener('click', openResults)
}
