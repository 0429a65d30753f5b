import { defineAppSetup } from '@slidev/types'
import { keepOffline } from '../src/components/reader/keepOffline.ts'
import { language } from '../src/components/slide/language.ts'
import { slidevElements } from '../src/components/slide/slidevElements.ts'
import { hidePassword, obeyOwnPages } from '../src/slidev/guard/pages.ts'
import { missingFont, missingFontAdvice } from '../src/slidev/missing-font.ts'
import { presenterMessage } from '../src/slidev/presenter-message.ts'
import { giveNotesRoom } from '../src/slidev/presenter-room.ts'
import { selectors } from '../src/slidev/private.ts'

/** The page loads itself anew as soon as the program answers again. */
const lost = {
  en: 'The program that shows these slides doesn’t answer: the projector stays where it is. '
    + 'Start it again, and it goes on here.',
  fr: 'Le programme qui montre ces diapositives ne répond plus : le projecteur reste où il est. '
    + 'Relancez-le, et la suite se fait ici.',
}

export default defineAppSetup(({ app, router }) => {
  app.provide(slidevElements, selectors)
  if (__DEV__) {
    obeyOwnPages(window)
    hidePassword(router)
    giveNotesRoom(window)
  }
  if (import.meta.env.VITE_PODIUM_OFFLINE)
    void keepOffline().catch(error => console.warn('Not kept for reading offline:', error))
  if (import.meta.hot) {
    import.meta.hot.on('podium:message', presenterMessage(router))
    import.meta.hot.send('podium:message?')
    const brokenSlide = presenterMessage(router, 'broken-slide')
    import.meta.hot.on('vite:error', ({ err }) => brokenSlide({ text: err.message, isFailure: true }))
    import.meta.hot.on('vite:afterUpdate', () => brokenSlide({ text: '', isFailure: false }))
    const lostMessage = presenterMessage(router, 'connection-lost')
    import.meta.hot.on('vite:ws:disconnect', () => lostMessage({ text: lost[language()], isFailure: true }))
    const fontMessage = presenterMessage(router, 'missing-font')
    const tellOfFont = () => {
      const name = missingFont()
      fontMessage({ text: name ? missingFontAdvice(name) : '', isFailure: false })
    }
    void router.isReady().then(tellOfFont)
    import.meta.hot.on('vite:afterUpdate', tellOfFont)
  }
})
