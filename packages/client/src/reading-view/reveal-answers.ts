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
    if (question.matches('.choices')) setupChoices(question, answer, words)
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

function createRevealButton(label: string, answer: HTMLElement): HTMLButtonElement {
  const show = createButton(label, () => {
    answer.hidden = false
    show.closest('.which')?.classList.add('answered')
    show.remove()
    answer.tabIndex = -1
    answer.focus({ preventScroll: true })
  })
  return show
}

/** Returns the labels of the correct choices: those that the page marks, or else those that start the answer. */
function findRightChoices(labels: HTMLLabelElement[], answer: HTMLElement): HTMLLabelElement[] {
  const normalize = (text = '') =>
    `${text
      .toLowerCase()
      .replace(/[\s\p{P}]+/gu, ' ')
      .trim()} `
  const text = normalize(answer.textContent.replace(answer.querySelector('.label')?.textContent ?? '', ''))
  const marked = labels.filter(label => label.hasAttribute('data-right'))
  return marked.length > 0
    ? marked
    : labels.filter(label => text.startsWith(normalize(label.querySelector('span')?.textContent)))
}

/** The answer waits for a button or Enter, because an arrow key already selects a radio button. */
function setupChoices(question: HTMLElement, answer: HTMLElement, words: Record<string, string>): void {
  const labels = [...question.querySelectorAll('label')]
  const isChosen = (label: Element) => label.querySelector('input')!.checked
  const createText = (tag: string, className: string, textContent?: string) =>
    Object.assign(document.createElement(tag), { className, textContent })
  const check = createRevealButton(words.check!, answer)
  check.disabled = !labels.some(isChosen)
  check.addEventListener('click', () => {
    const right = findRightChoices(labels, answer)
    for (const label of labels) label.querySelector('input')!.disabled = true
    if (right.length === 0) return
    for (const label of right) {
      label.classList.add('right')
      label.append(createText('em', 'mark', `✓ ${words['right-choice']}`))
    }
    const verdict = labels.every(label => isChosen(label) === right.includes(label)) ? 'right' : 'wrong'
    answer.prepend(createText('p', `verdict ${verdict}`, words[verdict]))
  })
  question.addEventListener('change', () => (check.disabled = !labels.some(isChosen)))
  question.addEventListener('keydown', ({ key, target }) => {
    if (key === 'Enter' && target instanceof HTMLInputElement) check.click()
  })
  answer.before(check)
}

/** Shows only the command until the reader runs it, then reveals the output. */
function setupRunButton(lab: HTMLElement, label: string): void {
  const session = lab.querySelector<HTMLElement>('.session')
  const command = session?.querySelector('b')
  if (!session || !command) return
  const first = session.cloneNode(false) as HTMLElement
  first.append(Object.assign(document.createElement('code'), { innerHTML: command.outerHTML }))
  session.hidden = true
  const prompt = document.createElement('div')
  prompt.className = 'prompt'
  const run = createButton(label, () => {
    prompt.remove()
    session.hidden = false
    session.focus({ preventScroll: true })
  })
  prompt.append(first, run)
  lab.prepend(prompt)
}
