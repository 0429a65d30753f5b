import type { IllustrationFrame, Language } from '#kubernetes/drawing'
import {
  createPart,
  createPath,
  createRect,
  createText,
  getColour,
  getMessages,
  HIGHLIGHT,
  moveParts,
  paper,
  raised,
  round,
  soft,
} from '#kubernetes/drawing'
import { drawBox, drawComponent, drawName, drawPill, drawRoute } from './component-shapes.ts'
import { facts } from './five-checks.ts'
import { drawPod, middle, MONO_ADVANCE } from './shapes.ts'

const KEYS = ['/registry/deployments/default/web', '/registry/replicasets/default/web-5cc9cc9585']
const POD_KEY = '/registry/pods/default/web-5cc9cc9585-fvqk5'
const KEY = { x: 316, size: 20.5 }

const LANDSCAPE_LAYOUT = {
  clients: [0, 0],
  toStore: [
    [248, 175],
    [289, 175],
  ],
  backup: [0, 0],
  toBackup: [
    [290, 328],
    [258, 328],
  ],
} as const
const PORTRAIT_LAYOUT = {
  clients: [290, -240],
  toStore: [
    [248, 175],
    [284, 175],
    [284, 266],
  ],
  backup: [610, -396],
  toBackup: [
    [128, 423],
    [128, 375],
  ],
} as const

/** Where pod B is stored, and why etcd is the component to back up. */
export function drawEtcdKeys(language: Language, isPortrait = false): IllustrationFrame[] {
  const layout = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const t = getMessages('illustrations.etcd-keys', language)
  const [hue, api] = [getColour('etcd'), getColour('kube-apiserver')]
  const drawClients = (isActive: boolean) =>
    createPart('clients', [
      drawComponent('kube-controller-manager', { x: 9, y: 36, w: 120, h: 78 }, t('controllers'), 'idle', { size: 19 }),
      drawComponent('kube-scheduler', { x: 136, y: 36, w: 112, h: 78 }, 'scheduler', 'idle', { size: 19 }),
      drawRoute(
        [
          [69, 114],
          [69, 145],
        ],
        getColour('kube-controller-manager'),
      ),
      drawRoute(
        [
          [192, 114],
          [192, 145],
        ],
        getColour('kube-scheduler'),
      ),
      drawComponent('kube-apiserver', { x: 9, y: 146, w: 239, h: 58 }, t('api-server'), isActive ? 'active' : 'idle', {
        size: 22,
      }),
      drawRoute(layout.toStore, api, { width: 5 }),
    ])
  const store = createPart('store', [
    drawBox('etcd', { x: 290, y: 27, w: 577, h: 346 }, 'idle').shape,
    drawName('etcd', [348, 55], 'etcd', hue, 24),
    createText(398, 63, t('key-value'), { size: 22, weight: 560, fill: hue }),
    createRect(306, 153, 545, 45, { fill: hue }),
    drawRoute(
      [
        [368, 198],
        [368, 250],
      ],
      hue,
    ),
    createRect(306, 251, 545, 106, { fill: paper, stroke: hue, width: 2 }),
    drawPod(368, 304, 40, 'B', 'coming'),
    ...[
      ['spec', t('spec')],
      ['status', 'Pending'],
    ].map(([field = '', value = ''], row) => [
      createText(434, 293 + row * 37, field, { size: 20, fill: soft }),
      createText(508, 293 + row * 37, value, { size: 22, weight: 620 }),
    ]),
    createText(786, 289, t('revision'), { ...middle, size: 20, fill: soft }),
    createText(786, 333, String(facts.number), { ...middle, size: 40, weight: 750, fill: hue }),
  ])
  const keys = createPart(
    'keys',
    [
      KEYS.map((key, row) => createText(KEY.x, 103 + row * 32, key, { size: KEY.size, fill: soft })),
      createText(KEY.x, 183, POD_KEY, { size: KEY.size, weight: 700, fill: getColour('etcd', 'on') }),
    ],
    { typed: true },
  )
  const segments = createPart(
    'segments',
    Object.entries({ type: 'pods', namespace: 'default', name: 'web-5cc9cc9585-fvqk5' }).map(([label, text]) => {
      const [x, w] = [POD_KEY.indexOf(text), text.length].map(length => round(length * KEY.size * MONO_ADVANCE)) as [
        number,
        number,
      ]
      return [
        createPath(`M${KEY.x + x} 204v6h${w}v-6`, { stroke: hue, width: 2 }),
        createText(KEY.x + x + w / 2 + (label === 'type' ? -4 : 4), 233, t(`segments.${label}`), {
          ...middle,
          size: 19,
          weight: 620,
          fill: hue,
        }),
      ]
    }),
  )
  const note = { ...middle, size: 20, weight: 650 }
  const backup = [
    createPart(
      'backup',
      [
        createPath('M0 272H230l26 26V373H0z', { fill: HIGHLIGHT.fill }),
        createPath('M230 272v26h26', { stroke: paper, width: 2 }),
        createText(12, 313, 'backup.db', { size: 24, weight: 750, fill: HIGHLIGHT.text }),
        createText(isPortrait ? 6 : 12, 352, 'etcdctl snapshot save', {
          size: 19,
          weight: 600,
          fill: HIGHLIGHT.text,
          mono: true,
        }),
        drawRoute(layout.toBackup, hue, { width: 4 }),
      ],
      { at: layout.backup, comes: 'left', turn: 1 },
    ),
    createPart('stateful', [drawPill([796, 55], t('stateful'), HIGHLIGHT)]),
  ]
  const stateless = createPart('stateless', [
    createRect(0, 27, 257, 222, { fill: raised }),
    createText(128, 234, t('stateless'), note),
  ])
  const onlyClient = createPart('only-client', [createText(128, 234, t('only-client'), { ...note, fill: api })])
  return [
    [...moveParts([onlyClient, drawClients(true)], layout.clients), store, keys, segments],
    [...moveParts([stateless, drawClients(false)], layout.clients), store, keys, segments, ...backup],
  ].map(parts => ({
    parts,
    altText: t('description'),
    isPrinted: true,
  }))
}
