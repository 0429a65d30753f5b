import type { IllustrationFrame, Language, Shape } from '#kubernetes/drawing'
import {
  createPart,
  createPath,
  createRect,
  edge,
  faint,
  getColour,
  getHexagonPathData,
  getMessages,
  raised,
  createText as write,
} from '#kubernetes/drawing'
import { drawCard, drawMachine, drawPod, middle } from './shapes.ts'

const scheduler = getColour('kube-scheduler')
const FILE_HEIGHT = 304

/** More pods than this are drawn as one, with their number. */
const MAX_DRAWN_REPLICAS = 6

function parseCpu(quantity: string): number {
  return Number.parseFloat(quantity) / (quantity.endsWith('m') ? 1000 : 1)
}

function drawReplicas(count: number, y: number): Shape[] {
  const isAbridged = count > MAX_DRAWN_REPLICAS
  const length = isAbridged ? 1 : count
  const width = Math.min(56, 196 / length)
  const pods = Array.from({ length }, (_, index) =>
    createPath(getHexagonPathData(508 + (index + 0.5) * width, y, width / 2 - 1), { fill: getColour('kubelet') }),
  )

  return isAbridged || count === 0
    ? [...pods, write(512 + length * 62, y + 9, `× ${count}`, { size: 26, weight: 700 })]
    : pods
}

function drawPlacedReplicas(count: number, y: number): Shape[][] {
  const length = Math.min(count, MAX_DRAWN_REPLICAS)
  const scale = Math.min(1, 3 / length)

  return Array.from({ length }, (_, index) => [
    ...drawMachine(512 + index * 68 * scale, y - 28 * scale, 54 * scale, 48 * scale),
    ...drawPod(512 + (27 + index * 68) * scale, y - 6 * scale, 18 * scale, ''),
  ])
}

function drawAmounts(amounts: readonly string[], centreY: number): Shape[] {
  return amounts.flatMap((amount, row) => {
    const y = centreY + (row - (amounts.length - 1) / 2) * 42
    return [
      createRect(512, y - 19, 190, 38, { r: 4, fill: faint }),
      write(607, y + 8, amount, { ...middle, size: 23, weight: 700 }),
    ]
  })
}

/** A Deployment manifest with four key lines, grey bars for the rest, and the question it leaves open: where. */
export function drawYourGoal(language: Language, file: string): IllustrationFrame[] {
  const t = getMessages('illustrations.your-goal', language)
  const lines = file.trimEnd().split('\n')
  const findValue = (pattern: RegExp) => pattern.exec(file)?.[1] ?? ''
  const [replicas, image, cpu] = [
    findValue(/replicas: (\d+)/),
    findValue(/image: (\S+)/),
    findValue(/cpu: ["']?([\w.]+)/),
  ]
  const kind = findValue(/kind: (\w+)/)
  const memory = findValue(/memory: ["']?([\w.]+)/)
  const requests = memory ? [`requests: { cpu: "${cpu}",`, `memory: ${memory} }`] : [`requests: { cpu: "${cpu}" }`]
  const amounts = [t('cpus', { count: parseCpu(cpu) }), ...(memory ? [t('memory', { quantity: memory })] : [])]
  const marks = [
    [/^kind:/, `kind: ${kind}`],
    [/replicas:/, `replicas: ${replicas}`],
    [/image:/, `image: ${image}`],
    [/cpu:/, 'resources:'],
  ] as const
  const marked = lines.map(line => marks.findIndex(([pattern]) => pattern.test(line)))
  const getIndent = (line: string) => line.length - line.trimStart().length

  // Key lines get a readable height, and the grey bars share the rest.
  const heights = [40, 40, 40, 39 + requests.length * 27]
  const low = (FILE_HEIGHT - 12 - heights.reduce((sum, height) => sum + height)) / (lines.length - marks.length)
  let y = 6
  const tops = marked.map(mark => {
    const top = y
    y += mark < 0 ? low : heights[mark]!
    return top
  })
  const middles = marks.map((_, mark) => tops[marked.indexOf(mark)]! + heights[mark]! / 2)
  const [type = 0, many = 0, what = 0, much = 0] = middles
  const where = FILE_HEIGHT + 42
  const drawLabel = (y: number, text: string, fill?: string) =>
    write(716, y + 9, text, { size: 26, weight: 700, ...(fill && { fill }) })
  const sheet = createPart('file', [
    createRect(0, 0, 430, FILE_HEIGHT, { r: 9, fill: raised }),
    ...lines.flatMap((line, at) =>
      marked[at]! < 0
        ? [
            createRect(
              22 + getIndent(line) * 7,
              tops[at]! + low / 2 - 3,
              Math.min(line.trim().length * 7, 380 - getIndent(line) * 7),
              6,
              { r: 3, fill: faint },
            ),
          ]
        : [
            createRect(0, tops[at]! + 2, 430, heights[marked[at]!]! - 4, {
              r: 5,
              fill: getColour('kube-scheduler', 'soft'),
            }),
          ],
    ),
    ...middles.map(y => createPath(`M440 ${y}H496`, { stroke: edge, width: 4 })),
  ])
  const typed = createPart(
    'lines',
    marks.map(([, text], mark) => {
      const x = 22 + getIndent(lines[marked.indexOf(mark)]!) * 7
      const y = tops[marked.indexOf(mark)]! + 28
      const style = { size: 24, weight: 600 }
      return [
        write(x, y, text, style),
        ...(text === 'resources:'
          ? requests.map((line, row) => write(x + 14 * (row + 1), y + 27 * (row + 1), line, style))
          : []),
      ]
    }),
    { typed: true },
  )
  const caption = createPart('says', [
    drawCard(502, type - 21, 170, 42, kind),
    ...drawReplicas(Number(replicas), many),
    createRect(512, what - 20, 130, 40, {
      r: 6,
      fill: getColour('container-runtime', 'soft'),
      stroke: getColour('container-runtime'),
      width: 3,
    }),
    write(577, what + 8, image, { ...middle, size: 25, weight: 700, fill: getColour('container-runtime') }),
    ...drawAmounts(amounts, much),
    drawLabel(type, t('kind')),
    drawLabel(many, t('replicas')),
    drawLabel(what, t('image')),
    drawLabel(much, t('resources')),
    drawLabel(where, t('node'), scheduler),
  ])
  return [
    {
      parts: [
        sheet,
        typed,
        caption,
        createPart('asks', [write(512, where + 18, '?', { size: 52, weight: 750, fill: scheduler })]),
      ],
      isPrinted: true,
    },
    {
      parts: [
        sheet,
        typed,
        caption,
        createPart('nodes', drawPlacedReplicas(Number(replicas), where), { comes: 'right' }),
      ],
      isPrinted: true,
    },
  ]
}
