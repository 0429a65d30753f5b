/**
 * Slidev numbers a slide's clicks once, when it mounts, but a scene may learn its length later. This wraps the slide's
 * clicks context, so that the relative clicks after a scene move with its end.
 */
import type { ClicksContext, ClicksElement, ClicksInfo, RawSingleAtValue } from '@slidev/types'
import { computed } from 'vue'

interface ClicksTracker {
  /** For each scene so far, how many clicks it has gained since it was registered. */
  growths: Set<() => number>
  /** The last click of everything that was registered. */
  maxima: Map<ClicksElement, () => number>
}

export interface ResizableClicks {
  info: ClicksInfo | null
  /** Call it after the size changed, to update the slide's total. */
  update: () => void
  unregister: () => void
}

/** A context outlives its slide's components, so it is wrapped only once. */
const trackers = new WeakMap<ClicksContext, ClicksTracker>()

/** As in Slidev, a bare `v-click` means `+1`. */
function isRelative(at: RawSingleAtValue): boolean {
  return typeof at === 'string' ? /^(?:[+-]|true$)/.test(at) : (at ?? true) === true
}

function shiftClicks(info: ClicksInfo, getShift: () => number, hasFixedEnd = false): ClicksInfo {
  const getEndShift = hasFixedEnd ? () => 0 : getShift
  const currentOffset = computed(() => info.currentOffset.value - getShift())

  return {
    get start() {
      return info.start + getShift()
    },
    get end() {
      return info.end + getEndShift()
    },
    get max() {
      return info.max + getEndShift()
    },
    delta: info.delta,
    currentOffset,
    isCurrent: computed(() => currentOffset.value === 0),
    isActive: computed(
      () => currentOffset.value >= 0 && info.start + info.currentOffset.value < info.end + getEndShift(),
    ),
  }
}

function trackClicks(context: ClicksContext): ClicksTracker {
  const { calculateSince, calculateRange, register, unregister } = context
  const tracker: ClicksTracker = { growths: new Set(), maxima: new Map() }

  /** Only the scenes that are registered by now come before the caller. */
  function createShift(): () => number {
    const growths = [...tracker.growths]
    return () => growths.reduce((sum, getGrowth) => sum + getGrowth(), 0)
  }

  context.calculateSince = (at, size) => {
    const info = calculateSince.call(context, at, size)
    return info && isRelative(at) ? shiftClicks(info, createShift()) : info
  }
  context.calculateRange = at => {
    const info = calculateRange.call(context, at)
    return info && at && isRelative(at[0]) ? shiftClicks(info, createShift(), !isRelative(at[1])) : info
  }
  context.register = (element, info) => {
    register.call(context, element, info)
    // <VClickGap> calculates its clicks itself.
    const getShift = info && 'start' in info ? () => 0 : createShift()
    if (info) tracker.maxima.set(element, () => info.max + getShift())
  }
  context.unregister = element => {
    unregister.call(context, element)
    tracker.maxima.delete(element)
  }

  trackers.set(context, tracker)
  return tracker
}

/** Claims a number of clicks that may change, starting at `at`. */
export function registerResizableClicks(
  context: ClicksContext,
  id: string,
  at: string | number,
  getSize: () => number,
): ResizableClicks {
  const { growths, maxima } = trackers.get(context) ?? trackClicks(context)
  const initialSize = getSize()
  const getGrowth = () => getSize() - initialSize

  const info = context.calculateSince(at, initialSize)
  context.register(id, info)
  if (info) maxima.set(id, () => info.max + getGrowth())
  if (isRelative(at)) growths.add(getGrowth)

  return {
    info,
    update: () => maxima.forEach((getMax, element) => context.maxMap.set(element, getMax())),
    unregister() {
      context.unregister(id)
      growths.delete(getGrowth)
    },
  }
}
