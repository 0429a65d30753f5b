import type { TableOfContents } from './table-of-contents.ts'
import { escapeHtml } from '#base/html'
import { getMessages } from '../locales/messages.ts'
import { formatResults } from './format-results.ts'
import { getPageInfo, subscribe } from './page-state.ts'
import { isProgressSaved, readProgress, resetProgress, updateProgress } from './progress.ts'

/** Shows the results in a field, so that they can be selected by hand where the clipboard API is unavailable. */
export function showResultsDialog(parent: ParentNode, contents: TableOfContents): void {
  const t = getMessages('site', contents.language)
  const getHtml = (key: string) => escapeHtml(t(`results.${key}`))
  const dialog = document.createElement('dialog')
  dialog.lang = contents.language
  dialog.setAttribute('aria-labelledby', 'results-title')
  dialog.innerHTML = `<h2 id="results-title">${getHtml('title')}</h2>
<label>${getHtml('name')} <input autocomplete="name" maxlength="100"></label>
<textarea readonly aria-label="${getHtml('text')}"></textarea>
<div class="actions"><p>${getHtml(isProgressSaved() ? 'note' : 'unsaved-note')} <button class="reset">${getHtml('reset')}</button></p>
<button class="button close">${getHtml('close')}</button><button class="button copy">${getHtml('copy')}</button></div>
<p role="status"></p>`
  const name = dialog.querySelector('input')!
  const text = dialog.querySelector('textarea')!
  const status = dialog.querySelector('[role=status]')!
  const onClick = (selector: string, listener: () => void) =>
    dialog.querySelector(selector)?.addEventListener('click', listener)

  function update() {
    text.value = formatResults(contents, readProgress(), new Date())
    text.rows = text.value.split('\n').length
    status.textContent = ''
  }
  async function copy() {
    update()
    try {
      await navigator.clipboard.writeText(text.value)
      status.textContent = t('results.copied')
    } catch {
      // The clipboard API needs HTTPS and the browser's permission.
      text.focus()
      text.select()
      status.textContent = t('results.copy-manually')
    }
  }
  name.value = readProgress().name ?? ''
  name.addEventListener('input', () => updateProgress(progress => (progress.name = name.value)))
  onClick('.copy', () => void copy())
  onClick('.close', () => dialog.close())
  onClick('.reset', () => {
    // oxlint-disable-next-line no-alert -- The browser's own prompt is accessible, and needs no code.
    if (!confirm(t('results.confirm-reset'))) return
    resetProgress()
    name.value = ''
    // An open exercise would save its work again.
    if (getPageInfo().view === 'exercises') location.reload()
  })
  const unsubscribe = subscribe(update)
  dialog.addEventListener('close', () => {
    unsubscribe()
    dialog.remove()
  })
  update()
  parent.append(dialog)
  dialog.showModal()
}
