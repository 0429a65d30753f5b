import type { Language } from '../../../src/locales/translate.ts'
import type { IllustrationFrame } from './frame-parts.ts'
import { HIGHLIGHT } from '../../../src/kubernetes/view/draw/charts/chart-builder.ts'
import { createRect, createText, getColour, raised, round, soft } from '../../../src/kubernetes/view/draw/shapes.ts'
import { getMessages } from '../../../src/locales/messages.ts'
import { drawComponent, drawRoute } from './component-shapes.ts'
import { createPart } from './frame-parts.ts'
import { middle, MONO_ADVANCE } from './shapes.ts'

const SERVER_URL = 'https://127.0.0.1:6443'
const PREFIX = 'Kubernetes control plane is running at '
const SIZE = 22

/** kubectl's first request, above its output. */
export function drawClusterInfo(language: Language): IllustrationFrame[] {
  const t = getMessages('illustrations.cluster-info', language)
  const [client, server] = [getColour('kubectl'), getColour('kube-apiserver')]
  const label = { ...middle, size: 21, weight: 620 }
  const urlLeft = round(24 + PREFIX.length * SIZE * MONO_ADVANCE + 4)
  const parts = [
    createPart('request', [
      drawComponent('kubectl', { x: 1, y: 34, w: 168, h: 100 }, 'kubectl', 'active', { size: 24 }),
      drawComponent('kube-apiserver', { x: 623, y: 34, w: 244, h: 100 }, t('api-server'), 'idle', { size: 24 }),
      drawRoute(
        [
          [169, 70],
          [621, 70],
        ],
        client,
        { width: 4 },
      ),
      createText(396, 57, t('request'), { ...label, fill: client }),
      drawRoute(
        [
          [623, 100],
          [171, 100],
        ],
        server,
        { width: 4 },
      ),
      createText(396, 128, t('response'), { ...label, fill: server }),
    ]),
    createPart(
      'terminal',
      [
        createRect(0, 172, 868, 196, { fill: raised }),
        createText(24, 220, '$ kubectl cluster-info', { size: 25, weight: 700 }),
        createText(24, 279, PREFIX.trimEnd(), { size: SIZE }),
        createRect(urlLeft - 7, 253, round(SERVER_URL.length * SIZE * MONO_ADVANCE + 14), 37, {
          r: 6,
          fill: HIGHLIGHT.fill,
        }),
        createText(urlLeft, 279, SERVER_URL, { size: SIZE, weight: 700, fill: HIGHLIGHT.text }),
        createText(24, 331, `CoreDNS is running at ${SERVER_URL}/api/v1/…`, { size: SIZE, fill: soft }),
      ],
      { typed: true },
    ),
  ]
  return [{ parts, altText: t('description') }]
}
