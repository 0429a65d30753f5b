import type { Page } from 'playwright-core'
import type { PageGlobals } from '../page/index.ts'
import type { RenderedDiagram } from '../svg-utils.ts'
import { convertStateDiagram } from '../convert-state-diagram.ts'
import { escapeLabels } from '../escape-labels.ts'
import { addClasses, isMermaidDrawing } from '../svg-utils.ts'
import { hasStyles } from './syntax.ts'

const RE_CLASS_STATEMENT = /^class .*/gm

function toFlowchart(source: string): string {
  const converted = convertStateDiagram(source)
  // A state can get its class before it is declared, unlike a flowchart's node.
  return escapeLabels(converted ? [converted, ...(converted.match(RE_CLASS_STATEMENT) ?? [])].join('\n') : source)
}

/** A state diagram's styles may be invalid in a flowchart, such as a class named `end`. */
export async function canApplyStyles(page: Page, source: string): Promise<boolean> {
  if (!hasStyles(source)) return true

  return page.evaluate(async chart => {
    const { mermaid } = globalThis as unknown as PageGlobals
    return Boolean(await mermaid.parse(chart, { suppressErrors: true }))
  }, toFlowchart(source))
}

/** Gives a flowchart, state diagram or grid in any of Podium's layouts the styles of its source. */
export async function applyStyles(page: Page, source: string, drawing: RenderedDiagram): Promise<RenderedDiagram> {
  if (!hasStyles(source) || isMermaidDrawing(drawing)) return drawing

  const svg = await page.evaluate(
    async ({ chart, markup }) => {
      const { paintStyles, readStyles } = globalThis as unknown as PageGlobals
      return paintStyles(markup, await readStyles(chart))
    },
    { chart: toFlowchart(source), markup: drawing.svg },
  )
  return addClasses({ ...drawing, svg }, 'painted')
}
