import type { Progress } from '../site/progress.ts'
import type { TableOfContents, Unit } from '../site/table-of-contents.ts'
import { renderIcon } from '../site/icons.ts'
import { getPageInfo, resolveSiteUrl, subscribe } from '../site/page-state.ts'
import { getPercentDone, readProgress } from '../site/progress.ts'
import { trackSeenSections } from './track-seen-sections.ts'

// Exported from here so that the page loads one chunk.
export { setPlace } from '../site/progress.ts'

type Messages = Record<string, string>

function createElement<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  properties: Partial<HTMLElementTagNameMap[Tag]>,
  ...children: (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const element = Object.assign(document.createElement(tag), properties)
  element.append(...children)
  return element
}

const getLessonUrl = ({ folder }: Unit) => resolveSiteUrl(`${folder}read/`)

/** Nests the page's own contents in the list of a course's lessons. */
function listLessons(units: readonly Unit[], current: number): HTMLElement[] {
  const chapters = document.querySelector('#contents .chapters')!
  const list = createElement('ul', { className: 'lessons' })
  chapters.before(list)
  const items = units.map((unit, index) =>
    createElement('li', {}, createElement('a', { href: index === current ? '#top' : getLessonUrl(unit) }, unit.title)),
  )
  // Text before the first heading is listed under the lesson's title, which now has its own entry.
  const first = chapters.querySelector('a')
  if (first && first.textContent === units[current]?.title) first.remove()
  items[current]?.append(chapters)
  list.append(...items)
  return items
}

function addPager(units: readonly Unit[], current: number, messages: Messages): void {
  const links = (['prev', 'next'] as const).flatMap(rel => {
    const unit = units[current + (rel === 'prev' ? -1 : 1)]
    return unit
      ? [
          createElement(
            'a',
            { rel, href: getLessonUrl(unit) },
            createElement('small', {}, messages[rel]!),
            ' ',
            unit.title,
          ),
        ]
      : []
  })
  if (links.length === 0) return
  const pager = createElement('nav', { className: 'pager' }, ...links)
  pager.setAttribute('aria-label', messages.lessons!)
  // The built-in glossary comes after it, since nobody reads that to its end.
  const end = [...document.querySelectorAll('main > :is(header, section:has([data-section]))')].at(-1)
  end?.after(pager)
}

function updateRing(ring: HTMLElement, unit: Unit, progress: Progress, { language }: TableOfContents): void {
  const percent = getPercentDone([unit], progress)
  if (ring.style.getPropertyValue('--done') === String(percent)) return
  ring.style.setProperty('--done', String(percent))
  ring.classList.toggle('done', percent === 100)
  ring.setAttribute('aria-label', new Intl.NumberFormat(language, { style: 'percent' }).format(percent / 100))
  if (percent === 100) ring.innerHTML = renderIcon('check')
  else ring.textContent = String(unit.number ?? '+')
}

/** Calls `update` now, and whenever the progress may have changed. */
function watchProgress(update: (progress: Progress) => void): void {
  update(readProgress())
  subscribe(() => update(readProgress()))
}

function addRings(items: readonly (Element | null)[], contents: TableOfContents): void {
  document.getElementById('contents')!.classList.add('has-progress')
  const rings = contents.units.map((unit, index) => {
    const ring = createElement('span', { className: 'ring' })
    ring.setAttribute('role', 'img')
    items[index]?.querySelector('a')?.prepend(ring)
    return { ring, unit }
  })
  watchProgress(progress => rings.forEach(({ ring, unit }) => updateRing(ring, unit, progress, contents)))
}

/** Ticks the solved exercises, on their cards and in the sidebar. */
function showExerciseProgress(messages: Messages): void {
  const elements = document.querySelectorAll<HTMLElement>('[data-exercise]')
  if (elements.length === 0) return
  watchProgress(({ exercises }) => {
    for (const element of elements) {
      const entry = exercises[element.dataset.exercise!]
      const state = entry?.solved ? 'reopen' : entry ? 'continue' : 'begin'
      if ((element.dataset.state ?? 'begin') === state) continue
      element.dataset.state = state
      const box = createElement('span', { className: 'box' })
      if (entry?.solved) {
        box.classList.add('done')
        box.innerHTML = renderIcon('check')
        box.setAttribute('role', 'img')
        box.setAttribute('aria-label', messages.solved!)
      }
      element.querySelector('.box')!.replaceWith(box)
      element.querySelector('.start')?.replaceChildren(messages[state]!)
    }
  })
}

/** Adds what depends on the rest of the site, so that a lesson's files don't change when its neighbours do. */
function showSiteContents(contents: TableOfContents, messages: Messages): void {
  const { units, isCourse, hasProgress } = contents
  const current = units.findIndex(({ lesson }) => lesson === getPageInfo().lesson)
  if (current < 0) return
  const items = isCourse
    ? listLessons(units, current)
    : units.map((_, index) => document.querySelector(`#contents [data-unit="${index}"]`))
  if (isCourse) addPager(units, current, messages)
  if (!hasProgress) return
  addRings(items, contents)
  trackSeenSections()
}

export function showProgress(contents: TableOfContents, messages: Messages): void {
  showExerciseProgress(messages)
  showSiteContents(contents, messages)
}
