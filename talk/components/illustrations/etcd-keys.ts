import type { Box, IllustrationFrame, IllustrationPart, Language, MessageFormatter, Shape } from '#kubernetes/drawing'
import type { Point } from './component-shapes.ts'
import {
  createCross,
  createPart,
  createPath,
  createRect,
  createText,
  defineIllustration,
  drawSuccessBadge,
  edge,
  getColour,
  getMessages,
  HIGHLIGHT,
  ink,
  paper,
  red,
  served,
  showBetween,
  soft,
  splitInTwoLines,
} from '#kubernetes/drawing'
import {
  DASH,
  drawCommand,
  drawComponent,
  drawHeader,
  drawHexagon,
  drawName,
  drawPanel,
  drawRoute,
  FAILED_PAINT,
  getSolidPaint,
  getTintedPaint,
  PENDING_PAINT,
} from './component-shapes.ts'
import { drawArrow, drawBold, drawCentredLines } from './shapes.ts'

const POD_KEY = '/registry/pods/default/web-5cc9cc9585-fvqk5'

/** Only the API server moves on a phone. `link` is its arrow to etcd. */
const LANDSCAPE_LAYOUT = {
  server: { x: 1, y: 158, w: 150, h: 84 },
  note: [76, 276] as Point,
  link: [
    [152, 200],
    [194, 200],
  ] as Point[],
}
const PORTRAIT_LAYOUT: typeof LANDSCAPE_LAYOUT = {
  server: { x: 196, y: -112, w: 176, h: 84 },
  note: [480, -70],
  link: [
    [220, -27],
    [220, 24],
  ],
}

const STORE = { x: 196, y: 26, w: 670, h: 352 }
const MEMBERS = [0, 1, 2]
/** The middle of the column beside the members. */
const ASIDE_X = 786
const etcd = getSolidPaint('etcd')

const getMemberBox = (index: number): Box => ({ x: STORE.x + index * 168, y: 82, w: 148, h: 226 })

function drawClient({ server, note, link }: typeof LANDSCAPE_LAYOUT, t: MessageFormatter, isCutOff: boolean): Shape[] {
  const api = getColour('kube-apiserver')
  const [from, to] = link as [Point, Point]
  const brokenLink = [
    createPath(`M${from.join(' ')}L${to.join(' ')}`, { stroke: red, width: 4, dash: DASH, cap: 'butt' }),
    ...createCross((from[0] + to[0]) / 2, (from[1] + to[1]) / 2, 13),
  ]

  return [
    ...drawComponent('kube-apiserver', server, t('api-server'), isCutOff ? 'idle' : 'active'),
    ...drawBold(...note, splitInTwoLines(t(isCutOff ? 'no-objects' : 'only-client')).join('\n'), 21, api),
    ...(isCutOff ? brokenLink : drawRoute(link, api, { width: 6 })),
  ]
}

function drawStore(t: MessageFormatter): IllustrationPart {
  const { x, y, w } = STORE
  const centre = x + w / 2
  const heading = { size: 26, weight: 700, fill: etcd.fill }

  return createPart('store', [
    drawPanel(STORE, getTintedPaint('etcd')),
    drawHeader({ ...STORE, h: 46 }, etcd.fill),
    drawName('etcd', [x + 58, y + 23], 'etcd', etcd.text, 24),
    createText(x + 114, y + 31.5, t('key-value'), { size: 24, fill: etcd.text }),
    createText(x + 22, 111, t('key'), heading),
    createRect(x + 20, 124, w - 40, 54, { fill: etcd.fill }),
    drawCentredLines(centre, 151, POD_KEY, { size: 24, mono: true, weight: 700, fill: etcd.text }),
    drawArrow([centre, 178], [centre, 228], etcd.fill, { width: 6, head: 12 }),
    createText(x + 22, 218, t('value'), heading),
    drawPanel({ x: x + 20, y: 230, w: w - 40, h: 128 }, { fill: paper, stroke: etcd.fill }),
    drawHexagon([x + 186, 294], 51, 'B', PENDING_PAINT, 48),
    createText(x + 256, 288, t('pod-record'), { size: 32, weight: 720 }),
    createText(x + 256, 323, `${t('spec')}, Pending`, { size: 25, fill: soft }),
  ])
}

function drawRecord(x: number, t: MessageFormatter, colour = ink): Shape[] {
  return [...drawHexagon([x, 206], 44, 'B', PENDING_PAINT, 42), ...drawBold(x, 273, t('record'), 22, colour)]
}

