/** A stand-in for the context that Slidev gives each slide. */
import type { InjectionKey, Ref } from 'vue'
import { computed, provide, ref, shallowReactive, toRef } from 'vue'

export interface ClicksContext {
  current: number
  readonly total: number
  readonly currentOffset: number
  calculateSince: (at: string | number, size?: number) => object
  register: (id: string, info: { max: number; delta: number }) => void
  unregister: (id: string) => void
}

/** Counts the clicks of one slide, like Slidev's composables/useClicks.ts. */
export function createClicksContext(current: Ref<number>): ClicksContext {
  const sizes = shallowReactive(new Map<string, number>())
  const maxima = shallowReactive(new Map<string, number>())
  return {
    get current() {
      return Math.min(current.value, this.total)
    },
    get total() {
      return Math.max(0, ...maxima.values())
    },
    get currentOffset() {
      return [...sizes.values()].reduce((sum, size) => sum + size, 0)
    },
    calculateSince(at, size = 1) {
      const start = typeof at === 'string' ? this.currentOffset + Number(at) : at
      return {
        start,
        end: Infinity,
        max: start + size - 1,
        delta: typeof at === 'string' ? Number(at) + size - 1 : 0,
        currentOffset: computed(() => current.value - start),
        isCurrent: computed(() => current.value === start),
        isActive: computed(() => current.value >= start),
      }
    },
    register(id, { max, delta }) {
      sizes.set(id, delta)
      maxima.set(id, max)
    },
    unregister(id) {
      sizes.delete(id)
      maxima.delete(id)
    },
  }
}

/** Slidev's render contexts. `overview` and `print` reveal all clicks at once. */
export type RenderContext = 'slide' | 'previewNext' | 'overview' | 'print'

/** The context that Slidev provides to each slide. */
export interface SlideContext {
  $clicksContext: ClicksContext
  $clicks: Readonly<Ref<number>>
  $page: Ref<number>
  $renderContext: Ref<string>
  $frontmatter: Record<string, unknown>
  $scale: Ref<number>
}
export const slideContextKey: InjectionKey<SlideContext> = Symbol('slide')

interface SlideOptions {
  /** One-based. */
  no: Ref<number>
  /** May exceed the slide's clicks. */
  click: Ref<number>
  renderContext: RenderContext
  frontmatter: Record<string, unknown>
}

/** Provides a slide's context to the current component's descendants, which register their clicks in the result. */
export function provideSlideContext({ no, click, renderContext, frontmatter }: SlideOptions): ClicksContext {
  const clicks = createClicksContext(click)
  provide(slideContextKey, {
    $clicksContext: clicks,
    $clicks: toRef(() => clicks.current),
    $page: no,
    $renderContext: ref(renderContext),
    $frontmatter: frontmatter,
    $scale: ref(1),
  })
  return clicks
}
