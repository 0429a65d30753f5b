import type { Box, IllustrationFrame, IllustrationPart, Language, Shape } from '#kubernetes/drawing'
import {
  createPart,
  createRect,
  createText,
  faint,
  getMessages,
  HIGHLIGHT,
  ink,
  paper,
  soft,
} from '#kubernetes/drawing'
import { drawName } from './component-shapes.ts'
import { drawCentredLines, drawLines, middle } from './shapes.ts'

/** As on the slide before, grey is what the provider runs, and yellow is what you run. */
const MACHINES = {
  'cloud': { symbol: 'cloud-provider', fill: faint, colour: ink },
  'dedicated': { symbol: 'node', fill: faint, colour: ink },
  'own-servers': { symbol: 'node', fill: HIGHLIGHT.fill, colour: HIGHLIGHT.text },
} as const

/** The original article's two cases: the products, and the machines that they run on. */
const CASES = [
  { key: 'ovh', year: '2019', products: ['kaas', 'platform9'], machines: ['cloud', 'dedicated'] },
  { key: 'bare-metal', year: '2021', products: ['openshift', 'pivotal', 'rancher'], machines: ['own-servers'] },
] as const

/** The portrait layout has each case's heading above its stack, instead of beside it. */
const LANDSCAPE_LAYOUT = { top: 14, pitch: 192, stack: { x: 258, y: 0 }, heading: { x: 0, y: 74 } }
const PORTRAIT_LAYOUT = { top: 0, pitch: 228, stack: { x: 0, y: 54 }, heading: { x: 126, y: 38 } }
const STACK_WIDTH = 610
const GAP = 8

function splitRow({ x, y, w, h }: Box, index: number, count: number): Box {
  const pitch = (w + GAP) / count
  return { x: x + index * pitch, y, w: pitch - GAP, h }
}

/** A message's first line is the product's name, and its optional second line a detail. */
function drawProduct({ x, y, w, h }: Box, message: string): Shape[] {
  const [name = '', detail] = message.split('\n')
  const centre = x + w / 2

  return [
    createRect(x, y, w, h, { fill: 'var(--part-1)' }),
    ...drawCentredLines(centre, y + (detail ? 27 : h / 2), name, { size: 28, weight: 720, fill: paper }),
    ...(detail ? [createText(centre, y + 66, detail, { ...middle, size: 22, weight: 560, fill: paper })] : []),
  ]
}

function drawMachines({ x, y, w, h }: Box, kind: keyof typeof MACHINES, name: string): Shape[] {
  const { symbol, fill, colour } = MACHINES[kind]
  return [createRect(x, y, w, h, { fill }), ...drawName(symbol, [x + w / 2, y + h / 2], name, colour, 23)]
}

/** What OVH offered in 2019, and then the bare-metal products that the article’s author saw most in 2021. */
export function drawFrenchMarket(language: Language, isPortrait = false): IllustrationFrame[] {
  const { top, pitch, stack, heading } = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const t = getMessages('illustrations.french-market', language)
  const productRow = { ...stack, w: STACK_WIDTH, h: 82 }
  const machineRow = { ...productRow, y: stack.y + 87, h: 48 }

  function drawCase(row: number, isRevealed: boolean): IllustrationPart[] {
    const { key, year, products, machines } = CASES[row]!
    const at = [0, top + row * pitch] as const
    const title = isPortrait ? t(`${key}.title`).replaceAll('\n', ' ') : t(`${key}.title`)
    const boxes = products.map((_, index) => splitRow(productRow, index, products.length))

    const base = [
      createText(0, 38, year, { size: 44, weight: 750 }),
      drawLines(heading.x, heading.y, title, { size: 24, weight: 620 }),
      ...machines.map((kind, index) => drawMachines(splitRow(machineRow, index, machines.length), kind, t(kind))),
    ]
    const blanks = boxes.map(({ x, y, w, h }) => [
      createRect(x, y, w, h, { stroke: faint, width: 2 }),
      ...drawCentredLines(x + w / 2, y + h / 2, '?', { size: 36, weight: 700, fill: soft }),
    ])
    const answers = [
      ...products.map((product, index) => drawProduct(boxes[index]!, t(`products.${product}`))),
      createText(stack.x, stack.y + 161, t(`${key}.today`), { size: 20, fill: soft }),
    ]

    return [
      createPart(key, base, { at }),
      isRevealed ? createPart(`${key}-products`, answers, { at }) : createPart(`${key}-blanks`, blanks, { at }),
    ]
  }

  return CASES.map((_, step) => ({
    parts: CASES.flatMap((_, row) => drawCase(row, row <= step)),
    altText: CASES.slice(0, step + 1)
      .map(({ key }) => t(`${key}.description`))
      .join(' '),
  }))
}
