import type { IllustrationFrame, Language, Shape } from '#kubernetes/drawing'
import type { Point } from './component-shapes.ts'
import {
  createPart,
  createPath,
  createText,
  defineIllustration,
  drawClue,
  drawStopwatch,
  getColour,
  getMessages,
  HIGHLIGHT,
  ink,
  red,
} from '#kubernetes/drawing'
import { drawPanel } from './component-shapes.ts'
import { facts } from './five-checks.ts'
import { drawIcon } from './icons.ts'
import { chosen, shop } from './node-jars/story.ts'
import { drawMachine, drawPod, middle } from './shapes.ts'

/** `clock` is the middle of the time's baseline, and `clues` the first of two boxes. */
const LANDSCAPE_LAYOUT = { node: { x: 10, y: 96 }, clock: { x: 690, y: 130 }, clues: { x: 512, y: 176, w: 356 } }
const PORTRAIT_LAYOUT = { node: { x: 0, y: 96 }, clock: { x: 460, y: 240 }, clues: { x: 120, y: 400, w: 450 } }
const NODE = { w: 340, h: 246 }
const CLUE = { h: 86, pitch: 104, symbolOffset: 62 }

const HEARTBEAT = 'h22l8 -26l12 42l8 -16h18'
const BEAT_COUNT = 5
const BEAT_WIDTH = 68

/** The kubelet's heartbeats, which go flat after the second if the node is lost. */
function drawHeartbeats(x: number, y: number, isLost: boolean): Shape[] {
  const beats = isLost ? 2 : BEAT_COUNT
  const line = createPath(`M${x} ${y}${HEARTBEAT.repeat(beats)}`, { stroke: getColour('kubelet'), width: 4 })
  if (!isLost) return [line]

  return [line, createPath(`M${x + beats * BEAT_WIDTH} ${y}H${x + NODE.w}`, { stroke: red, width: 4 })]
}

/** The two yellow cells of the added node. */
function drawSpareCpus([x, y]: Point): Shape[] {
  return [y - 21, y + 21].flatMap(cellY => [
    drawPanel({ x: x - 46, y: cellY - 18, w: 92, h: 36 }, HIGHLIGHT, 5),
    drawIcon('chip', [x, cellY], 24, HIGHLIGHT.text),
  ])
}

const drawToleration = (centre: Point) => drawStopwatch(centre, 48, { value: `${facts.seconds} s`, arc: [0, 1] })

/** Pod B on its node just before 3:07, and then the power cut, with the talk's two clues. */
export function drawPowerCut(language: Language, isPortrait = false): IllustrationFrame[] {
  const { node, clock, clues } = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const t = getMessages('illustrations.power-cut', language)

  function drawNode(isLost: boolean): Shape[] {
    const style = { ...middle, weight: 750, fill: isLost ? red : ink }
    return [
      ...drawHeartbeats(node.x, node.y - 30, isLost),
      ...drawMachine(node.x, node.y, NODE.w, NODE.h, { lost: isLost, width: 6 }),
      ...drawPod(node.x + NODE.w / 2, node.y + NODE.h / 2, 100, 'B', isLost ? 'lost' : 'runs'),
      createText(node.x + NODE.w / 2, node.y + NODE.h + 32, chosen, { ...style, size: 26 }),
      createText(clock.x, clock.y, isLost ? '3:07' : '3:06', { ...style, size: isPortrait ? 92 : 112 }),
    ]
  }

  const clueTexts = [
    t('toleration', { seconds: facts.seconds }),
    t('spare-cpus', { node: shop.node, count: shop.cpu - shop.asks }),
  ]
  const clueParts = clueTexts.map((text, index) => {
    const box = { ...clues, y: clues.y + index * CLUE.pitch, h: CLUE.h }
    const drawSymbol = index === 0 ? drawToleration : drawSpareCpus
    const symbol = drawSymbol([box.x - CLUE.symbolOffset, box.y + box.h / 2])

    return createPart(`clue-${index}`, [symbol, drawClue(box, t('clue', { number: index + 1 }), text)], {
      turn: index + 1,
    })
  })

  return [
    { parts: [createPart('running', drawNode(false))], altText: t('descriptions.running', { node: chosen }) },
    {
      parts: [createPart('lost', drawNode(true)), ...clueParts],
      altText: `${t('descriptions.lost', { node: chosen })} ${clueTexts.join('. ')}.`,
      isPrinted: true,
    },
  ]
}

export default defineIllustration({ clicks: 1, portraitBox: [-6, 30, 580, 566], draw: drawPowerCut })
