import type { GeometryFinding } from './geometry.ts'
import { readFileSync } from 'node:fs'
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseSync } from '@slidev/parser'
import { ArticleError } from '#compiler'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { buildSlides } from '../../packages/cli/src/slidev/slidev-process.ts'
import { launchBrowser } from './browser.ts'
import { checkSlideGeometry } from './geometry.ts'
import { serveFolder } from './serve.ts'
import { collectPageErrors } from './walk-deck.ts'

/** What the browser rendered for a deck that combines many articles. */
export interface InspectionReport {
  slides: number
  /** The error message of each article that the compiler rejected. */
  refused: string[]
  dialogs: string[]
  console: string[]
  failed: string[]
  foreign: string[]
  /** Globals that an injected script would have set. */
  traces: string[]
  /** Elements that an article must not be able to create. */
  elements: string[]
  findings: (GeometryFinding & { source: string })[]
  /** The text of all slides. */
  text: string
}

const FORBIDDEN =
  'iframe, object, embed, video, audio, form, input, select, textarea, script, link, ' +
  'canvas, .mermaid, .monaco-editor, .plantuml, [onerror], [onclick], [style*="fixed"]'

/** Lists the articles in a folder of tests/fixtures. */
export async function listFixtureArticles(folder: string): Promise<string[]> {
  const path = new URL(`../fixtures/${folder}/`, import.meta.url).pathname
  return (await readdir(path))
    .filter(file => file.endsWith('.md'))
    .sort()
    .map(file => join(path, file))
}

/** Compiles articles into one deck, builds it, and inspects every slide in a browser. */
export async function inspectArticles(articles: string[]): Promise<InspectionReport> {
  const folder = await mkdtemp(join(tmpdir(), 'podium-hostile-'))
  try {
    const deckFolder = join(folder, 'deck')
    const { text, refused } = await joinDecks(articles, deckFolder)
    const entry = join(deckFolder, 'all.md')
    await writeFile(entry, text)
    const out = join(folder, 'site')
    await buildSlides(entry, out)
    return { ...(await walkSite(out, entry)), refused }
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
}

/** Compiles articles into the text of one deck, which has the first one's headmatter. */
export async function joinDecks(articles: string[], folder: string): Promise<{ text: string; refused: string[] }> {
  await mkdir(folder, { recursive: true })
  const texts: string[] = []
  const refused: string[] = []
  for (const article of articles) {
    try {
      // Some have ambiguous markers on purpose.
      const { entry } = await compileArticle(article, { outDir: folder, allowLeaks: true })
      texts.push(await readFile(entry, 'utf8'))
      await rm(entry)
    } catch (error) {
      if (!(error instanceof ArticleError)) throw error
      refused.push(error.message)
    }
  }
  return { text: texts.join('\n'), refused }
}

async function walkSite(site: string, entry: string): Promise<Omit<InspectionReport, 'refused'>> {
  const { slides } = parseSync(readFileSync(entry, 'utf8'), entry)
  const server = await serveFolder(site)
  const browser = await launchBrowser()
  try {
    const page = await browser.newPage({ viewport: { width: 980, height: 552 }, reducedMotion: 'reduce' })
    const errors = await collectPageErrors(page, server.url)
    const report: Omit<InspectionReport, 'refused'> = {
      slides: slides.length,
      dialogs: [],
      traces: [],
      elements: [],
      findings: [],
      text: '',
      ...errors,
    }
    page.on('dialog', dialog => {
      report.dialogs.push(dialog.message())
      void dialog.dismiss()
    })
    await page.goto(`${server.url}#/1`)
    for (const [i, { frontmatter }] of slides.entries()) {
      await page.evaluate(number => (location.hash = `#/${number}`), i + 1)
      await page.waitForFunction(
        number => {
          const shown = [...document.querySelectorAll<HTMLElement>('#slide-content .slidev-page')].filter(element =>
            element.checkVisibility(),
          )
          return (
            shown.length === 1 &&
            shown[0]!.dataset.slidevNo === String(number) &&
            shown[0]!.querySelector('.slidev-layout') &&
            !document.querySelector('.slidev-slide-loading') &&
            [...shown[0]!.querySelectorAll('img')].every(({ complete }) => complete) &&
            // Layout starts loading the fonts that the slide uses.
            shown[0]!.offsetWidth > 0 &&
            document.fonts.status === 'loaded'
          )
        },
        i + 1,
        { polling: 20 },
      )
      const { elements, text } = await page.evaluate(forbidden => {
        const [slide] = [...document.querySelectorAll<HTMLElement>('#slide-content .slidev-page')].filter(element =>
          element.checkVisibility(),
        )
        return {
          elements: [...slide!.querySelectorAll(forbidden)].map(element => element.outerHTML.slice(0, 100)),
          text: slide!.textContent,
        }
      }, FORBIDDEN)
      report.elements.push(...elements)
      report.text += `${text}\n`
      report.findings.push(
        ...(await checkSlideGeometry(page)).map(finding => ({
          ...finding,
          source: `slide ${i + 1}: ${frontmatter.source}`,
        })),
      )
    }
    report.traces.push(...(await page.evaluate(() => Object.keys(globalThis).filter(name => /pwned|evil/i.test(name)))))
    return report
  } finally {
    await browser.close()
    await server.close()
  }
}
