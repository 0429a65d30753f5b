/**
 * Holds what someone types while a command field is loading. A hidden textarea takes the focus meanwhile, so no letter
 * acts as a shortcut.
 */
import { nextTick } from 'vue'

type CommandField = HTMLInputElement | HTMLTextAreaElement

const CANCEL_KEYS = ['Escape', 'PageDown', 'PageUp']

let buffer: HTMLTextAreaElement | undefined

/** @param onCancel called on Esc and a clicker's keys, which go on to the slides */
export function startTypeAhead(onCancel?: () => void): void {
  // On a phone, the focus would open the keyboard.
  if (buffer || matchMedia('(pointer: coarse)').matches) return

  buffer = document.createElement('textarea')
  buffer.style.cssText = 'position: fixed; top: 0; opacity: 0; pointer-events: none'
  buffer.addEventListener('keydown', event => {
    if (event.key === 'Tab') event.preventDefault()
    if (!CANCEL_KEYS.includes(event.key)) return

    cancelTypeAhead()
    onCancel?.()
  })

  document.body.append(buffer)
  buffer.focus()
}

/** Discards what was typed. */
export function cancelTypeAhead(): void {
  // Slidev enables its shortcuts on `blur`, which removing an element may not send.
  buffer?.blur()
  buffer?.remove()
  buffer = undefined
}

function pressEnter(field: CommandField): void {
  if (field.form) field.form.requestSubmit()
  else field.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter' }))
}

/** Moves the focus to the field, and types the held text into it. */
export async function finishTypeAhead(field: CommandField): Promise<void> {
  if (!buffer) return

  const lines = buffer.value.split('\n')
  // Slidev would act on a key that is still down if no field had the focus in between.
  field.focus({ preventScroll: true })
  cancelTypeAhead()

  for (const [index, line] of lines.entries()) {
    if (index > 0) pressEnter(field)
    await nextTick()
    field.value += line
    field.dispatchEvent(new Event('input', { bubbles: true }))
    await nextTick()
  }
}
