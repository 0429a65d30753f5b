import type { UnfoldAnimation } from '#unfold'
import type { MermaidSettings } from '#unfold/mermaid'
import type { PageGlobals } from './index.ts'
import type { Scheme } from './theme.ts'
import { storeElements } from '#unfold'
import {
  createLayoutConfig,
  createNativeTheme,
  fixContrast,
  mergeSettings,
  NATIVE_FONT_SIZE,
  prepareNativeDiagram,
  readDiagram,
} from '#unfold/mermaid'
import { clipLinesAtLabels } from './architecture.ts'
import { checkChart } from './check-chart.ts'
import { fitGanttSettings, separateGanttLabels } from './gantt.ts'
import { separatePieLabels } from './pie.ts'
import { filterThemeVariables, FORBIDDEN_ATTRIBUTES, FORBIDDEN_TAGS, sanitizeSvg } from './sanitize.ts'
import { createChartSettings, createClassStyles, createIconStyles, getThemeColours } from './theme.ts'
import { mountXyChart } from './xy-chart.ts'

const FONT = "'Inter Variable', sans-serif"

const BASE_SETTINGS: MermaidSettings = {
  startOnLoad: false,
  securityLevel: 'strict',
  suppressErrorRendering: true,
  // Stops a diagram from overriding the deck's fonts and CSS. Its theme variables are filtered separately.
  secure: `secure securityLevel startOnLoad maxTextSize suppressErrorRendering dompurifyConfig theme themeVariables
    themeCSS fontFamily altFontFamily htmlLabels darkMode look mirrorActors`.split(/\s+/),
  dompurifyConfig: { FORBID_TAGS: FORBIDDEN_TAGS, FORBID_ATTR: FORBIDDEN_ATTRIBUTES },
  theme: 'base',
  look: 'classic',
  htmlLabels: true,
  fontFamily: FONT,
  themeVariables: { fontFamily: FONT, fontSize: '16px' },
}

/** The types whose labels are moved apart, which can change their size. */
const CHART_MOUNTS: Record<string, typeof mountDiagram> = {
  architecture: mountArchitecture,
  gantt: mountGanttChart,
  pie: mountPieChart,
  xychart: (id, source, settings) =>
    mountXyChart(xyChart => mountDiagram(id, source, mergeSettings(settings, { xyChart }))),
}

export interface NativeRequest {
  source: string
  id: string
  scheme: Scheme
  animation?: UnfoldAnimation
  /** Packs the diagram for a phone. */
  isNarrow: boolean
}

export interface NativeDrawing {
  svg: string
  width: number
  height: number
  /** In SVG units. */
  minFontSize: number
  title: string
  description: string
  warning?: string
}

/** Renders a diagram with Mermaid in one colour scheme, as a self-contained SVG. */
export async function renderNative(request: NativeRequest): Promise<NativeDrawing> {
  const { source, id, scheme, animation, isNarrow } = request
  const { mermaid } = globalThis as unknown as PageGlobals
  const colours = getThemeColours(scheme)
  // With our `secure` list, parsing would drop the author's theme variables.
  mermaid.initialize({ ...BASE_SETTINGS, secure: [] })
  const { diagramType, config } = await mermaid.parse(source)
  const parsed = await readDiagram(mermaid, source)
  const settings = parsed
    ? mergeSettings(createLayoutConfig(source, FONT, NATIVE_FONT_SIZE), createNativeTheme(source, colours), {
        sequence: isNarrow ? { width: 120, actorMargin: 16 } : { width: 170 },
      })
    : createChartSettings(scheme, diagramType, isNarrow)
  const themeVariables = filterThemeVariables(config?.themeVariables ?? {})
  // Mermaid fixes the size of cardinalities and relationship labels, whatever the font size.
  const small = `.edgeTerminals${diagramType === 'er' ? ', .edgeLabel .label' : ''} { font-size: 20px }`
  const themeCSS = [settings.themeCSS, small, createClassStyles(source, scheme), createIconStyles(scheme)].join('\n')
  const allSettings = mergeSettings(BASE_SETTINGS, settings, { themeVariables, themeCSS })

  // Mermaid measures a sequence's formulas in the body's font.
  document.body.style.font = source.includes('$$') ? `${NATIVE_FONT_SIZE}px ${FONT}` : ''
  const mount = CHART_MOUNTS[diagramType] ?? mountDiagram
  const svg = await mount(id, source, allSettings)
  const [title, description] = ['title', 'desc'].map(name => svg.querySelector(`:scope > ${name}`)?.textContent ?? '')
  svg.querySelectorAll(':scope > :is(title, desc)').forEach(element => element.remove())
  sanitizeSvg(svg)
  removeTextFilters(svg)
  if (parsed) storeElements(prepareNativeDiagram(svg, animation ?? { ...parsed, steps: ['all'] }, colours))
  else fixContrast(svg, colours.paper)
  const { x, y, width, height } = getCropBox(svg, diagramType === 'gantt')
  const warning = checkChart(svg, diagramType, config)
  const minFontSize = getMinFontSize(svg)
  for (const name of svg.getAttributeNames().filter(name => /^(?:style|width|height|class|role|aria-.*)$/.test(name)))
    svg.removeAttribute(name)
  svg.setAttribute('class', `scheme-${scheme}`)
  svg.setAttribute('viewBox', `${x} ${y} ${width} ${height}`)
  const markup = serializeWithUniqueIds(svg)
  return { svg: markup, width, height, minFontSize, title: title!, description: description!, warning }
}

