import type { IllustrationFrame, IllustrationPart, Language } from '#kubernetes/drawing'
import {
  createCross,
  createPart,
  createPath,
  createRect,
  createSymbol,
  createText,
  defineIllustration,
  edge,
  faint,
  getColour,
  getMessages,
  HIGHLIGHT,
  ink,
  moveParts,
  paper,
  red,
  soft,
} from '#kubernetes/drawing'
import { DASH, drawBox, drawComponent, drawName, drawRoute, drawTickBadge } from './component-shapes.ts'
import { drawLines, middle } from './shapes.ts'

/** The leader comes first. They fail from the end. */
const MEMBERS = [
  { x: 344, y: 78 },
  { x: 168, y: 312 },
  { x: 520, y: 312 },
] as const
const LINKS = [
  { to: 1, from: [300, 136], end: [212, 254] },
  { to: 2, from: [388, 136], end: [476, 254] },
] as const
const WRITES = ['x', 'y', 'z']
const QUORUM = 2
const PANEL_X = 662

/** Three etcd members that fail one after the other, until there is no quorum. */
export function drawEtcdQuorum(language: Language, isPortrait = false): IllustrationFrame[] {
  const t = getMessages('illustrations.etcd-quorum', language)
  const [hue, onHue] = [getColour('etcd'), getColour('etcd', 'on')]
  const drawEntry = (x: number, y: number, text: string, colours: { fill: string; text: string; stroke?: string }) => [
    createRect(x - 23, y - 20, 46, 40, {
      r: 6,
      fill: colours.fill,
      ...(colours.stroke && { stroke: colours.stroke, width: 2, dash: DASH }),
    }),
    createText(x, y + 7, text, { ...middle, size: 24, weight: 750, fill: colours.text }),
  ]

  function drawMember({ x, y }: (typeof MEMBERS)[number], index: number, step: number): IllustrationPart[] {
    const alive = MEMBERS.length - step
    const isUp = index < alive
    const { shape, colour } = drawBox('etcd', { x: x - 97, y: y - 56, w: 194, h: 112 }, isUp ? 'idle' : 'failed')
    const role = !isUp ? 'down' : index ? 'follower' : alive >= QUORUM ? 'leader' : 'no-leader'
    // A member has the writes of the steps in which it was up.
    const stored = WRITES.slice(0, Math.min(step, MEMBERS.length - index))
    const getX = (at: number) => x + (at - 1) * 55
    const latest = alive >= QUORUM ? HIGHLIGHT : { fill: paper, text: red, stroke: red }
    return [
      createPart(`member-${index}`, [
        shape,
        drawName('etcd', [x, y - 28], t(`roles.${role}`), colour, 21),
        WRITES.map((_, at) => createRect(getX(at) - 22, y + 3, 44, 38, { r: 6, stroke: faint, width: 1.5 })),
        stored.flatMap((write, at) =>
          drawEntry(getX(at), y + 22, write, isUp ? { fill: hue, text: onHue } : { fill: soft, text: paper }),
        ),
        isUp ? [] : createCross(x + 93, y - 53, 15),
      ]),
      ...(isUp
        ? [
            createPart(`entry-${index}-${step}`, [drawEntry(getX(step), y + 22, WRITES[step]!, latest)], {
              turn: index ? 3 : 1,
            }),
          ]
        : []),
    ]
  }

  function drawCount(alive: number): IllustrationPart {
    const colour = alive >= QUORUM ? hue : red
    return createPart('count', [
      createText(PANEL_X, 84, t('share', { count: alive }), { size: 62, weight: 780, fill: colour }),
      createText(PANEL_X, 116, t('members-up'), { size: 20, fill: soft }),
      ...MEMBERS.map((_, at) => {
        const x = PANEL_X + at * 70
        return at < alive
          ? [createRect(x, 150, 64, 46, { r: 6, fill: hue }), createSymbol('etcd', x + 20, 161, 24, onHue)]
          : [createRect(x, 150, 64, 46, { r: 6, stroke: red, width: 2, dash: DASH }), ...createCross(x + 32, 173)]
      }),
      createPath(`M${PANEL_X} 205v9h134v-9`, { stroke: ink, width: 2.5 }),
      createText(PANEL_X + 67, 239, 'quorum', { ...middle, size: 20, weight: 650 }),
      alive >= QUORUM ? drawTickBadge([PANEL_X + 16, 304], 'etcd') : createCross(PANEL_X + 16, 304, 16),
      drawLines(PANEL_X + 42, 298, t(alive >= QUORUM ? 'writes-go-on' : 'writes-stop'), {
        size: 24,
        weight: 720,
        fill: colour,
      }),
    ])
  }

  return WRITES.map((write, step) => {
    const alive = MEMBERS.length - step
    const colour = alive >= QUORUM ? getColour('kube-apiserver') : red
    const label = { ...middle, size: 19, weight: 650, fill: colour }
    const broken = { stroke: edge, width: 2.5, dash: DASH }
    return {
      parts: [
        createPart('api-server', [
          drawComponent('kube-apiserver', { x: 1, y: 34, w: 122, h: 88 }, t('api-server'), 'idle', { size: 19 }),
        ]),
        createPart('links', [
          createPath('M265 312H423', alive === MEMBERS.length ? { stroke: hue, width: 2.5 } : broken),
          LINKS.filter(({ to }) => to >= alive).map(({ from, end }) =>
            createPath(`M${from.join(' ')}L${end.join(' ')}`, broken),
          ),
        ]),
        ...MEMBERS.flatMap((member, index) => drawMember(member, index, step)),
        createPart(
          `write-${write}`,
          [
            drawRoute(
              [
                [123, 78],
                [245, 78],
              ],
              colour,
              { width: 4 },
            ),
            createText(182, 63, t('write', { key: write }), label),
            alive >= QUORUM ? [] : createText(182, 106, t('times-out'), label),
          ],
          { comes: 'right' },
        ),
        createPart(
          `copies-${write}`,
          LINKS.filter(({ to }) => to < alive).map(({ from, end }) => [
            ...drawRoute([from, end], hue, { width: 4.5 }),
            ...drawEntry((from[0] + end[0]) / 2, (from[1] + end[1]) / 2 - 6, write, HIGHLIGHT),
          ]),
          { comes: 'down', turn: 2 },
        ),
        ...moveParts([drawCount(alive)], isPortrait ? [-420, 360] : [0, 0]),
      ],
      isPrinted: step > 0,
    }
  })
}

export default defineIllustration({ clicks: 2, portraitBox: [0, 16, 632, 684], draw: drawEtcdQuorum })
