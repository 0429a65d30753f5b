import type { Component, ComputedRef } from 'vue'
import type { Nav, SlideContext } from '../slidev-client.d.ts'

interface SlidevClient {
  configs: { htmlAttrs?: Record<string, string>; author?: string }
  GlobalTop?: Component
  useIsSlideActive: () => ComputedRef<boolean>
  useNav: () => Nav
  useSlideContext: () => SlideContext
}

/**
 * The parts of Slidev's client that layouts and components use. They are injected because the client imports every
 * slide and each slide imports its layout, so a direct import would reload all slides on every edit.
 */
let client: SlidevClient

/** Called once at startup. */
export function provideSlidevClient(slidev: SlidevClient): void {
  client = slidev
}

/** The deck's configuration. */
export const configs = (): SlidevClient['configs'] => client.configs
/** The `global-top.vue` layers. Only Slidev has them. */
export const getGlobalTop = (): Component | undefined => client.GlobalTop
export const useIsSlideActive: SlidevClient['useIsSlideActive'] = () => client.useIsSlideActive()
export const useNav: SlidevClient['useNav'] = () => client.useNav()
export const useSlideContext: SlidevClient['useSlideContext'] = () => client.useSlideContext()
