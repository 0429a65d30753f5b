import type { Page } from 'playwright-core'
import type { DiagramSource } from '../src/diagrams/find-stale-diagrams.ts'
import type { RenderedDiagram } from '../src/diagrams/svg-utils.ts'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, relative } from 'node:path'
import process from 'node:process'
import { launchChromium } from '../src/build/chromium.ts'
import { drawFlowchart } from '../src/diagrams/draw-flowchart.ts'
import { isStale, listDiagramSources, listOrphanedDrawings } from '../src/diagrams/find-stale-diagrams.ts'
import { layOutFlowchart } from '../src/diagrams/layout.ts'
import { parseSteps } from '../src/diagrams/parse-highlight-steps.ts'
import { renderPortraitDiagram } from '../src/diagrams/portrait/render.ts'
import { preparePage } from '../src/diagrams/prepare-page.ts'
import { drawSequence } from '../src/diagrams/sequence/draw.ts'
import { isSequence, parseSequence } from '../src/diagrams/sequence/parse.ts'
import { MIN_FONT_SIZE } from '../src/diagrams/svg-utils.ts'
import { UserError } from '../src/errors.ts'

const usage = `Usage: npm run diagrams [-- --check | --all]
Render the Mermaid diagrams whose SVG is missing or out of date to talk/diagrams/drawn/.
  --all    Render all diagrams
  --check  Write nothing. List the outdated diagrams and exit with code 1`

async function renderSource(page: Page, { name, text, hash, isPortrait }: DiagramSource): Promise<RenderedDiagram> {
  if (isPortrait) {
    const portrait = await renderPortraitDiagram(page, text, hash, true)
    if (!portrait) {
      throw new UserError(
        `diagrams/${name.replace('.upright', '')}.mmd: too wide for a phone. Define its portrait rows with %% portrait`,
      )
    }
    return portrait
  }
  const layout = isSequence(text) ? undefined : await layOutFlowchart(page, text)
  const [drawing, more] = layout
    ? [drawFlowchart(layout, text, hash)]
    : isSequence(text)
      ? drawSequence(await parseSequence(page, text), hash, parseSteps(text))
      : []
  if (!drawing || more) {
    const reason = more
      ? 'too long for one slide. Split the diagram'
      : 'unsupported shape. See src/diagrams/shapes.ts for the supported ones'
    throw new UserError(`diagrams/${name}.mmd: ${reason}`)
  }
  if (drawing.minFontSize < MIN_FONT_SIZE) {
    throw new UserError(
      `diagrams/${name}.mmd: the text is ${drawing.minFontSize.toFixed(1)} px on the slide, below the minimum of ${MIN_FONT_SIZE}. ` +
        'Use fewer nodes per row, or shorter labels',
    )
  }
  if (!/<title[^>]*>[^<]/.test(drawing.svg) || !/<desc[^>]*>[^<]/.test(drawing.svg))
    throw new UserError(`diagrams/${name}.mmd: accTitle or accDescr is missing. Screen readers need both`)
  return drawing
}

async function renderAll(sources: DiagramSource[]): Promise<void> {
  const browser = await launchChromium()
  try {
    const page = await browser.newPage()
    await preparePage(page)
    for (const source of sources) {
      const { svg, minFontSize: type } = await renderSource(page, source)
      mkdirSync(dirname(source.drawing), { recursive: true })
      writeFileSync(source.drawing, svg)
      console.log(`${relative('.', source.drawing)}  font size ${type.toFixed(1)} px`)
    }
  } finally {
    await browser.close()
  }
}

async function main(args: string[]): Promise<number> {
  const unknown = args.find(arg => !['--all', '--check', '--help'].includes(arg))
  if (unknown || args.includes('--help')) {
    console.log(unknown ? `Unknown option ${unknown}\n${usage}` : usage)
    return unknown ? 1 : 0
  }
  const sources = listDiagramSources()
  const stale = args.includes('--all') ? sources : sources.filter(isStale)
  const orphaned = listOrphanedDrawings()
  if (args.includes('--check')) {
    for (const { name } of stale) console.error(`diagrams/${name}.mmd: its SVG is out of date. Run npm run diagrams`)
    for (const file of orphaned) console.error(`${relative('.', file)}: this SVG has no source. Run npm run diagrams`)
    return stale.length || orphaned.length ? 1 : 0
  }
  for (const file of orphaned) rmSync(file)
  if (stale.length) await renderAll(stale)
  return 0
}

try {
  process.exitCode = await main(process.argv.slice(2))
} catch (error) {
  console.error((error as Error).message)
  process.exitCode = 1
}
