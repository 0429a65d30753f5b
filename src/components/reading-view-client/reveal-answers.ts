import { createButton } from './create-button.ts'

/**
 * Answers and command output are in the HTML, so they show without JavaScript. This hides them until the reader
 * responds.
 */
export function setupQuestions(words: Record<string, string>): void {
  for (const question of document.querySelectorAll<HTMLElement>('.ask')) {
    const answer = question.querySelector<HTMLElement>('.answer')
    if (!answer) continue
    answer.hidden = true
    if (question.matches('.choices')) setupChoices(question, answer)
    else answer.before(createRevealButton(words.answer!, answer))
    const code = question.closest('.which')
    code?.querySelectorAll('.line').forEach(line =>
      line.addEventListener('click', () => {
        code.querySelector('.tapped')?.classList.remove('tapped')
        line.classList.add('tapped')
        question.querySelector('button')?.click()
      }),
    )
  }
  document.querySelectorAll<HTMLElement>('.lab').forEach(lab => setupRunButton(lab, words.run!))
}

function createRevealButton(label: string, hidden: HTMLElement, ...more: HTMLElement[]): HTMLButtonElement {
  const show = createButton(label, () => {
    for (const element of [hidden, ...more]) element.hidden = false
    show.closest('.which')?.classList.add('answered')
    show.remove()
    hidden.tabIndex = -1
    hidden.focus({ preventScroll: true })
  })
  return show
}

/** Picking a choice reveals the answer and marks the correct one. */
function setupChoices(question: HTMLElement, answer: HTMLElement): void {
  const normalize = (text: string) =>
    text
      .toLowerCase()
      .replace(/[\s\p{P}]+/gu, ' ')
      .trim()
  const answerText = normalize(answer.textContent!.replace(answer.querySelector('.label')?.textContent ?? '', ''))
  question.addEventListener(
    'change',
    () => {
      answer.hidden = false
      for (const label of question.querySelectorAll('label'))
        label.classList.toggle('right', answerText.startsWith(normalize(label.textContent!)))
    },
    { once: true },
  )
}

/** Shows only the command until the reader runs it, then reveals the output and explanation. */
function setupRunButton(lab: HTMLElement, label: string): void {
  const session = lab.querySelector<HTMLElement>('.session')
  const command = session?.querySelector('b')
  if (!session || !command) return
  const first = session.cloneNode(false) as HTMLElement
  first.append(Object.assign(document.createElement('code'), { innerHTML: command.outerHTML }))
  const parts = [...lab.children].filter((part): part is HTMLElement => part instanceof HTMLElement)
  parts.forEach(part => (part.hidden = true))
  const prompt = document.createElement('div')
  prompt.className = 'prompt'
  const run = createButton(label, () => {
    prompt.remove()
    parts.forEach(part => (part.hidden = false))
    session.focus({ preventScroll: true })
  })
  prompt.append(first, run)
  lab.prepend(prompt)
}