function drawMember(index: number, t: MessageFormatter): IllustrationPart {
  const box = getMemberBox(index)
  const x = box.x + box.w / 2

  return createPart(`member-${index}`, [
    drawPanel(box, getTintedPaint('etcd')),
    drawHeader({ ...box, h: 42 }, etcd.fill),
    drawBold(x, box.y + 21, t('member', { number: index + 1 }), 23, etcd.text),
    createRect(box.x + 11, box.y + 54, box.w - 22, box.h - 66, { fill: paper, stroke: etcd.fill, width: 1.5 }),
    drawRecord(x, t),
  ])
}

function drawFailedMember(index: number, state: 'down' | 'lost', t: MessageFormatter, turn: number): IllustrationPart {
  const box = getMemberBox(index)
  const x = box.x + box.w / 2
  const shapes = [
    drawPanel(box, FAILED_PAINT),
    drawBold(x, box.y + 21, t('member', { number: index + 1 }), 23, red),
    createCross(x, 200, 34),
    drawBold(x, 270, t(state), 25, red),
  ]
  return createPart(`${state}-${index}`, shapes, { turn })
}

function drawQuestion(key: string, t: MessageFormatter): IllustrationPart {
  return createPart(key, drawBold(STORE.x + 270, 44, t(key), 28))
}

function drawQuorumStep(client: IllustrationPart, t: MessageFormatter): IllustrationFrame {
  const quorum = [
    createPath(`M${STORE.x} 320v12h316v-12`, { stroke: etcd.fill, width: 3 }),
    createText(STORE.x, 364, t('quorum'), { size: 24, weight: 700, fill: etcd.fill }),
  ]
  const verdict = [drawSuccessBadge(ASIDE_X, 160, 37), drawBold(ASIDE_X, 244, t('writes-continue'), 26, served)]

  return {
    parts: [
      client,
      drawQuestion('one-fails', t),
      drawMember(0, t),
      drawMember(1, t),
      drawFailedMember(2, 'down', t, 4),
      createPart('quorum', quorum, { turn: 6 }),
      createPart('verdict', verdict, { turn: 7 }),
    ],
    overlays: [showBetween(0, 5, drawMember(2, t))],
    altText: t('members-description'),
  }
}

function drawBackup(t: MessageFormatter): IllustrationPart[] {
  const command = [
    createText(386, 370, t('beforehand'), { anchor: 'end', size: 23, weight: 650 }),
    createPath(`M${ASIDE_X} 308V340`, { stroke: edge, width: 3 }),
    drawCommand({ x: 394, y: 340, w: 474, h: 44 }, 'etcdctl snapshot save backup.db'),
  ]
  const file = [
    createPath(`M${ASIDE_X - 80} 82h126l34 34V308h-160z`, { fill: HIGHLIGHT.fill }),
    createPath(`M${ASIDE_X + 46} 82v34h34z`, { fill: HIGHLIGHT.text, opacity: 0.25 }),
    drawBold(ASIDE_X, 138, 'backup.db', 25, HIGHLIGHT.text),
    drawRecord(ASIDE_X, t, HIGHLIGHT.text),
  ]
  return [
    createPart('command', command),
    createPart('backup', file, { turn: 2, comes: { from: 'translateX(-348px)' } }),
  ]
}

/** B's key and value, a failed member, and the backup that outlives etcd. */
export function drawEtcdKeys(language: Language, isPortrait = false): IllustrationFrame[] {
  const layout = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const t = getMessages('illustrations.etcd-keys', language)
  const client = createPart('client', drawClient(layout, t, false))

  const backupStep = {
    parts: [
      createPart('cut-off', drawClient(layout, t, true), { turn: 8 }),
      drawQuestion('all-lost', t),
      ...MEMBERS.map(index => drawFailedMember(index, 'lost', t, 4 + index)),
      ...drawBackup(t),
    ],
    overlays: [showBetween(0, 8, client), ...MEMBERS.map(index => showBetween(0, 5 + index, drawMember(index, t)))],
    altText: t('backup-description'),
  }

  return [{ parts: [client, drawStore(t)], altText: t('description') }, drawQuorumStep(client, t), backupStep].map(
    frame => ({ ...frame, isPrinted: true }),
  )
}

export default defineIllustration({
  // The view only names the captions.
  clicks: { default: 2, members: 2 },
  portraitBox: [192, -116, 678, 504],
  draw: drawEtcdKeys,
})
