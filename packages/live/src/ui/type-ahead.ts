/**
 * Holds what someone types while a command field is loading. A hidden textarea takes the focus meanwhile, so no letter
 * acts as a shortcut.
 */
import { nextTick } from 'vue'
import { handleBlankButton } from './useClicker.ts'

type CommandField = HTMLInputElement | HTMLTextAreaElement

const CANCEL_KEYS = ['Escape', 'PageDown', 'PageUp']

let buffer: HTMLTextAreaElement | undefined
let cancelLoading: (() => void) | undefined

function handleKey(event: KeyboardEvent): void {
  handleBlankButton(event)
  if (event.key === 'Tab') event.preventDefault()
  if (!CANCEL_KEYS.includes(event.key)) return

  cancelLoading?.()
  cancelTypeAhead()
}

/** A click on the slide must not turn the shortcuts on again. */
function keepFocus({ relatedTarget }: FocusEvent): void {
  if (!(relatedTarget as Element | null)?.matches('input, textarea')) buffer?.focus()
}

/** @param onCancel called on Esc and a clicker's keys, which go on to the slides */
export function startTypeAhead(onCancel?: () => void): void {
  cancelLoading = onCancel
  // On a phone, the focus would open the keyboard.
  if (buffer || matchMedia('(pointer: coarse)').matches) return

  buffer = document.createElement('textarea')
  buffer.style.cssText = 'position: fixed; top: 0; opacity: 0; pointer-events: none'
  buffer.addEventListener('keydown', handleKey)
  buffer.addEventListener('blur', keepFocus)

  document.body.append(buffer)
  buffer.focus()
}

/** Discards what was typed. */
export function cancelTypeAhead(): void {
  const textarea = buffer
  buffer = undefined

  // Slidev enables its shortcuts on `blur`, which removing an element may not send.
  textarea?.blur()
  textarea?.remove()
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
