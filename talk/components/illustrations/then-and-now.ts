import type { Box, IllustrationFrame, Language, Shape } from '#kubernetes/drawing'
import {
  createPart,
  createRect,
  createText,
  defineIllustration,
  edge,
  faint,
  getMessages,
  paper,
  raised,
  soft,
} from '#kubernetes/drawing'
import { drawRoute } from './component-shapes.ts'
import { drawFrenchMarket } from './french-market.ts'
import { drawCentredLines, middle } from './shapes.ts'

/** The original article's two cases, and the products that it names for each. */
const CASES = [
  { key: 'ovh', products: ['openstack', 'platform9'] },
  { key: 'bare-metal', products: ['openshift', 'pivotal', 'rancher'] },
]

/** The portrait layout has each case's name above its rows, instead of beside them. */
const LANDSCAPE_LAYOUT = { then: 170, now: 556, w: 312, top: 40, caseGap: 16, nameHeight: 0 }
const PORTRAIT_LAYOUT = { then: 0, now: 322, w: 288, top: 40, caseGap: 8, nameHeight: 40 }
const ROW = { h: 59, pitch: 65 }

type Column = 'then' | 'now'

function drawCell({ x, y, w, h }: Box, name: string, detail: string, column: Column): Shape[] {
  return [
    createRect(x, y, w, h, column === 'then' ? { fill: raised } : { fill: paper, stroke: 'var(--part-1)', width: 2.5 }),
    createText(x + 12, y + 26, name, { size: 23, weight: 700 }),
    createText(x + 12, y + 50, detail, { size: 20, fill: soft }),
  ]
}

/** What the original article reported in 2021, and then who owns each product today. */
export function drawThenAndNow(language: Language, isPortrait = false): IllustrationFrame[] {
  const layout = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const t = getMessages('illustrations.then-and-now', language)

  const cases = CASES.map((entry, index) => {
    const rowsAbove = CASES.slice(0, index).flatMap(({ products }) => products).length
    const y = layout.top + rowsAbove * ROW.pitch + index * layout.caseGap + (index + 1) * layout.nameHeight
    return { ...entry, y }
  })
  const rows = cases.flatMap(({ products, y }) => products.map((key, index) => ({ key, y: y + index * ROW.pitch })))

  function drawCaseName({ key, products, y }: (typeof cases)[number]): Shape[] {
    const name = t(`cases.${key}`)
    const style = { size: 24, weight: 720 }
    if (isPortrait) return [createText(0, y - 10, name.replaceAll('\n', ' '), style)]

    const h = (products.length - 1) * ROW.pitch + ROW.h
    return [
      createRect(layout.then - 14, y, 4, h, { r: 2, fill: edge }),
      ...drawCentredLines(layout.then - 26, y + h / 2, name, { ...style, anchor: 'end' }),
    ]
  }

  function drawColumn(column: Column): Shape[] {
    const x = layout[column]
    const cells = rows.flatMap(({ key, y }) =>
      drawCell({ x, y, w: layout.w, h: ROW.h }, t(`${key}.${column}`), t(`${key}.${column}-detail`), column),
    )
    return [createText(x + layout.w / 2, 26, t(column), { ...middle, size: 22, weight: 650, fill: soft }), ...cells]
  }

  function describeColumn(column: Column): string {
    const cells = rows.map(({ key }) => `${t(`${key}.${column}`)}, ${t(`${key}.${column}-detail`)}.`)
    return `${t(column)}. ${cells.join(' ')}`
  }

  const reported = createPart('reported', [...cases.map(drawCaseName), drawColumn('then')])
  const upcoming = createPart(
    'upcoming',
    rows.map(({ y }) => createRect(layout.now, y, layout.w, ROW.h, { stroke: faint, width: 2 })),
  )
  const arrows = rows.map(({ y }) =>
    drawRoute(
      [
        [layout.then + layout.w + 5, y + ROW.h / 2],
        [layout.now - 5, y + ROW.h / 2],
      ],
      soft,
    ),
  )
  const owners = createPart('owners', [...arrows, drawColumn('now')], { comes: 'right' })

  return [
    { parts: [reported, upcoming], altText: describeColumn('then') },
    { parts: [reported, owners], altText: `${describeColumn('then')} ${describeColumn('now')}`, isPrinted: true },
  ]
}

/** @deprecated Use `BareMetal`. */
export default defineIllustration({
  clicks: { default: 1, market: 1 },
  portraitBox: [-2, 0, 614, 452],
  draw: (language, isPortrait, { view }) =>
    (view === 'market' ? drawFrenchMarket : drawThenAndNow)(language, isPortrait),
})
