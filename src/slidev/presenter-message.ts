import type { Router } from 'vue-router'
import type { DeckMessage } from './deck-message.ts'
import { watch } from 'vue'
import { showPresenterLine } from './foot-line.ts'

/**
 * Tells in the presenter's view, and never on the slides that the room sees, why they are not the newest, or quietly
 * what was noticed about them.
 * @param router Slidev's own
 * @param id one line each
 * @returns what shows a message
 */
export function presenterMessage(router: Router, id = 'deck-message'): (message: DeckMessage) => void {
  let message: DeckMessage = { text: '', isFailure: false }
  const show = () =>
    showPresenterLine(id, router.currentRoute.value.name === 'presenter' ? message.text : '', message.isFailure)
  watch(() => router.currentRoute.value.name, show)
  return (told) => {
    message = told
    show()
  }
}
