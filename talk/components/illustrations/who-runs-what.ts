import type { Box, IllustrationFrame, IllustrationPart, Language, Shape } from '#kubernetes/drawing'
import {
  createPart,
  createRect,
  createSymbol,
  createText,
  defineIllustration,
  faint,
  getColour,
  getMessages,
  HIGHLIGHT,
  ink,
  soft,
  splitInTwoLines,
} from '#kubernetes/drawing'
import { DASH, drawBox, drawName } from './component-shapes.ts'
import { drawCentredLines, drawLines, middle } from './shapes.ts'

/** Certified Kubernetes offerings by kind. A test checks them against talk/article/landscape.json. */
export const CERTIFIED_OFFERINGS = { managed: 62, distribution: 60, installer: 16 }

const KINDS = ['managed', 'distribution', 'installer'] as const
const LAYERS = ['apps', 'nodes', 'control-plane', 'hardware'] as const

const LANDSCAPE_LAYOUT = {
  column: { x: 140, pitch: 247, w: 233 },
  row: { y: 92, pitch: 73, h: 67 },
  textSize: 28,
  squaresPerRow: 10,
}
const PORTRAIT_LAYOUT = {
  column: { x: 134, pitch: 171, w: 163 },
  row: { y: 118, pitch: 104, h: 96 },
  textSize: 24,
  squaresPerRow: 6,
}
const SQUARE_PITCH = 22
const SYMBOL_SIZE = 48

const OWNER_STYLES = {
  you: { box: { fill: HIGHLIGHT.fill }, text: HIGHLIGHT.text, symbol: 'user' },
  shared: {
    box: { fill: getColour('kube-scheduler', 'soft'), stroke: HIGHLIGHT.fill, width: 3, dash: DASH },
    text: ink,
    symbol: undefined,
  },
  provider: { box: { fill: faint }, text: ink, symbol: 'cloud-provider' },
} as const

function breakInTwo(text: string): string {
  return splitInTwoLines(text).join('\n')
}

/** Stacks one square per offering on the bottom of a box, below their number. */
function drawOfferings({ x, y, w, h }: Box, count: number, perRow: number): Shape[] {
  const left = x + (w - SQUARE_PITCH * perRow + 4) / 2
  const getTop = (index: number): number => y + h - SQUARE_PITCH * (Math.floor(index / perRow) + 1)

  const squares = Array.from({ length: count }, (_, index) =>
    createRect(left + SQUARE_PITCH * (index % perRow), getTop(index), SQUARE_PITCH - 4, SQUARE_PITCH - 4, {
      r: 3,
      fill: soft,
    }),
  )
  return [
    ...squares,
    createText(x + w / 2, getTop(count - 1) - 10, String(count), { ...middle, size: 40, weight: 750 }),
  ]
}

