import type { ClicksContext } from '@slidev/types'
import { useNav } from '@slidev/client'
import { watch } from 'vue'

/** What Slidev calls the last step of a slide, however many it has. */
const LAST = 999_999

/**
 * Lets a step count on the slide on which it was taken. As long as a slide is loading nobody knows how many steps it
 * has: Slidev takes them for none, so that Space leads past the whole scene, and the way back to its first step. Here
 * they are unknown, and what was pressed meanwhile is done once the slide is there: the same keys lead to the same
 * place on a slow machine and on a fast one.
 */
export function keepLoadingSteps(): void {
  const { clicksContext, currentSlideNo, getPrimaryClicks, go, queryClicks, router, slides } = useNav()
  const known = new WeakSet<ClicksContext>()

  function contextOf(no: number): ClicksContext {
    const context = getPrimaryClicks(slides.value[no - 1]!)
    if (known.has(context))
      return context
    known.add(context)
    const total = Object.getOwnPropertyDescriptor(context, 'total')!.get!
    const unknown = () => currentSlideNo.value !== no ? LAST : queryClicks.value < LAST ? queryClicks.value + 1 : 0
    return Object.defineProperty(context, 'total', { get: () => total() || (context.isMounted ? 0 : unknown()) })
  }

  /** Steps that were taken on a slide that isn't there yet. */
  let waiting = 0
  let isGoingOn = false
  /**
   * An address may name more steps than its slide has, such as one of an earlier talk:
   * it leads to the last, not to the next slide.
   */
  let isOpen = false
  void router.isReady().then(() => isOpen = true)
  watch([currentSlideNo, queryClicks], ([no, step], [before, last]) => {
    // The one before, too: the way back leads to its last step.
    [no - 1, no].filter(near => near > 0).forEach(contextOf)
    if (!isOpen)
      waiting = 0
    else if (no !== before)
      waiting = isGoingOn ? step : 0
    else if (!clicksContext.value.isMounted)
      waiting = Math.max(0, waiting + step - last!)
  }, { flush: 'sync', immediate: true })

  watch(() => clicksContext.value.isMounted, (isMounted) => {
    if (!isMounted || waiting === 0)
      return
    let [no, steps] = [currentSlideNo.value, queryClicks.value]
    waiting = 0
    for (
      let context = contextOf(no);
      context.isMounted && steps > context.total && no < slides.value.length;
      context = contextOf(++no)
    ) {
      steps -= context.total + 1
    }
    if (no === currentSlideNo.value)
      return
    // After Slidev has cut the number of steps to those that there are.
    setTimeout(async () => {
      isGoingOn = true
      await go(no, steps)
      isGoingOn = false
    })
  }, { flush: 'sync' })
}
