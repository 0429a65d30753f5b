/** Types for the parts of Slidev's client that Podium uses. They keep the type checker out of Slidev's sources. */
import type { ClicksContext, RenderContext, SlideRoute, SlidevConfig } from '@slidev/types'
import type { ComputedRef, Ref } from 'vue'
import type { Router } from 'vue-router'

export interface SlideContext {
  $clicksContext: ClicksContext
  $clicks: Ref<number>
  $page: Ref<number>
  $renderContext: Ref<RenderContext>
  $frontmatter: Record<string, any>
  $scale: Ref<number>
}

export interface Nav {
  router: Router
  slides: Ref<SlideRoute[]>
  total: ComputedRef<number>
  currentSlideNo: ComputedRef<number>
  currentSlideRoute: ComputedRef<SlideRoute>
  clicks: Ref<number>
  clicksTotal: ComputedRef<number>
  clicksContext: ComputedRef<ClicksContext>
  /** The click count in the URL. */
  queryClicks: Ref<number>
  getPrimaryClicks: (route: SlideRoute) => ClicksContext
  /** Whether the URL refers to a slide. */
  hasPrimarySlide: ComputedRef<boolean>
  hasNext: ComputedRef<boolean>
  hasPrev: ComputedRef<boolean>
  isPrintMode: ComputedRef<boolean>
  isPrintWithClicks: ComputedRef<boolean>
  isEmbedded: ComputedRef<boolean>
  isPresenter: ComputedRef<boolean>
  /** Whether this is the slideshow route. */
  isPlaying: ComputedRef<boolean>
  go: (page: number | string, clicks?: number) => Promise<void>
  next: () => Promise<void>
  prev: () => Promise<void>
}

/** State shared between the windows of a talk. */
export interface SharedState {
  page: number
  clicks: number
  clicksTotal: number
  timer: { status: 'stopped' | 'running' | 'paused'; slides: object; startedAt: number; pausedAt: number }
  /** The presenter's pointer, in percent of the slide. */
  cursor?: { x: number; y: number; style?: 'cursor' | 'laser' }
  /** Sends a partial update. Available only in dev. */
  $patch?: (some: Partial<SharedState>) => Promise<unknown>
}
export const sharedState: SharedState
export const slidesTitle: string
/** Whether a window broadcasts and follows navigation. From `state/storage.ts`. */
type SyncDirections = Record<'viewerSend' | 'viewerReceive' | 'presenterSend' | 'presenterReceive', boolean>
export const syncDirections: Ref<SyncDirections>
/** The focused element, which decides whether shortcuts are on. From `state/storage.ts`. */
export const activeElement: Ref<HTMLElement | null | undefined>
export const configs: SlidevConfig & { htmlAttrs?: Record<string, string> }
export function useSlideContext(): SlideContext
export function useNav(): Nav
export function useIsSlideActive(): ComputedRef<boolean>
export function useDarkMode(): { isDark: Ref<boolean>; toggleDark: () => void }

declare global {
  /** Defined by Slidev: true in dev, false in a build. */
  const __DEV__: boolean
  /** Defined by Slidev: whether the presenter view is enabled. */
  const __SLIDEV_FEATURE_PRESENTER__: boolean
}