async function mountDiagram(id: string, source: string, settings: MermaidSettings): Promise<SVGSVGElement> {
  const { mermaid } = globalThis as unknown as PageGlobals
  const main = document.querySelector('main')!

  mermaid.initialize(settings)
  main.innerHTML = (await mermaid.render(id, source)).svg
  return main.querySelector('svg')!
}

async function mountArchitecture(id: string, source: string, settings: MermaidSettings): Promise<SVGSVGElement> {
  const svg = await mountDiagram(id, source, settings)

  clipLinesAtLabels(svg)
  return svg
}

async function mountGanttChart(id: string, source: string, settings: MermaidSettings): Promise<SVGSVGElement> {
  const gantt = fitGanttSettings(await mountDiagram(id, source, settings))
  const svg = await mountDiagram(id, source, mergeSettings(settings, { gantt }))

  separateGanttLabels(svg)
  return svg
}

async function mountPieChart(id: string, source: string, settings: MermaidSettings): Promise<SVGSVGElement> {
  const { mermaid } = globalThis as unknown as PageGlobals
  const svg = await mountDiagram(id, source, settings)
  const { db } = await mermaid.mermaidAPI.getDiagramFromText(source)

  separatePieLabels(svg, [...db.getSections().values()])
  return svg
}

/** Chromium prints filtered text as an image, which can't be searched or read aloud. */
function removeTextFilters(svg: SVGSVGElement): void {
  for (const element of svg.querySelectorAll<SVGElement>('g, text, foreignObject')) {
    if (getComputedStyle(element).filter !== 'none' && element.textContent.trim() !== '') element.style.filter = 'none'
  }
}

/** Some types use fixed IDs. A reference to one in the hidden colour scheme would paint nothing. */
function serializeWithUniqueIds(svg: SVGSVGElement): string {
  const renamed = new Set<string>()
  for (const element of svg.querySelectorAll(`[id]:not([id^="${svg.id}"])`)) {
    renamed.add(element.id)
    element.id = `${svg.id}-${element.id}`
  }
  return new XMLSerializer()
    .serializeToString(svg)
    .replace(/(?<=(?:url\((?:&quot;|')?|href=")#)[\w-]+/g, id => (renamed.has(id) ? `${svg.id}-${id}` : id))
}

/** Mermaid pads some types generously. A Gantt chart's "today" marker may be far outside its frame. */
function getCropBox(svg: SVGSVGElement, isClipped: boolean): DOMRect {
  const box = svg.getBBox()
  const frame = isClipped ? svg.viewBox.baseVal : new DOMRect(box.x - 4, box.y - 4, box.width + 8, box.height + 8)
  const [left, top] = [Math.max(frame.x, box.x - 4), Math.max(frame.y, box.y - 4)].map(Math.floor) as [number, number]
  const right = Math.min(frame.x + frame.width, box.x + box.width + 4)
  const bottom = Math.min(frame.y + frame.height, box.y + box.height + 4)
  return new DOMRect(left, top, Math.ceil(right - left), Math.ceil(bottom - top))
}

function getMinFontSize(svg: SVGSVGElement): number {
  const sizes = [...svg.querySelectorAll('text, foreignObject span, foreignObject p')]
    .filter(element => element.textContent.trim() !== '')
    .map(element => Number.parseFloat(getComputedStyle(element).fontSize))
  return sizes.length > 0 ? Math.min(...sizes) : 16
}
