import type { Router } from 'vue-router'
import type { DeckMessage } from '../shared/deck-message.ts'
import { watch } from 'vue'
import { showPresenterBanner } from './status-banner.ts'

/**
 * Returns a function that shows an error or warning in the presenter view only, never to the audience.
 * @param router Slidev's router
 * @param id each ID gets its own banner
 */
export function createPresenterNotifier(router: Router, id = 'deck-message'): (message: DeckMessage) => void {
  let message: DeckMessage = { text: '', isFailure: false }
  const show = () =>
    showPresenterBanner(id, router.currentRoute.value.name === 'presenter' ? message.text : '', message.isFailure)
  watch(() => router.currentRoute.value.name, show)
  return next => {
    message = next
    show()
  }
}
