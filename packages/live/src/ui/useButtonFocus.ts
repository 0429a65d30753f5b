/** Keeps the focus in the terminal when a button is clicked. Buttons reached with Tab keep their focus. */
export function useButtonFocus(focusTerminal: () => void) {
  let isMouse = false

  function trackPointerType({ pointerType }: PointerEvent) {
    isMouse = pointerType === 'mouse'
  }

  function keepFocus(event: MouseEvent) {
    if (!(event.target as Element).closest('button')) return
    event.preventDefault()
    // On a phone, focusing would open the keyboard.
    if (isMouse) focusTerminal()
  }

  return { trackPointerType, keepFocus }
}
