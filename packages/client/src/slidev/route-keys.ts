/** Slidev ignores every shortcut while a button, a link or an input has focus, and a click leaves the focus there. */
import { activeElement } from '@slidev/client/state/storage.ts'
import { getLatinKey, getShortcutKey } from '../shared/shortcut-keys.ts'

const PAGE_KEYS = ['PageDown', 'PageUp']
/** These navigate, and also operate a control. */
const SHARED_KEYS = [' ', 'ArrowRight', 'ArrowLeft', 'ArrowDown', 'ArrowUp']
/** Slidev acts on these with any modifier, and only on a Latin layout. */
const SLIDEV_CHARACTERS = ['d', 'f', 'g', 'o', '`']
const NON_TEXT_INPUTS = ['button', 'checkbox', 'color', 'file', 'image', 'radio', 'range', 'reset', 'submit']
/** Interactive mode has `data-keeps-keys`, and handles a clicker itself. */
const KEEPS_KEYS_SELECTOR = 'textarea, [role=textbox], [data-keeps-keys]'

/** Returns the event's target, also in a shadow root, unless nothing has focus. */
function findControl(event: Event): HTMLElement | SVGElement | undefined {
  const [target] = event.composedPath()
  const isElement = target instanceof HTMLElement || target instanceof SVGElement
  return isElement && target !== document.body ? target : undefined
}

function keepsAllKeys(control: Element): boolean {
  if (control instanceof HTMLInputElement && !NON_TEXT_INPUTS.includes(control.type)) return true
  if (control instanceof HTMLElement && control.isContentEditable) return true
  return control.closest(KEEPS_KEYS_SELECTOR) !== null
}

/** Enter, Tab and the modifiers stay with a clicked control, so that you can go on from there with the keyboard. */
function isMeantForSlides(event: KeyboardEvent, isClicked: boolean): boolean {
  const key = getLatinKey(event)
  if (PAGE_KEYS.includes(key) || key === 'Escape') return true
  return isClicked && (SHARED_KEYS.includes(key) || key.length === 1)
}

/** Sends a key to the page instead, so that nothing operates the control or takes the key for typing. */
function redirectKey(event: KeyboardEvent): void {
  event.preventDefault()
  event.stopImmediatePropagation()
  document.body.dispatchEvent(new KeyboardEvent(event.type, event))
}

/** Slidev listens on the window. It would navigate while a select, a summary or a video uses the key. */
function hideFromSlidev(event: KeyboardEvent): void {
  if (findControl(event) && SHARED_KEYS.includes(event.key)) event.stopPropagation()
}

/** Keeps a key from Slidev if it belongs to the browser, and sends the Latin letter for one of another script. */
function correctSlidevCharacter(event: KeyboardEvent): void {
  if (!SLIDEV_CHARACTERS.includes(getLatinKey(event).toLowerCase())) return

  const key = getShortcutKey(event)
  if (!key) return event.stopPropagation()

  const control = findControl(event)
  if (key === event.key || event.repeat || (control && keepsAllKeys(control))) return

  const target = control ?? document.body
  for (const type of ['keydown', 'keyup']) target.dispatchEvent(new KeyboardEvent(type, { key, bubbles: true }))
}

/**
 * Gives each key either to the focused control or to the slides. The page keys always navigate, outside text fields.
 * The other shortcuts do if the control was clicked, and not if it was reached with the keyboard.
 */
export function routeKeys(): void {
  let isAfterClick = false
  let clickedControl: Element | undefined

  function routeKey(event: KeyboardEvent): void {
    const control = findControl(event)
    // A dialog keeps its keys, and returns the focus to the button that was clicked to open it.
    if (control?.closest('dialog')) return

    // A click may move the focus elsewhere, as a label does, so the next key tells where it ended up.
    if (isAfterClick) clickedControl = control
    if (event.key === 'Tab') clickedControl = undefined
    isAfterClick = false

    if (!control) {
      // Slidev misses that a focused button was removed, since there may be no blur event.
      activeElement.value = document.body
      return
    }

    if (event.altKey || event.ctrlKey || event.metaKey || keepsAllKeys(control)) return
    if (!isMeantForSlides(event, control === clickedControl)) return

    control.blur()
    // Escape may also close something that contains the control.
    if (event.key !== 'Escape') redirectKey(event)
  }

  addEventListener('pointerdown', () => (isAfterClick = true), { capture: true })
  // A browser may hide the pointer events of a video's controls, but not the focus that they cause.
  addEventListener('focusin', event => (isAfterClick ||= findControl(event)?.matches(':focus-visible') === false))
  addEventListener('keydown', routeKey, { capture: true })
  document.addEventListener('keydown', hideFromSlidev)
  document.addEventListener('keydown', correctSlidevCharacter)
}
