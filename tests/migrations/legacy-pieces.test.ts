import type { Piece, PieceMessage } from '../../packages/scenes/src/compat/legacy-pieces.ts'
import type { FrameContent } from '../../packages/scenes/src/frames/frame.ts'
import { expect, it } from 'vitest'
import { readMessages } from '../../packages/client/src/locales/read.ts'
import { createTranslator } from '../../packages/client/src/locales/translate.ts'
import { drawPortraitScene, drawScene } from '../../packages/components/src/draw-scene.ts'
import { defineScene } from '../../packages/scenes/src/frames/define-scene.ts'
import { playScene } from '../../packages/scenes/src/frames/play.ts'

const place = { id: 'piece', at: { x: 10, y: 80 }, width: 600 }
const etcd: Piece = { kind: 'actor', id: 'etcd', actor: 'etcd', place: { x: 75, y: 20 } }
const bar = { unit: 'cpu', allocatable: 4000, requested: 1500, adding: 500, scale: 4000 } as const
const entries = [{ index: 7, term: 2, text: 'put', committed: true }]

const CASES: [piece: Piece, texts: string[]][] = [
  [
    {
      ...place,
      kind: 'table',
      title: { key: 'nodes' },
      footnote: 'More',
      columns: [
        { id: 'name', text: 'Node' },
        { id: 'cpu', text: 'CPU' },
      ],
      rows: [
        { id: 'row', cells: { name: { text: 'node-1', under: 'ssd' }, cpu: { bar } } },
        { id: 'other', cells: { name: { text: 'node-2' } }, remark: 'Tainted' },
      ],
    },
    ['Nœuds', 'More', 'Node', 'CPU', 'node-1', 'ssd', '1,5 + 0,5 sur 4', 'node-2', 'Tainted'],
  ],
  [{ ...place, kind: 'list', items: [], empty: 'Nothing' }, ['Nothing']],
  [{ ...place, kind: 'text', text: 'Conflict', lines: 1 }, ['Conflict']],
  [
    {
      ...place,
      kind: 'stream',
      lines: 1,
      events: [
        { id: 'old', text: 'ADDED' },
        { id: 'row', revision: 12, text: 'DELETED' },
      ],
    },
    ['12', 'DELETED'],
  ],
  [
    {
      ...place,
      kind: 'logs',
      from: 6,
      slots: 3,
      members: [{ id: 'row', name: 'etcd-1', role: 'leader', leader: true, entries }],
    },
    ['etcd-1', 'leader', 'put', '7 · t2'],
  ],
  [
    { ...place, kind: 'stages', steps: [{ id: 'row', text: 'Admission', state: 'now', detail: 'Quota' }] },
    ['Admission', 'Quota'],
  ],
  [{ kind: 'actor', id: 'piece', actor: 'etcd', instance: 'etcd-2', role: 'follower' }, ['etcd-2', 'follower']],
]

it.each(CASES)('draws the text and messages of a fae557f piece, case %#', (piece, texts) => {
  const messages: PieceMessage[] = [{ id: 'm1', from: 'etcd', to: 'piece/row', label: 'PUT', kind: 'request' }]
  const scene = defineScene<object>({
    name: 'old',
    example: {},
    read: () => ({}),
    script(_, show) {
      show('step', {}, { pieces: [etcd] } as FrameContent)
      show('step', {}, { pieces: [etcd, piece], messages } as unknown as FrameContent)
    },
  })
  const old = { nodes: 'Nœuds', simplified: 'Simple', captions: { step: 'Step' } }
  const translate = createTranslator('fr', { ...readMessages('fr'), scenes: { old } })
  const frames = playScene(scene)
  for (const [first, second] of [drawScene(frames, translate), drawPortraitScene(frames, translate).drawings]) {
    const markup = [...second!.parts, ...second!.lines].map(({ marks }) => marks).join('')
    const shown = [...markup.matchAll(/>([^<]+)<\/text>/g)].map(([, text]) => text!.replaceAll(/\s/g, ' '))
    expect(shown.sort()).toEqual(['etcd', '1', '1', 'PUT', ...texts].sort())
    expect(markup).not.toMatch(/NaN|undefined/)
    expect(second!.parts[0]).toEqual(first!.parts[0])
  }
})
