import type { ReadingOptions, ReadingView } from '#compiler'
import type { PagePicture, PageStep, SvgFrame } from './page-picture.ts'
import { listPrintedSteps, parseDrawing } from '#client/pictures'
import { listDrawingSteps, renderDrawingState, scopeDrawingIds } from '#client/prerender'
import { escapeHtml } from '../site/meta-tags.ts'
import { renderDiagramSteps } from './render-diagram-steps.ts'

/** The SVGs of an article by name, including those of hidden slides. */
export interface ArticleSvgs {
  diagrams?: ReadonlyMap<string, SvgFrame>
  drawings?: ReadonlyMap<string, string>
}

export function renderDrawingSteps(svg: string, captions?: readonly string[], altText?: string): PageStep[] {
  const label = escapeHtml(altText ?? '')
  const head = ` xmlns="http://www.w3.org/2000/svg" role="img" aria-label="${label}"><title>${label}</title>`
  const labelled = altText === undefined ? svg : svg.replace('>', () => head)

  return listDrawingSteps(parseDrawing(svg)!, captions).map(step => ({
    ...step,
    frame: { wide: renderDrawingState(labelled, step.frame) },
    altText,
    // The captions are the article's text, which the handout has nowhere else.
    isPrinted: step.isPrinted || Boolean(step.caption),
  }))
}

/** A page may show several steps of a drawing, and the same drawing several times. */
function scopeSteps(steps: PageStep[], scope: string): PageStep[] {
  return steps.map((step, index) => ({
    ...step,
    frame: { wide: scopeDrawingIds(step.frame.wide, `${scope}-${index}`) },
  }))
}

function renderInlineDiagram({ wide, portrait }: SvgFrame, name: string): string {
  const landscape = `<span class="wide">${wide.replaceAll('{id}', `${name}-`)}</span>`
  if (portrait === undefined) return landscape
  return `${landscape}<span class="portrait">${portrait.replaceAll('{id}', `${name}-portrait-`)}</span>`
}

/** Tells the compiler which pictures have steps, and gives it the markup of those that stay in the text. */
export function createPictureLookup({ diagrams, drawings }: ArticleSvgs): Pick<ReadingOptions, 'drawing' | 'hasSteps'> {
  let copies = 0

  return {
    hasSteps(name) {
      const parsed = parseDrawing(drawings?.get(name) ?? diagrams?.get(name)?.wide ?? '')
      return parsed?.captions !== undefined || Number(parsed?.attributes['data-clicks']) > 0
    },
    drawing(name) {
      const drawing = drawings?.get(name)
      const steps = drawing && scopeSteps(renderDrawingSteps(drawing), `inline-${copies++}`)
      if (steps) return listPrintedSteps(steps).map(({ frame }) => frame.wide)

      const diagram = diagrams?.get(name)
      return diagram && renderInlineDiagram(diagram, name)
    },
  }
}

/** Returns the pictures in the public text by ID. */
export function renderFigures(
  { passages }: ReadingView,
  { diagrams, drawings }: ArticleSvgs,
): Map<string, PagePicture> {
  const pictures = new Map<string, PagePicture>()

  for (const { id, name, captions, altText } of passages.flatMap(({ figures = [] }) => figures)) {
    const drawing = drawings?.get(name)
    const diagram = diagrams?.get(name)
    const scope = `figure-${pictures.size}`
    if (drawing) pictures.set(id, { steps: scopeSteps(renderDrawingSteps(drawing, captions, altText), scope) })
    else if (diagram) pictures.set(id, { steps: renderDiagramSteps(diagram, scope) })
  }
  return pictures
}
