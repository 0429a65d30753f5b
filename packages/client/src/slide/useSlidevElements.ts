import type { InjectionKey } from 'vue'
import { inject } from 'vue'

/**
 * Selectors of Slidev's elements. Defined in `packages/client/src/shared/slidev-internals.ts` and provided by `setup/main.ts`.
 */
export interface SlidevElements {
  /** The current slide. */
  canvas: string
  /** The container that the slide is scaled into. */
  around: string
  /** A page of the print view. */
  printed: string
  /** The slide inside a page. */
  slide: string
}

export const SLIDEV_ELEMENTS_KEY: InjectionKey<SlidevElements> = Symbol('elements of Slidev')

/** Without a provider, the selectors match nothing. */
export function useSlidevElements(): SlidevElements {
  return inject(SLIDEV_ELEMENTS_KEY, { canvas: 'none', around: 'none', printed: 'none', slide: 'none' })
}
