/** What a picture replies when the reader chooses one of its parts. */
export interface ChoiceFeedback {
  text: string
  isRight: boolean
}

/** By the name in the part's `data-choice` attribute. */
export type FeedbackByChoice = Record<string, ChoiceFeedback>

/** Turns the parts of a picture that have `data-choice` into buttons. A frame has none, since it is also printed. */
export function enableChoices(picture: Element, onChoose: (name: string) => void): void {
  const parts = picture.querySelectorAll<SVGElement>('[data-choice]')

  function choose(chosen: SVGElement, event: Event): void {
    // On a slide, a click and the space bar would also advance.
    event.preventDefault()
    event.stopPropagation()

    for (const part of parts) part.setAttribute('aria-pressed', String(part === chosen))
    onChoose(chosen.dataset.choice!)
  }

  for (const part of parts) {
    // An image's children are hidden from screen readers.
    part.ownerSVGElement!.setAttribute('role', 'group')
    part.setAttribute('role', 'button')
    part.setAttribute('tabindex', '0')
    part.setAttribute('aria-pressed', 'false')
    // A click takes no focus, so that a presenter's space bar still advances.
    part.addEventListener('mousedown', event => event.preventDefault())
    part.addEventListener('click', event => choose(part, event))
    part.addEventListener('keydown', event => ['Enter', ' '].includes(event.key) && choose(part, event))
  }
}
