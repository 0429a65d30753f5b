import { useNav } from '@slidev/client'

/** The same threshold as on the slide. */
const SWIPE_THRESHOLD_PX = 75

/** Returns listeners that make swipes outside the slide navigate too. */
export function useSwipes() {
  const { next, prev } = useNav()
  let startX = 0
  return {
    pointerdown: ({ clientX }: PointerEvent) => (startX = clientX),
    pointerup({ clientX, pointerType }: PointerEvent) {
      if (pointerType === 'touch' && Math.abs(clientX - startX) > SWIPE_THRESHOLD_PX)
        void (clientX < startX ? next() : prev())
    },
  }
}
