import { ANSWER_SUFFIX } from '../split-notes.ts'

const CHOICES = '.choices > :is(.right, [data-right])'

/**
 * Gives each question with a known answer two pages: one without the tick, and one with it.
 * @param pages the printed pages. Their IDs start with the number of their slide
 */
export function addAnswerPages(pages: Element[]): void {
  for (const [index, page] of pages.entries()) {
    const isLastOfSlide = Number.parseInt(page.id) !== Number.parseInt(pages[index + 1]?.id ?? '')
    if (!isLastOfSlide || !page.querySelector(CHOICES)) continue
    // With clicks, a quiz that reveals its answer already has both pages.
    const previous = pages[index - 1]
    const isAsked =
      Number.parseInt(previous?.id ?? '') === Number.parseInt(page.id) && !previous?.querySelector('.tick')
    if (isAsked && page.querySelector('.choices .tick')) continue
    const question = page.cloneNode(true) as Element
    question.querySelectorAll('.choices .tick').forEach(tick => tick.remove())
    question.querySelectorAll(CHOICES).forEach(choice => choice.classList.remove('right'))
    question.querySelector('.quiz-answer')?.classList.add('pending-block')
    page.before(question)
    page.id += ANSWER_SUFFIX
    for (const choice of page.querySelectorAll(`${CHOICES}:not(.right)`)) {
      choice.classList.add('right')
      const tick = Object.assign(document.createElement('span'), { className: 'tick', textContent: '✓' })
      choice.querySelector('button')?.append(tick)
    }
  }
}
