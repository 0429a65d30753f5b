import type { InjectionKey } from 'vue'
import { reactive } from 'vue'

/** The clicks that a slide prints without `--with-clicks`: the first on its own page, the others on extra pages. */
export const printClicksBySlide = reactive(new Map<number, readonly number[]>())

/** Like `?print=versions`, for the web editor, which prints without a URL of its own. */
export const PRINTS_VERSIONS_KEY: InjectionKey<boolean> = Symbol('prints versions')
