import type { Page } from 'playwright-core'
import { scopeClonedDrawings } from '#client/prerender'
import { SLIDEV_SELECTORS } from '#client/slidev'
import { ANSWER_SUFFIX } from '#formats/read-slides'

/** Runs in the page. Returns the added pages. */
function addPages({ printed, suffix }: { printed: string; suffix: string }): Element[] {
  function hideAnswer(page: Element): void {
    page.querySelector('[data-answer]')!.setAttribute('data-answer', 'pending')
    page.querySelectorAll('.choices .tick').forEach(tick => tick.remove())
    page.querySelectorAll('.choices .right').forEach(choice => choice.classList.remove('right'))
  }

  /** What a drawing shows on a click may be the answer too. */
  function rewindDrawing(page: Element): void {
    const parts = page.querySelectorAll<HTMLElement>(
      '.svg-drawing :is([data-from], [data-since]), .svg-drawing + .step-caption',
    )
    for (const part of parts) part.style.visibility = 'hidden'
    for (const version of page.querySelectorAll('.svg-drawing [data-until]')) version.removeAttribute('visibility')
    for (const moved of page.querySelectorAll('.svg-drawing [data-move]')) moved.removeAttribute('style')
  }

  const pages = [...document.querySelectorAll(`${printed}:has([data-answer] .tick)`)]
  const slides = pages.map(({ id }) => Number.parseInt(id))
  const questions: Element[] = []

  for (const [index, page] of pages.entries()) {
    // A drawing can have several pages. Only its last one answers.
    if (slides[index + 1] === slides[index]) {
      hideAnswer(page)
      continue
    }

    if (slides[index - 1] !== slides[index]) {
      const question = page.cloneNode(true) as Element
      hideAnswer(question)
      rewindDrawing(question)
      page.before(question)
      questions.push(question)
    }
    page.id += suffix
  }
  return questions
}

/** Prints each quiz of an outline without its answer first. */
export async function addQuestionPages(page: Page): Promise<void> {
  const questions = await page.evaluateHandle(addPages, { printed: SLIDEV_SELECTORS.printed, suffix: ANSWER_SUFFIX })
  await questions.evaluate(scopeClonedDrawings, 'question')
}
