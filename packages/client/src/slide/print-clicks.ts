import { reactive } from 'vue'

/** The clicks that a slide prints without `--with-clicks`: the first on its own page, the others on extra pages. */
export const printClicksBySlide = reactive(new Map<number, readonly number[]>())
