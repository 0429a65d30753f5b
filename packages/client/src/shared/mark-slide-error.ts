import type { ComponentPublicInstance } from 'vue'
import { nextTick } from 'vue'
import { SLIDEV_SELECTORS } from './slidev-internals.ts'

/** Records a component's error on its page of the print view, where the export reads it. */
export async function markSlideError(error: unknown, instance: ComponentPublicInstance | null): Promise<void> {
  // A component that fails during its setup isn't in the document yet.
  await nextTick()

  for (let current = instance; current; current = current.$parent) {
    const page = (current.$el as Node | null)?.parentElement?.closest<HTMLElement>(SLIDEV_SELECTORS.printed)
    if (!page) continue

    page.dataset.slideError ??= String(error)
    return
  }
}