/** The certified offerings, then who runs each layer of a managed one, then all three kinds side by side. */
export function drawWhoRunsWhat(language: Language, isPortrait = false): IllustrationFrame[] {
  const { column, row, textSize, squaresPerRow } = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const t = getMessages('illustrations.who-runs-what', language)
  const wrap = (text: string): string => (isPortrait ? breakInTwo(text) : text)

  function getArea(kind: number, layer: number, { columns = 1, rows = 1 } = {}): Box {
    return {
      x: column.x + kind * column.pitch,
      y: row.y + layer * row.pitch,
      w: column.w + (columns - 1) * column.pitch,
      h: row.h + (rows - 1) * row.pitch,
    }
  }

  function drawOwner(owner: keyof typeof OWNER_STYLES, { x, y, w, h }: Box, name: string, remark?: string): Shape[] {
    const { box, text: fill, symbol } = OWNER_STYLES[owner]
    const centreX = x + w / 2
    const symbolHeight = symbol && h > row.h ? SYMBOL_SIZE + 6 : 0
    const nameHeight = name.split('\n').length * textSize * 1.2
    const top = y + (h - symbolHeight - nameHeight - (remark ? 24 : 0)) / 2
    const nameTop = top + symbolHeight

    return [
      createRect(x, y, w, h, box),
      ...(symbol && symbolHeight ? [createSymbol(symbol, centreX - SYMBOL_SIZE / 2, top, SYMBOL_SIZE, fill)] : []),
      ...drawCentredLines(centreX, nameTop + nameHeight / 2, name, { size: textSize, weight: 700, fill }),
      ...(remark ? drawCentredLines(centreX, nameTop + nameHeight + 10, remark, { size: 20, fill }) : []),
    ]
  }

  function drawHeading(kind: number): IllustrationPart {
    const key = KINDS[kind]!
    const x = getArea(kind, 0).x + column.w / 2
    const examples = t(`offers.${key}.examples`) + (key === 'managed' ? `, ${t('cases.ovhcloud.name')}` : '')

    return createPart(`${key}-heading`, [
      createText(x, 50, t(`offers.${key}.name`), { ...middle, size: textSize, weight: 720 }),
      drawLines(x, 77, wrap(examples), { ...middle, size: 20, fill: soft }),
    ])
  }

  function drawOneApi(): IllustrationPart[] {
    const api = getArea(0, 3, { columns: 3 })
    const { shape, colour } = drawBox('kube-apiserver', api, 'active')
    const total = KINDS.reduce((sum, kind) => sum + CERTIFIED_OFFERINGS[kind], 0)

    return [
      createPart('total', [
        createText(0, api.y - 42, String(total), { size: 60, weight: 750 }),
        createText(0, api.y - 12, t('certified'), { size: 22, weight: 600, fill: soft }),
      ]),
      createPart(
        'offerings',
        KINDS.map((key, kind) => drawOfferings(getArea(kind, 0, { rows: 3 }), CERTIFIED_OFFERINGS[key], squaresPerRow)),
      ),
      createPart('api', [
        shape,
        drawName('kube-apiserver', [api.x + api.w / 2, api.y + api.h / 2], t('api'), colour, 28),
      ]),
    ]
  }

  function drawManaged(): IllustrationPart[] {
    const remark = t.has('cases.ovhcloud.text') && t('cases.ovhcloud.text')
    const layers = LAYERS.map((key, layer) => {
      const name = breakInTwo(t(`parts.${key}`))
      const style = { size: isPortrait ? 22 : 21, weight: 600, anchor: 'end' } as const
      return drawCentredLines(column.x - 10, getArea(0, layer).y + row.h / 2, name, style)
    })

    return [
      createPart('layers', layers),
      createPart('managed', [
        drawOwner('you', getArea(0, 0), t('offers.managed.operator')),
        drawOwner('shared', getArea(0, 1), t('shared')),
        drawOwner(
          'provider',
          getArea(0, 2, { rows: 2 }),
          wrap(t('provider')),
          remark ? `${t('cases.ovhcloud.name')} ${remark}` : undefined,
        ),
      ]),
    ]
  }

  function drawSelfManaged(): IllustrationPart[] {
    const hardware = getArea(1, 3, { columns: 2 })
    const clusters = [1, 2].map(kind =>
      drawOwner('you', getArea(kind, 0, { rows: 3 }), breakInTwo(t(`offers.${KINDS[kind]}.operator`))),
    )

    return [
      createPart('self-managed', clusters, { comes: 'down' }),
      createPart('hardware', [drawOwner('shared', hardware, t('cases.bare-metal.name'), t('cases.bare-metal.text'))], {
        turn: 1,
      }),
    ]
  }

  const headings = KINDS.map((_, kind) => drawHeading(kind))
  const upcoming = createPart(
    'upcoming',
    [1, 2].map(kind => {
      const { x, y, w, h } = getArea(kind, 0, { rows: 4 })
      return createRect(x, y, w, h, { stroke: faint, width: 2 })
    }),
  )

  return [drawOneApi(), [...drawManaged(), upcoming], [...drawManaged(), ...drawSelfManaged()]].map((parts, step) => ({
    parts: [...headings, ...parts],
    altText: t('description'),
    isPrinted: step !== 1,
  }))
}

export default defineIllustration({ clicks: 2, portraitBox: [-2, 20, 644, 510], draw: drawWhoRunsWhat })
