import type { IllustrationFrame, Language } from '#kubernetes/drawing'
import {
  createPart,
  createRect,
  createText,
  defineIllustration,
  getColour,
  getMessages,
  HIGHLIGHT,
  raised,
  round,
  soft,
} from '#kubernetes/drawing'
import { drawComponent, drawRoute } from './component-shapes.ts'
import { drawLines, middle, MONO_ADVANCE } from './shapes.ts'

const SERVER_URL = 'https://127.0.0.1:6443'
const PREFIX = 'Kubernetes control plane is running at '
const SIZE = 22

const LANDSCAPE_LAYOUT = {
  width: 868,
  serverX: 623,

  terminalHeight: 196,
  url: { x: round(24 + PREFIX.length * SIZE * MONO_ADVANCE + 4), y: 279 },
} as const
const PORTRAIT_LAYOUT = {
  width: 560,
  serverX: 385,

  terminalHeight: 256,
  url: { x: 31, y: 319 },
} as const

/** kubectl's first request, above its output. */
export function drawClusterInfo(language: Language, isPortrait = false): IllustrationFrame[] {
  const layout = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const t = getMessages('illustrations.cluster-info', language)
  const [client, server] = [getColour('kubectl'), getColour('kube-apiserver')]
  const label = { ...middle, size: 21, weight: 620 }
  const { serverX, url } = layout
  const labelX = (169 + serverX) / 2
  const dns = `CoreDNS is running at${isPortrait ? '\n' : ' '}${SERVER_URL}/api/v1/…`
  const parts = [
    createPart('request', [
      drawComponent('kubectl', { x: 1, y: 34, w: 168, h: 100 }, 'kubectl', 'active', { size: 24 }),
      drawComponent(
        'kube-apiserver',
        { x: serverX, y: 34, w: layout.width - serverX - 1, h: 100 },
        t('api-server'),
        'idle',
        { size: 24 },
      ),
      drawRoute(
        [
          [169, 70],
          [serverX - 2, 70],
        ],
        client,
        { width: 4 },
      ),
      createText(labelX, 57, t('request'), { ...label, fill: client }),
      drawRoute(
        [
          [serverX, 100],
          [171, 100],
        ],
        server,
        { width: 4 },
      ),
      createText(labelX, 128, t('response'), { ...label, fill: server }),
    ]),
    createPart(
      'terminal',
      [
        createRect(0, 172, layout.width, layout.terminalHeight, { fill: raised }),
        createText(24, 220, '$ kubectl cluster-info', { size: 25, weight: 700 }),
        createText(24, 279, PREFIX.trimEnd(), { size: SIZE }),
        createRect(url.x - 7, url.y - 26, round(SERVER_URL.length * SIZE * MONO_ADVANCE + 14), 37, {
          r: 6,
          fill: HIGHLIGHT.fill,
        }),
        createText(url.x, url.y, SERVER_URL, { size: SIZE, weight: 700, fill: HIGHLIGHT.text }),
        drawLines(24, url.y + 52, dns, { size: SIZE, fill: soft }),
      ],
      { typed: true },
    ),
  ]
  return [{ parts, altText: t('description') }]
}

export default defineIllustration({ clicks: 0, portraitBox: [0, 30, 560, 400], draw: drawClusterInfo })
