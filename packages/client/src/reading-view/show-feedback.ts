import { enableChoices } from '../picture-choices.ts'

/** Lets the reader answer by choosing a part of the current frame. The replies are in the page. */
export function setupChoiceFeedback(figure: HTMLElement): void {
  const replies = [...figure.querySelectorAll<HTMLElement>('.feedback > p')]

  enableChoices(figure.querySelector('.picture')!, name => {
    for (const reply of replies) reply.classList.toggle('now', reply.dataset.reply === name)
  })
}
