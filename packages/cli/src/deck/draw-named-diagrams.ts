import type { Page } from 'playwright-core'
import type { RenderedDiagram } from '#diagrams/render'
import type { DiagramSource } from './find-stale-diagrams.ts'
import { writeFile } from 'node:fs/promises'
import { join, relative } from 'node:path'
import { UserError } from '#base/errors'
import { projectRoot } from '#base/paths'
import { preparePage } from '#diagrams/browser'
import {
  addUnfoldAnimation,
  applyStyles,
  checkSize,
  drawFlowchart,
  drawSequence,
  findIgnoredDirection,
  isSequence,
  MIN_FONT_SIZE,
  parseSequence,
  renderPortraitDiagram,
  unfoldsByStep,
} from '#diagrams/render'
import { parseSteps } from '#diagrams/source'
import { launchChromium } from '../browser/chromium.ts'
import { writeAtomically } from '../safe-write/atomic-write.ts'
import { hashDiagramSource } from './find-stale-diagrams.ts'
import { describeMermaidError } from './render-diagrams.ts'

async function renderSource(page: Page, source: DiagramSource): Promise<RenderedDiagram> {
  const { text, isPortrait } = source
  await checkSize(page, text)

  const hash = hashDiagramSource(source)
  if (isPortrait) {
    const portrait = await renderPortraitDiagram(page, text, hash, true)
    if (!portrait) {
      throw new UserError(`too wide for a phone. Define its portrait rows with %% portrait`)
    }
    return portrait
  }
  const [drawing, more] = isSequence(text)
    ? drawSequence(await parseSequence(page, text), hash, parseSteps(text))
    : [await drawFlowchart(page, text, { hash, isBuiltIn: true })]
  if (!drawing || more) {
    const reason = more
      ? 'too long for one slide. Split the diagram'
      : 'unsupported shape. See packages/diagrams/src/mermaid/shapes.ts for the supported ones'
    throw new UserError(`${reason}`)
  }
  if (drawing.minFontSize < MIN_FONT_SIZE) {
    throw new UserError(
      `the text is ${drawing.minFontSize.toFixed(1)} px on the slide, below the minimum of ${MIN_FONT_SIZE}. ` +
        'Use fewer nodes per row, or shorter labels',
    )
  }
  if (!/<title[^>]*>[^<]/.test(drawing.svg) || !/<desc[^>]*>[^<]/.test(drawing.svg))
    throw new UserError(`accTitle or accDescr is missing. Screen readers need both`)

  const notice = drawing.notice ?? (await findIgnoredDirection(page, text, drawing))
  const styled = await applyStyles(page, text, { ...drawing, notice })
  if (!unfoldsByStep(text)) return styled

  const [unfolding] = await addUnfoldAnimation(page, text, [styled])
  return unfolding!
}

/** Each message starts with its file. */
export interface DiagramMessages {
  problems: string[]
  notices: string[]
}

/** Writes the SVG of each diagram. One that fails keeps its previous SVG. */
export async function drawNamedDiagrams(
  sources: DiagramSource[],
  onDrawn?: (path: string, minFontSize: number) => void,
): Promise<DiagramMessages> {
  const problems = new Map<string, string>()
  const notices: string[] = []
  await using browser = await launchChromium()
  const page = await browser.newPage()
  await preparePage(page)
  for (const source of sources) {
    const file = relative(projectRoot, join(source.drawing, `../../${source.name.replace('.upright', '')}.mmd`))
    try {
      const { svg, minFontSize, notice } = await renderSource(page, source)
      await writeAtomically(source.drawing, draft => writeFile(draft, svg))
      if (notice) notices.push(`${file}:${notice.line + 1}: ${notice.message}`)
      onDrawn?.(source.drawing, minFontSize)
    } catch (error) {
      const { message } = error as Error
      const { problem, line } = describeMermaidError(message, source.text)
      if (!problems.has(file))
        problems.set(file, error instanceof UserError ? `${file}: ${message}` : `${file}:${line + 1}: ${problem}`)
    }
  }
  return { problems: [...problems.values()], notices }
}
