import type { ClicksContext } from '@slidev/types'
import { useNav } from '@slidev/client'
import { watch } from 'vue'
import { useMessages } from '../slide/useMessages.ts'
import { showFooterBanner } from './status-banner.ts'

/** Slidev's click index for "the last click of this slide". */
const CLICKS_MAX = 999_999
/** A speaker who sees nothing happen for this long clicks again, and doesn't mean to take another step. */
const MAX_QUEUE_MS = 1_000
/** For shorter loads, the notice would only flash. */
const NOTICE_DELAY_MS = 700

/**
 * Queues clicks made while a slide is loading and applies them once it is mounted. Slidev assumes a loading slide has
 * no clicks, so Space would skip a whole scene and going back would land on its first step. If loading takes long,
 * a notice says so and the clicks are dropped.
 */
export function queueClicksWhileLoading(): void {
  const { clicksContext, currentSlideNo, getPrimaryClicks, go, isPrintMode, queryClicks, router, slides } = useNav()
  const patchedContexts = new WeakSet<ClicksContext>()

  function getPatchedContext(no: number): ClicksContext {
    const context = getPrimaryClicks(slides.value[no - 1]!)
    if (patchedContexts.has(context)) return context
    patchedContexts.add(context)
    const getTotal = Object.getOwnPropertyDescriptor(context, 'total')!.get!
    const getProvisionalTotal = () =>
      currentSlideNo.value !== no ? CLICKS_MAX : queryClicks.value < CLICKS_MAX ? queryClicks.value + 1 : 0
    return Object.defineProperty(context, 'total', {
      get: () => getTotal() || (context.isMounted ? 0 : getProvisionalTotal()),
    })
  }

  /** Clicks made on a slide that isn't mounted yet. */
  let queuedClicks = 0
  let isReplaying = false
  /**
   * The initial URL may have more clicks than its slide, for example if it is outdated. It should open the last click,
   * not the next slide.
   */
  let isRouterReady = false
  void router.isReady().then(() => (isRouterReady = true))

  /** Steps that only follow another window are never dropped. */
  let hasLocalInput = false
  for (const type of ['keydown', 'pointerdown']) window.addEventListener(type, () => (hasLocalInput = true), true)
  let dropTimer: ReturnType<typeof setTimeout> | undefined
  function dropQueuedClicks() {
    dropTimer = undefined
    if (!clicksContext.value.isMounted) queryClicks.value -= queuedClicks
  }

  watch(
    [currentSlideNo, queryClicks],
    ([no, step], [previousNo, previousStep]) => {
      // Patch the previous slide too, since going back opens its last click.
      ;[no - 1, no].filter(near => near > 0).forEach(getPatchedContext)
      if (!isRouterReady) queuedClicks = 0
      else if (no !== previousNo) queuedClicks = isReplaying ? step : 0
      else if (!clicksContext.value.isMounted) queuedClicks = Math.max(0, queuedClicks + step - previousStep!)
      if (queuedClicks === 0) dropTimer = void clearTimeout(dropTimer)
      else if (hasLocalInput) dropTimer ??= setTimeout(dropQueuedClicks, MAX_QUEUE_MS)
      hasLocalInput = false
    },
    { flush: 'sync', immediate: true },
  )

  watch(
    () => (clicksContext.value.isMounted || isPrintMode.value ? undefined : currentSlideNo.value),
    (loadingSlide, _, onCleanup) => {
      showFooterBanner('slide-loading', '')
      if (loadingSlide === undefined || !isRouterReady) return
      const timer = setTimeout(showFooterBanner, NOTICE_DELAY_MS, 'slide-loading', useMessages('status')('loading'))
      onCleanup(() => clearTimeout(timer))
    },
  )

  watch(
    () => clicksContext.value.isMounted,
    isMounted => {
      if (!isMounted || queuedClicks === 0) return
      let [no, steps] = [currentSlideNo.value, queryClicks.value]
      queuedClicks = 0
      dropTimer = void clearTimeout(dropTimer)
      for (
        let context = getPatchedContext(no);
        context.isMounted && steps > context.total && no < slides.value.length;
        context = getPatchedContext(++no)
      ) {
        steps -= context.total + 1
      }
      if (no === currentSlideNo.value) return
      // Wait until Slidev has clamped the click count.
      setTimeout(() => {
        isReplaying = true
        void Promise.resolve(go(no, steps)).finally(() => (isReplaying = false))
      })
    },
    { flush: 'sync' },
  )
}
