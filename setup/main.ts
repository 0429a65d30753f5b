import type { ComponentPublicInstance } from 'vue'
import { defineAppSetup } from '@slidev/types'
import { markSlideError } from '../packages/client/src/shared/mark-slide-error.ts'
import { SLIDEV_SELECTORS } from '../packages/client/src/shared/slidev-internals.ts'
import { enableOfflineCache } from '../packages/client/src/slide-viewer/offline-cache.ts'
import { useMessages } from '../packages/client/src/slide/useMessages.ts'
import { SLIDEV_ELEMENTS_KEY } from '../packages/client/src/slide/useSlidevElements.ts'
import { findMissingFont, formatMissingFontWarning } from '../packages/client/src/slidev/missing-font.ts'
import { setDefaultNotesSize } from '../packages/client/src/slidev/notes-panel-size.ts'
import { blockCrossOriginMessages, stripPasswordFromUrl } from '../packages/client/src/slidev/page-guard.ts'
import { createPresenterNotifier } from '../packages/client/src/slidev/presenter-message.ts'

export default defineAppSetup(({ app, router }) => {
  app.provide(SLIDEV_ELEMENTS_KEY, SLIDEV_SELECTORS)
  if (new URLSearchParams(location.search).has('print')) {
    // The error handler gets no instance for a functional component, so its ancestors find the page.
    app.mixin({
      errorCaptured(this: ComponentPublicInstance, error: unknown) {
        void markSlideError(error, this)
      },
    })
    app.config.errorHandler = error => {
      // As Vue does without a handler, except that the other slides still render.
      if (import.meta.env.DEV) reportError(error)
      else console.error(error)
    }
  }
  if (__DEV__) {
    blockCrossOriginMessages(window)
    stripPasswordFromUrl(router)
    setDefaultNotesSize(window)
  }
  if (import.meta.env.VITE_PODIUM_OFFLINE) void enableOfflineCache()
  if (import.meta.hot) {
    import.meta.hot.on('podium:message', createPresenterNotifier(router))
    import.meta.hot.send('podium:message?')
    const showSlideError = createPresenterNotifier(router, 'broken-slide')
    import.meta.hot.on('vite:error', ({ err }) => showSlideError({ text: err.message, isFailure: true }))
    import.meta.hot.on('vite:afterUpdate', () => showSlideError({ text: '', isFailure: false }))
    const showConnectionError = createPresenterNotifier(router, 'connection-lost')
    import.meta.hot.on('vite:ws:disconnect', () =>
      showConnectionError({ text: useMessages('status')('connection-lost'), isFailure: true }),
    )
    const showFontWarning = createPresenterNotifier(router, 'missing-font')
    const reportMissingFont = () => {
      const name = findMissingFont()
      showFontWarning({ text: name ? formatMissingFontWarning(name) : '', isFailure: false })
    }
    void router.isReady().then(reportMissingFont)
    import.meta.hot.on('vite:afterUpdate', reportMissingFont)
  }
})
