import type { ClicksContext } from '@slidev/types'
import type { RouteLocationNormalized as Route } from 'vue-router'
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

/** Slidev assumes that a loading slide has no clicks, so Space would skip a scene, and going back would land on its first step. */
function assumeClicksWhileLoading(): void {
  const { currentSlideNo, getPrimaryClicks, queryClicks, slides } = useNav()
  const patchedContexts = new WeakSet<ClicksContext>()

  function patchContext(no: number): void {
    const context = getPrimaryClicks(slides.value[no - 1]!)
    if (patchedContexts.has(context)) return
    patchedContexts.add(context)

    const getTotal = Object.getOwnPropertyDescriptor(context, 'total')!.get!
    const getProvisionalTotal = () =>
      currentSlideNo.value !== no ? CLICKS_MAX : queryClicks.value < CLICKS_MAX ? queryClicks.value + 1 : 0
    Object.defineProperty(context, 'total', {
      get: () => getTotal() || (context.isMounted ? 0 : getProvisionalTotal()),
    })
  }

  // Patch the previous slide too, since going back opens its last click.
  watch([currentSlideNo, queryClicks], ([no]) => [no - 1, no].filter(near => near > 0).forEach(patchContext), {
    flush: 'sync',
    immediate: true,
  })
}

function showNoticeWhileLoading(): void {
  const { clicksContext, currentSlideNo, isPrintMode, router } = useNav()
  let isRouterReady = false
  void router.isReady().then(() => (isRouterReady = true))

  watch(
    () => (clicksContext.value.isMounted || isPrintMode.value ? undefined : currentSlideNo.value),
    (loadingSlide, _, onCleanup) => {
      showFooterBanner('slide-loading', '')
      if (loadingSlide === undefined || !isRouterReady) return
      const timer = setTimeout(showFooterBanner, NOTICE_DELAY_MS, 'slide-loading', useMessages('status')('loading'))
      onCleanup(() => clearTimeout(timer))
    },
  )
}

function isNextClick(to: Route, from: Route): boolean {
  return to.path === from.path && Number(to.query.clicks) === Number(from.query.clicks ?? 0) + 1
}

/**
 * Queues the clicks that are made while a slide is loading, and applies the recent ones once it is mounted. They stay
 * out of the route until then, so dropping one moves no window backwards.
 */
export function queueClicksWhileLoading(): void {
  const { clicksContext, currentSlideNo, next, queryClicks, router } = useNav()
  /** When each click was made. A busy page handles an event much later. */
  let queue: number[] = []
  /** Undefined if the next navigation only follows another window. */
  let inputTime: number | undefined
  let isReplaying = false

  function guardNavigation(to: Route, from: Route): boolean {
    const clickTime = !clicksContext.value.isMounted && isNextClick(to, from) ? inputTime : undefined
    if (clickTime !== undefined) queue.push(clickTime)
    else if (!isReplaying) queue = []

    inputTime = undefined
    isReplaying = false
    return clickTime === undefined
  }

  /** Takes one step, which triggers this again. */
  function replayClick(): void {
    if (!clicksContext.value.isMounted) return

    queue = queue.filter(time => performance.now() - time < MAX_QUEUE_MS)
    isReplaying = queue.shift() !== undefined
    if (isReplaying) void next()
  }

  assumeClicksWhileLoading()
  showNoticeWhileLoading()
  for (const type of ['keydown', 'pointerdown']) addEventListener(type, event => (inputTime = event.timeStamp), true)
  router.beforeEach(guardNavigation)
  watch([() => clicksContext.value.isMounted, currentSlideNo, queryClicks], replayClick, { flush: 'post' })
}
