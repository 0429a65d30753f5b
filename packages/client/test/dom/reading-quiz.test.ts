import { expect, it } from 'vitest'
import { setupQuestions } from '../../src/reading-view/reveal-answers.ts'

it.each([
  [0, 'Wrong'],
  [1, 'Right'],
])('judges choice %d only when the reader confirms it', (chosen, verdict) => {
  document.body.innerHTML = `<fieldset class="ask choices">
    <label><input type="radio" name="a"><span>Yes</span></label>
    <label data-right><input type="radio" name="a"><span>No</span></label>
    <div class="answer">It is deleted.</div></fieldset>`
  setupQuestions({ 'check': 'Check', 'right': 'Right', 'wrong': 'Wrong', 'right-choice': 'Right answer' })
  const answer = document.querySelector<HTMLElement>('.answer')!
  const input = document.querySelectorAll('input')[chosen]!
  input.click()
  expect(answer.hidden).toBe(true)
  input.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }))
  expect(answer.hidden).toBe(false)
  expect(answer.querySelector('.verdict')?.textContent).toBe(verdict)
  expect(document.querySelector('label.right')?.textContent).toBe('No✓ Right answer')
})
