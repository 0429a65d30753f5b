/** Runs in a browser page: shows an example as stock Mermaid, an article and the addon draw it. */
import type { DiagramElements } from '#unfold'
import { createUnfoldAnimation, groupMovesByLine, showStep } from '#unfold'
import { applyColourScheme } from '#unfold/colors'
import { readDiagram } from '#unfold/mermaid'
import { renderUnfoldingDiagram } from '#unfold/render'
import { collectDiagramElements } from '../../../packages/client/src/diagram/collect-elements.ts'
import { parseDrawing } from '../../../packages/client/src/drawing-registry.ts'
import {
  findFaintLabels,
  readAuthorFills,
  readAuthorPaints,
  readLabels,
  readPaints,
  readShapeColours,
} from './inspect.ts'

export interface View {
  /** The labels before the first click and after each. */
  steps: string[][]
  /** Labels that are hard to read at any click. */
  faint: string[]
  colours: string[]
}

export interface Comparison {
  stock: string[]
  /** The title that stock Mermaid shows. */
  title: string[]
  /** The author's colours that stock Mermaid shows: anywhere, and on each node. */
  fills: string[]
  /** The zero-based source line of each click. */
  clickLines: number[]
  views: Record<string, View>
}

const { mermaid } = globalThis as any
const read = (code: string): ReturnType<typeof readDiagram> => readDiagram(mermaid, code)
let count = 0

function addCell(row: Element, isDark: boolean): HTMLElement {
  const cell = row.appendChild(document.createElement('div'))
  cell.className = isDark ? 'cell night' : 'cell'
  return cell
}

function inspect(svg: Element, drawings: DiagramElements[], paper: string): View {
  const view: View = { steps: [], faint: [], colours: [] }
  for (let step = 0; step < (drawings[0]?.animation.steps.length ?? 1); step++) {
    for (const drawing of drawings) showStep(drawing, step, 'none')
    for (const animation of svg.getAnimations({ subtree: true })) {
      if (animation instanceof CSSTransition) animation.finish()
    }
    view.steps.push(readLabels(svg))
    view.faint.push(...findFaintLabels(svg, paper))
  }
  return { ...view, faint: [...new Set(view.faint)], colours: [...readShapeColours(svg), ...readPaints(svg)] }
}

/** A long sequence has several slides. Their steps are joined as if earlier slides stayed visible. */
function showArticle(cell: HTMLElement, slides: string[], isDark: boolean): View {
  const views = slides.map(markup => {
    cell.innerHTML = markup.replaceAll('{id}', `article${count++}-`)
    const svg = cell.querySelector('svg')!
    const { animation } = parseDrawing(markup)!
    svg.classList.toggle('unfolds', animation !== undefined)
    return inspect(svg, animation ? collectDiagramElements(svg, animation) : [], isDark ? '#111417' : '#fbfaf7')
  })
  return views.reduce((all, { steps, faint, colours }) => ({
    steps: [...all.steps, ...steps.slice(1).map(labels => [...all.steps.at(-1)!, ...labels])],
    faint: [...all.faint, ...faint],
    colours: [...all.colours, ...colours],
  }))
}

async function compare(name: string, code: string, slides: string[]): Promise<Comparison> {
  const row = document.createElement('section')
  row.dataset.name = name
  document.body.prepend(row)
  const stock = addCell(row, false).attachShadow({ mode: 'open' })
  stock.innerHTML = `<style>svg { max-height: 100% }</style>${(await mermaid.render(`stock${count++}`, code)).svg}`
  const stockSvg = stock.querySelector('svg')!
  const parsed = await read(code)
  const byLine = parsed ? await groupMovesByLine(code.split('\n'), parsed, read) : []
  const result: Comparison = {
    stock: readLabels(stockSvg),
    title: readLabels(stockSvg).filter(label => code.includes(`title: ${label}`) || code.includes(`title ${label}`)),
    fills: [
      ...readAuthorFills(code).filter(fill => readShapeColours(stockSvg).includes(fill)),
      ...readAuthorPaints(stockSvg),
    ],
    clickLines: byLine.flatMap((moves, line) => (moves.length > 0 ? [line] : [])),
    views: {},
  }
  for (const isDark of [false, true])
    result.views[`article ${isDark ? 'dark' : 'light'}`] = showArticle(addCell(row, isDark), slides, isDark)
  // Without an animation, the addon leaves the diagram to Slidev.
  const animation = await createUnfoldAnimation(code, undefined, read)
  for (const isDark of animation ? [false, true] : []) {
    const cell = addCell(row, isDark)
    const colours = applyColourScheme(cell, isDark)
    const options = { id: `addon${count++}`, font: 'Inter Variable', colours, width: 868, height: 400 }
    const drawing = await renderUnfoldingDiagram(
      mermaid,
      cell.attachShadow({ mode: 'open' }),
      code,
      animation!,
      options,
    )
    drawing.svg.style.cssText = 'width: 100%; height: 100%'
    result.views[`addon ${isDark ? 'dark' : 'light'}`] = inspect(drawing.svg, [drawing], colours.paper)
  }
  return result
}

export interface Viewer {
  compare: typeof compare
}

Object.assign(globalThis, { compare })
