import type { Page } from 'playwright-core'
import type { PageGlobals } from './page/index.ts'

/** Throws if a diagram is over the size limit. Call it before anything else parses the source. */
export async function checkSize(page: Page, source: string): Promise<void> {
  await page.evaluate(source => {
    const { mermaid, assertDiagramSize } = globalThis as unknown as PageGlobals
    return assertDiagramSize(mermaid, source)
  }, source)
}
