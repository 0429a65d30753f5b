import process from 'node:process'
import { definePreparserSetup } from '@slidev/types'
import { withoutLines } from '../src/slidev/article-lines.ts'

/**
 * How long Slidev waits for a page of its print, in ms;
 * its own half minute is too short for a machine that has other work.
 */
const PATIENCE = 600_000

/**
 * What Slidev is told of a deck beside its headmatter. A plain `slidev export` uses the browser that the machine has,
 * where Playwright's own was never downloaded; a site without notes has no presenter's view, nor its
 * buttons, and one with a PDF beside it a button for that.
 */
export default definePreparserSetup(async ({ mode }) => {
  const told: Record<string, unknown> = {}
  if (mode === 'export') {
    const { findChromium } = await import('../src/slidev/find-chromium.ts')
    const executablePath = findChromium()
    told.export = { timeout: PATIENCE, ...(executablePath ? { executablePath } : {}) }
  }
  if (mode === 'build' && process.env.VITE_PODIUM_READERS)
    told.presenter = 'dev'
  if (mode === 'build' && process.env.VITE_PODIUM_PDF)
    told.download = process.env.VITE_PODIUM_PDF
  let isHead = true
  return [{
    name: 'podium:told',
    async transformSlide(_, frontmatter) {
      if (isHead) {
        for (const [key, value] of Object.entries(told))
          frontmatter[key] = typeof value === 'object' ? { ...value, ...frontmatter[key] } : value
      }
      isHead = false
      if (mode === 'dev' && 'source' in frontmatter)
        frontmatter.source = withoutLines(frontmatter.source)
      return undefined
    },
  }]
})
