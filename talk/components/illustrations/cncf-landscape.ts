import type { Box, IllustrationFrame, Language, Shape } from '#kubernetes/drawing'
import { createPart, createRect, createText, edge, getMessages, ink, paper, raised, soft } from '#kubernetes/drawing'
import { drawComponent } from './component-shapes.ts'
import { drawCentredLines } from './shapes.ts'

/**
 * The CNCF landscape of August 2026: four layers from top to bottom, and the category that spans them. A test checks
 * against talk/article/landscape.json that each project has graduated, and is in that category.
 */
export const LANDSCAPE = {
  categoryCount: 15,
  categories: [
    { key: 'app', projects: ['Helm', 'Argo', 'Flux'] },
    { key: 'orchestration', projects: ['Kubernetes', 'etcd', 'CoreDNS'] },
    { key: 'runtime', projects: ['containerd', 'CRI-O', 'Cilium'] },
    { key: 'provisioning', projects: ['Harbor', 'Falco', 'Kyverno'] },
    { key: 'observability', projects: ['Prometheus', 'Jaeger', 'Fluentd'] },
  ],
}

/** The projects that run in the talk's cluster. Those that are components keep their colours. */
const OWN_PROJECTS = new Set(['Kubernetes', 'etcd', 'CoreDNS', 'containerd'])
const COMPONENT_HUES: Record<string, 'etcd' | 'container-runtime'> = { etcd: 'etcd', containerd: 'container-runtime' }

/** No component has this colour. */
const highlight = 'var(--part-1)'

interface CategoryLayout {
  box: Box
  /** The start of its name's baseline, and of its description's. */
  name: [x: number, y: number]
  description: [x: number, y: number]
  getProjectBox: (index: number) => Box
}

function layOutLayer(row: number): CategoryLayout {
  const y = 58 + row * 81
  return {
    box: { x: 0, y, w: 688, h: 74 },
    name: [14, y + 32],
    description: [14, y + 58],
    getProjectBox: index => ({ x: 212 + index * 157, y: y + 11, w: 151, h: 52 }),
  }
}

const SIDE_COLUMN: CategoryLayout = {
  box: { x: 696, y: 58, w: 172, h: 317 },
  name: [710, 90],
  description: [710, 116],
  getProjectBox: index => ({ x: 706, y: 150 + index * 81, w: 152, h: 52 }),
}

function layOutPortraitRow(row: number): CategoryLayout {
  const y = 60 + row * 112
  return {
    box: { x: 0, y, w: 560, h: 104 },
    name: [12, y + 30],
    description: [222, y + 30],
    getProjectBox: index => ({ x: 12 + index * 182, y: y + 42, w: 172, h: 52 }),
  }
}

function drawProject(name: string, box: Box): Shape[] {
  const hue = COMPONENT_HUES[name]
  if (hue) return drawComponent(hue, box, name, 'active')

  const isOwn = OWN_PROJECTS.has(name)
  const style = { size: 22, weight: isOwn ? 720 : 560, fill: isOwn ? paper : ink }
  return [
    createRect(box.x, box.y, box.w, box.h, isOwn ? { fill: highlight } : { fill: paper, stroke: edge, width: 1.5 }),
    ...drawCentredLines(box.x + box.w / 2, box.y + box.h / 2, name, style),
  ]
}

/** The landscape's layers with the projects of the talk's cluster, and then with other graduated projects. */
export function drawCncfLandscape(language: Language, isPortrait = false): IllustrationFrame[] {
  const t = getMessages('illustrations.landscape-layers', language)
  const categories = LANDSCAPE.categories.map((category, row) => {
    const landscapeLayout = category.key === 'observability' ? SIDE_COLUMN : layOutLayer(row)
    return { ...category, ...(isPortrait ? layOutPortraitRow(row) : landscapeLayout) }
  })

  const headingStyle = { size: 20, fill: soft }
  const layers = createPart('layers', [
    createText(0, 46, t('heading', { shown: categories.length, all: LANDSCAPE.categoryCount }), headingStyle),
    createText(isPortrait ? 560 : 868, 46, t('date'), { ...headingStyle, anchor: 'end' }),
    ...categories.map(({ key, box, name, description }) => [
      createRect(box.x, box.y, box.w, box.h, { r: 10, fill: raised }),
      createText(...name, t(`categories.${key}`), { size: 22, weight: 700 }),
      createText(...description, t(`jobs.${key}`), { size: 19, fill: soft }),
    ]),
  ])

  return [false, true].map(isComplete => {
    const isShown = (project: string): boolean => isComplete || OWN_PROJECTS.has(project)
    const projectParts = categories.flatMap(({ projects, getProjectBox }) =>
      projects.map((name, index) => createPart(name, drawProject(name, getProjectBox(index)))),
    )
    const rows = categories
      .filter(({ projects }) => projects.some(isShown))
      .map(({ key, projects }) => `${t(`categories.${key}`)} (${projects.filter(isShown).join(', ')}).`)

    return {
      parts: [layers, ...projectParts.filter(({ id }) => isShown(id))],
      altText: rows.join(' '),
      isPrinted: true,
    }
  })
}
