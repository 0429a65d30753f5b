import type { Ref } from 'vue'
import { useWindowSize } from '@vueuse/core'
import { computed } from 'vue'

/** Sizes in px of the two drawings of a cluster. The portrait one grows with its content. */
const LANDSCAPE = { width: 868, height: 366 }
const PORTRAIT_WIDTH = 404
/** In a narrower column, the labels of the landscape drawing are too small to read. */
const MIN_LANDSCAPE_COLUMN = 580
/** A lower window has no room for the goal above the drawing. */
const MIN_FIXED_HEIGHT = 560
/** The site's header, the tabs, the playback bar and the drawing's margins. */
const BARS_HEIGHT = 132
/** A long hint shrinks the drawing to this, and then scrolls. */
const MIN_ZOOM = 0.6

/** Divides the window between the terminal and the cluster. Only the cluster's drawing is scaled. */
export function useWorkspaceLayout(headingHeight?: Readonly<Ref<number>>) {
  const { width, height } = useWindowSize()
  /** One pane at a time. */
  const isPhone = computed(() => width.value < (width.value > height.value ? 560 : 720))
  /** Fits 80 columns, in a larger font on a large screen. */
  const terminalWidth = computed(() => Math.min(width.value >= 1700 ? 780 : 670, width.value / 2))
  const columnWidth = computed(() => width.value - (isPhone.value ? 0 : terminalWidth.value))
  const isTall = computed(() => isPhone.value || columnWidth.value < MIN_LANDSCAPE_COLUMN)
  /** The goal and the cluster scroll together. */
  const isScrolling = computed(() => !isPhone.value && (isTall.value || height.value < MIN_FIXED_HEIGHT))
  const zoom = computed(() => {
    if (isTall.value) return Math.min(1.1, (columnWidth.value - 24) / PORTRAIT_WIDTH)
    const widthZoom = (columnWidth.value - 40) / LANDSCAPE.width
    if (isScrolling.value) return Math.min(widthZoom, 1)
    const freeHeight = Math.min(height.value / 2, height.value - BARS_HEIGHT - (headingHeight?.value ?? 0))
    return Math.min(widthZoom, Math.max(MIN_ZOOM, freeHeight / LANDSCAPE.height))
  })
  return { isPhone, isTall, isScrolling, terminalWidth, zoom }
}
