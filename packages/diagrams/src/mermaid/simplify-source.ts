import type { Page } from 'playwright-core'
import type { DiagramIcons } from './pack-icons.ts'
import type { PageGlobals } from './page/index.ts'
import { removeIcons } from './remove-icons.ts'
import { hasStyles } from './styles/syntax.ts'

/** Rewrites what neither renderer can draw: colour functions, and the icons that aren't among `installed`. */
export async function simplifySource(page: Page, source: string, installed?: DiagramIcons): Promise<string> {
  const icons = installed?.icons ?? {}
  const names = Object.keys(icons)
  if (names.length > 0) await page.evaluate(icons => (globalThis as unknown as PageGlobals).registerIcons(icons), icons)

  const text = removeIcons(source, names)
  if (!hasStyles(text)) return text

  return page.evaluate(code => (globalThis as unknown as PageGlobals).convertColours(code), text)
}
