import { reactive } from 'vue'

/** The clicks that a slide prints without `--with-clicks`: the first on its own page, the others on extra pages. */
export const printClicksBySlide = reactive(new Map<number, readonly number[]>())

/** Returns a plain copy, for an export that reads it from outside the page. */
export function listPrintClicks(): [slide: number, clicks: number[]][] {
  return Array.from(printClicksBySlide, ([slide, clicks]) => [slide, [...clicks]])
}
