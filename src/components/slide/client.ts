import type { ComputedRef } from 'vue'
import type { Nav, SlideContext } from '../slidev-client.d.ts'

interface Client {
  configs: { htmlAttrs?: Record<string, string>, author?: string }
  useIsSlideActive: () => ComputedRef<boolean>
  useNav: () => Nav
  useSlideContext: () => SlideContext
}

/**
 * What layouts and components use of Slidev's client. They don't import it: it reaches the list of all slides, and each
 * slide its layout, so that a page would fetch all slides again when a word of one changes.
 */
let client: Client

/** Hands over Slidev's client, as the page starts. */
export function offerClient(slidev: Client): void {
  client = slidev
}

/** The deck's configuration. */
export const configs = (): Client['configs'] => client.configs
export const useIsSlideActive: Client['useIsSlideActive'] = () => client.useIsSlideActive()
export const useNav: Client['useNav'] = () => client.useNav()
export const useSlideContext: Client['useSlideContext'] = () => client.useSlideContext()
