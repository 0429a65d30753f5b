import type { SlidevData } from '@slidev/types'
import type { PrintView, PrintViewOptions } from './pdf/export-pdf.ts'
import { SLIDEV_SELECTORS } from '#client/slidev'
import { listPageIds } from './screenshot.ts'

/** Returns the click that each of a slide's printed pages shows. A slide that isn't printed has none. */
export type PageClicks = (slide: SlidevData['slides'][number]) => number[]

/** Runs in the page, which may be a built site. slide-top.vue sets the attribute. */
function listPrintedSteps(printed: string): [slide: number, clicks: number[]][] {
  return Array.from(document.querySelectorAll<HTMLElement>(`${printed} [data-print-clicks]`), element => [
    Number.parseInt(element.closest(printed)!.id),
    element.dataset.printClicks!.split(',').map(Number),
  ])
}

/** Reads the pages of the print view. Their IDs start with the slide's number and its click from 1, as in `007-03`. */
export async function readPageClicks(view: PrintView, { withClicks }: PrintViewOptions): Promise<PageClicks> {
  const ids = await listPageIds(view.page)
  const steps = new Map(await view.page.evaluate(listPrintedSteps, SLIDEV_SELECTORS.printed))

  return ({ index, frontmatter }) =>
    ids
      .filter(id => Number.parseInt(id) === index + 1)
      .map((id, page) => {
        if (withClicks) return Number.parseInt(id.split('-')[1]!) - 1
        // Without steps, a slide has a second page only for its answer, which follows the choices.
        return steps.get(index + 1)?.[page] ?? Number(frontmatter.itemClicks ?? 0)
      })
}
