import { expect, it, vi } from 'vitest'
import { mountControlPanel, renderControlPanel } from '../../src/controls/control-panel.ts'
import { WATCH_CONTROLS } from '../../src/watch/controls/watch-controls.ts'

it('keeps a refused command and its message until it is edited, also if the simulator loads meanwhile', () => {
  const root = document.createElement('div')
  root.innerHTML = renderControlPanel(WATCH_CONTROLS, key => key)
  const onChange = vi.fn()
  const panel = mountControlPanel(root, WATCH_CONTROLS, onChange)
  const input = root.querySelector('input')!
  const status = root.querySelector('[role=status]')!

  panel.setStatus('loading')
  input.value = 'rm notes.txt'
  input.form!.dispatchEvent(new Event('submit'))
  panel.setStatus('idle')
  expect([input.value, status.textContent]).toEqual(['rm notes.txt', 'refused'])
  expect(onChange).not.toHaveBeenCalled()

  input.dispatchEvent(new Event('input'))
  expect(status.textContent).toBe('')
})
