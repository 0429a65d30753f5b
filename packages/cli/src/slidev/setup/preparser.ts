import { basename } from 'node:path'
import process from 'node:process'
import { definePreparserSetup } from '@slidev/types'
import { logProgress } from '../../log/log.ts'
import { createDeckPreparser } from '../deck-preparser.ts'
import { stripLineRange } from '../source-lines.ts'

/** How long Slidev waits for a page during export. Its default of 30 s is too short on a busy machine. */
const EXPORT_TIMEOUT_MS = 600_000

let hasReportedEditor = false

/** Slidev runs the preparser again after every save. */
function reportEditor(path: string): void {
  if (hasReportedEditor) return
  hasReportedEditor = true
  logProgress(
    `${basename(path)}: note: "editor: true" is ignored, because Slidev's side editor can't save these slides. ` +
      'Edit the file in your own editor',
  )
}

/**
 * Adds options to the deck's headmatter. A plain `slidev export` uses the system browser if Playwright's was never
 * downloaded. A site built without notes has no presenter view or presenter buttons. A site with a PDF gets a download
 * button. The side editor is off, because the server's guard rejects its saves.
 */
export default definePreparserSetup(async ({ filepath, headmatter, mode }) => {
  const overrides: Record<string, unknown> = {}
  if (mode === 'dev') {
    overrides.editor = false
    if (headmatter.editor) reportEditor(filepath)
  }
  if (mode === 'export') {
    const { findChromium } = await import('../find-chromium.ts')
    const executablePath = findChromium()
    overrides.export = { timeout: EXPORT_TIMEOUT_MS, ...(executablePath ? { executablePath } : {}) }
  }
  const withoutNotes = mode === 'build' && Boolean(process.env.VITE_PODIUM_READERS)
  if (withoutNotes) overrides.presenter = 'dev'
  // Slidev adds KaTeX's styles only if the deck has a formula or this key.
  if (mode === 'build' && process.env.PODIUM_TEXT_FORMULAS) overrides.katex = headmatter.katex ?? true
  if (mode === 'build' && process.env.VITE_PODIUM_PDF) overrides.download = process.env.VITE_PODIUM_PDF
  let isHeadmatter = true
  return [
    createDeckPreparser(filepath, { withoutNotes }),
    {
      name: 'podium:headmatter',
      async transformSlide(_, frontmatter) {
        if (isHeadmatter) {
          for (const [key, value] of Object.entries(overrides))
            frontmatter[key] = typeof value === 'object' ? { ...value, ...frontmatter[key] } : value
        }
        isHeadmatter = false
        if (mode === 'dev' && 'source' in frontmatter) frontmatter.source = stripLineRange(frontmatter.source)
        return undefined
      },
    },
  ]
})
