import type { SlideInfo } from '@slidev/types'
import type { MovedSlides } from '../packages/client/src/migrations/resolve-moved-slide.ts'
import type { AudienceScreen } from '../packages/client/src/slidev/window-sync/audience-screen.ts'
import { configs, useIsSlideActive, useNav, useSlideContext } from '@slidev/client'
import { defineRootSetup } from '@slidev/types'
import { watch } from 'vue'
import extension from '#extension/client'
import { GlobalTop } from '#slidev/global-layers'
import { findParentSlide, resolveMovedSlide } from '../packages/client/src/migrations/resolve-moved-slide.ts'
import { loadSiteScript, syncSiteHeader } from '../packages/client/src/slide-viewer/sync-site-header.ts'
import { provideSlidevClient } from '../packages/client/src/slide/client.ts'
import { getDeckLanguage } from '../packages/client/src/slide/deck-language.ts'
import { useMessages } from '../packages/client/src/slide/useMessages.ts'
import { restartAnimatedImages } from '../packages/client/src/slidev/autoplay-media.ts'
import { keepLastSlide } from '../packages/client/src/slidev/keep-last-slide.ts'
import { prefetchSlides } from '../packages/client/src/slidev/prefetch-slides.ts'
import { createPresenterNotifier } from '../packages/client/src/slidev/presenter-message.ts'
import { preventSliderSwipes } from '../packages/client/src/slidev/prevent-slider-swipes.ts'
import { queueClicksWhileLoading } from '../packages/client/src/slidev/queue-clicks.ts'
import { watchDroppedRequests } from '../packages/client/src/slidev/reconnect/dropped-requests.ts'
import { routeKeys } from '../packages/client/src/slidev/route-keys.ts'
import { syncSourceLines } from '../packages/client/src/slidev/source-lines.ts'
import { finishStartup } from '../packages/client/src/slidev/startup.ts'
import { showFooterBanner } from '../packages/client/src/slidev/status-banner.ts'
import { replacePrerenderedSlide } from '../packages/client/src/slidev/wait-for-first-slide.ts'
import { createAudienceScreen } from '../packages/client/src/slidev/window-sync/audience-screen.ts'
import {
  createBrowserChannel,
  createServerChannel,
} from '../packages/client/src/slidev/window-sync/position-channel.ts'
import { syncPosition } from '../packages/client/src/slidev/window-sync/position-sync.ts'
import { canFollow, canLead } from '../packages/client/src/slidev/window-sync/sync-settings.ts'
import { syncVideos } from '../packages/client/src/slidev/window-sync/video-sync.ts'

/**
 * Redirects URLs from an earlier version of the deck to the slide that now has their content. An unknown URL shows the
 * first slide with a notice.
 */
function redirectMovedSlides() {
  const { router, slides } = useNav()
  const isSlide = (name: string) =>
    slides.value.some(
      ({ no, meta }) => String(no) === name || (meta.slide as SlideInfo | undefined)?.frontmatter.routeAlias === name,
    )
  watch(
    () => router.currentRoute.value,
    ({ name, params, query }) => {
      if (name === 'NotFound') {
        // A site without notes has no presenter routes.
        const no = [params.pathMatch]
          .flat()
          .join('/')
          .replace(/^presenter\/|\/$/g, '')
        void router.replace({ name: 'play', params: { no: no || '1' }, query })
        return
      }

      const requestedSlide = String(params.no)
      if ((name !== 'play' && name !== 'presenter') || isSlide(requestedSlide)) return
      const { moved = {} } = configs as typeof configs & { moved?: MovedSlides }
      // The takeaways replace the closing slide, and have their heading's URL.
      const redirects = { end: String(slides.value.length), ...moved }
      const target = resolveMovedSlide(requestedSlide, redirects, isSlide) ?? findParentSlide(requestedSlide, isSlide)
      void router
        .replace({
          name,
          params: { no: target?.slide ?? '1' },
          query: { ...query, clicks: target ? (target.clicks ?? query.clicks) : undefined },
        })
        .then(() => {
          if (target) return
          showFooterBanner('no-such-slide', useMessages('status')('unknown-slide', { name: requestedSlide }))
          // Hide the notice at the next slide change.
          const stop = router.afterEach(({ params }) => {
            if (params.no === '1') return
            showFooterBanner('no-such-slide', '')
            stop()
          })
        })
    },
    { immediate: true },
  )
}

/** Without a presenter view, each window has its own position and screen. */
function setupReaderWindow(screen: AudienceScreen) {
  const { clicks, currentSlideNo, router } = useNav()
  extension.syncWindows?.({ toggleBlackScreen: screen.toggleBlack })
  watch([currentSlideNo, clicks], screen.reset)
  router.afterEach((to, from) => {
    if (from.params.no !== undefined && to.params.no !== from.params.no) extension.leaveSlide?.(false)
  })
}

function syncWindows(screen: AudienceScreen) {
  const { router } = useNav()
  extension.syncWindows?.({
    // On a static site, all windows that share a channel belong to one person.
    canSend: () => !import.meta.hot || canLead(router.currentRoute.value),
    canReceive: () => canFollow(router.currentRoute.value),
    toggleBlackScreen: screen.toggleBlack,
  })
  syncPosition(
    import.meta.hot ? createServerChannel(import.meta.hot) : createBrowserChannel(),
    ({ hasChangedSlide, isPresented }) => {
      screen.reset()
      if (hasChangedSlide) extension.leaveSlide?.(isPresented)
    },
  )
}

export default defineRootSetup(() => {
  provideSlidevClient({ configs, GlobalTop, useIsSlideActive, useNav, useSlideContext })
  syncSourceLines(useNav().slides)
  redirectMovedSlides()
  const screen = createAudienceScreen(createPresenterNotifier(useNav().router, 'black-screen'), getDeckLanguage())
  if (__SLIDEV_FEATURE_PRESENTER__) syncWindows(screen)
  else setupReaderWindow(screen)
  syncVideos()
  restartAnimatedImages()
  routeKeys()
  preventSliderSwipes()
  queueClicksWhileLoading()
  const isLoaded = prefetchSlides(slides => {
    // Slides with a scene are marked `preload: false`.
    if (slides.some(({ meta }) => (meta.slide as SlideInfo).frontmatter.preload === false)) extension.preload?.()
  })
  if (__DEV__) {
    watchDroppedRequests()
    keepLastSlide(isLoaded)
    void finishStartup()
  } else {
    syncSiteHeader()
  }
  void replacePrerenderedSlide(useNav()).finally(loadSiteScript)
})
