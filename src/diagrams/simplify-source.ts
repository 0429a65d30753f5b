import type { Page } from 'playwright-core'
import type { PageGlobals } from './page/index.ts'
import { removeIcons } from './remove-icons.ts'
import { hasStyles } from './styles/syntax.ts'

/** Rewrites what neither renderer can draw: icons and colour functions. */
export async function simplifySource(page: Page, source: string): Promise<string> {
  const text = removeIcons(source)
  if (!hasStyles(text)) return text

  return page.evaluate(code => (globalThis as unknown as PageGlobals).convertColours(code), text)
}
