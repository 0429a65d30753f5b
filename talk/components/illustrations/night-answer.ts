import type {
  Box,
  IllustrationFrame,
  IllustrationPart,
  Language,
  MessageFormatter,
  Point,
  Shape,
} from '#kubernetes/drawing'
import type { NightLoop } from './night-house.ts'
import {
  createPart,
  createRect,
  createSymbol,
  drawRobot,
  drawSleep,
  getColour,
  getMessages,
  HIGHLIGHT,
  red,
  served,
} from '#kubernetes/drawing'
import { drawName } from './component-shapes.ts'
import { drawIcon } from './icons.ts'
import {
  drawBed,
  drawDarkWindow,
  drawHouse,
  drawLitWindow,
  drawRoof,
  drawStranger,
  NIGHT_LOOPS,
  ROOF_HEIGHT,
  WINDOWS_PER_FLOOR,
  YOUR_WINDOW,
} from './night-house.ts'
import { drawBold, drawCentredLines, drawPod, joinLines } from './shapes.ts'

/** A shift is the loops that get up together. `time`, `goal` and `pods` are relative to its first window. */
const LANDSCAPE_LAYOUT = {
  walls: { x: 150, y: ROOF_HEIGHT, w: 716, h: 349 },
  window: { w: 168, h: 161 },
  columns: 4,
  shiftPitch: 170,
  /** Room above a shift's windows. */
  header: 0,
  strangerSize: 124,
  // Relative to a window.
  robot: [84, 76] as Point,
  action: [84, 94] as Point,
  name: [84, 131] as Point,
  bed: [84, 102] as Point,
  you: [84, 131] as Point,
  time: [-90, 26] as Point,
  goal: [-90, 73] as Point,
  pods: [-90, 127] as Point,
}
const PORTRAIT_LAYOUT: typeof LANDSCAPE_LAYOUT = {
  walls: { x: 8, y: 18, w: 578, h: 597 },
  window: { w: 275.5, h: 111 },
  columns: 2,
  shiftPitch: 294,
  header: 54,
  strangerSize: 98,
  robot: [52, 98],
  action: [184, 28],
  name: [184, 73],
  bed: [90, 96],
  you: [218, 66],
  time: [68, -30],
  goal: [278, -30],
  pods: [494, -30],
}

type AnswerContext = typeof LANDSCAPE_LAYOUT & { t: MessageFormatter }

const GAP = 9
const ROBOT_SIZE = 70
const POD = { radius: 20, pitch: 41 }
/** A window waits this many turns for its neighbour, so that the eye can follow. */
const TURNS_PER_WINDOW = 1.5
const WAITING_OPACITY = 0.55
const MANAGER = 'kube-controller-manager'

const SHIFTS = [
  { id: 'protect', colour: red, letters: ['A', 'B', 'C'] },
  { id: 'replace', colour: served, letters: ['A', 'C', 'N'] },
] as const

const getShift = (window: number) => Math.floor(window / WINDOWS_PER_FLOOR)
const listLoops = (shift: number) => NIGHT_LOOPS.filter(({ window }) => getShift(window) === shift)
const getTurn = (place: number) => 1 + place * TURNS_PER_WINDOW
const locate = (box: Box, [x, y]: Point): [number, number] => [box.x + x, box.y + y]

function getWindowBox(index: number, { walls, window, columns, shiftPitch, header }: AnswerContext): Box {
  const place = index % WINDOWS_PER_FLOOR
  const top = walls.y + GAP + header + getShift(index) * shiftPitch

  return {
    ...window,
    x: walls.x + GAP + (place % columns) * (window.w + GAP),
    y: top + Math.floor(place / columns) * (window.h + GAP),
  }
}

function drawYourWindow(context: AnswerContext): Shape[] {
  const box = getWindowBox(YOUR_WINDOW, context)
  const [x, y] = locate(box, context.bed)

  return [
    drawDarkWindow(box),
    ...drawBed([x, y], 1.5),
    ...drawSleep([x - 30, y - 48], 32),
    ...drawBold(...locate(box, context.you), context.t('you'), 28),
  ]
}

function drawFace({ face }: NightLoop, { x, y, w }: Box): Shape {
  if ('program' in face) return createSymbol(face.program, x, y, w, HIGHLIGHT.fill)
  return drawIcon(face.job, [x + w / 2, y + w / 2], w - 2, HIGHLIGHT.fill)
}

/** The silhouette stays below the named window, which fades in over it. */
function drawLoopWindow(loop: NightLoop, step: number, context: AnswerContext): IllustrationPart[] {
  const { id, window } = loop
  const { t } = context
  const box = getWindowBox(window, context)

  const { silhouette, mark } = drawStranger(box, context.strangerSize)
  const opacity = step > 0 ? WAITING_OPACITY : 1
  const stranger = createPart(`stranger-${id}`, silhouette, { opacity })
  if (step <= getShift(window)) return [stranger, createPart(`mark-${id}`, mark, { opacity })]

  const robot = drawRobot(locate(box, context.robot), ROBOT_SIZE, HIGHLIGHT.text)
  const named = [
    drawLitWindow(box),
    robot.shapes,
    drawFace(loop, robot.face),
    drawBold(...locate(box, context.action), t(`actors.${id}.action`), 27, HIGHLIGHT.text),
    drawCentredLines(...locate(box, context.name), t(`actors.${id}.name`), {
      size: 20,
      weight: 600,
      fill: HIGHLIGHT.text,
    }),
  ]
  return [stranger, createPart(`loop-${id}`, named, { turn: getTurn(window % WINDOWS_PER_FLOOR) })]
}

/** The time and the goal come before the shift's windows, and the pods that it leaves come after them. */
function drawShift(shift: number, context: AnswerContext): IllustrationPart[] {
  const { id, colour, letters } = SHIFTS[shift]!
  const loops = listLoops(shift)
  const box = getWindowBox(loops[0]!.window, context)

  const goal = context.t(`shifts.${id}`)
  const heading = [
    drawBold(...locate(box, context.time), loops[0]!.at, 35, colour),
    drawBold(...locate(box, context.goal), context.header ? joinLines(goal) : goal, 21),
  ]

  const [x, y] = locate(box, context.pods)
  const pods = letters.map((letter, index) =>
    drawPod(x + (index - 1) * POD.pitch, y, POD.radius, letter, letter === 'B' ? 'lost' : 'runs'),
  )

  return [createPart(`shift-${id}`, heading), createPart(`pods-${id}`, pods, { turn: getTurn(loops.length) })]
}

/** Paints the wall behind the controllers' windows, and names their program on the roof above them. */
function drawManager(context: AnswerContext): IllustrationPart {
  const { walls, window } = context
  const fill = getColour(MANAGER)
  const boxes = NIGHT_LOOPS.filter(({ face }) => 'job' in face).map(loop => getWindowBox(loop.window, context))
  const wall = boxes.map(({ x, y, w, h }) => createRect(x - GAP, y - GAP, w + 2 * GAP, h + 2 * GAP, { r: 0, fill }))

  const width = 2 * window.w + 3 * GAP
  const name = drawName(MANAGER, [walls.x + width / 2, walls.y - 14], MANAGER, getColour(MANAGER, 'on'), 23)

  return createPart('manager', [...wall, drawRoof(walls, fill, width), name], { turn: getTurn(WINDOWS_PER_FLOOR + 1) })
}

function describeShift(shift: number, t: MessageFormatter): string {
  const loops = listLoops(shift)
  const actions = loops.map(({ id }) => `${joinLines(t(`actors.${id}.name`))} ${t(`actors.${id}.action`)}`)

  return t(`answer.${SHIFTS[shift]!.id}`, { time: loops[0]!.at, actions: actions.join(', ') })
}

/** The answer to the opening question: each click names the loops on one floor of the house. */
export function drawNightAnswer(language: Language, isPortrait = false): IllustrationFrame[] {
  const t = getMessages('illustrations.street', language)
  const context = { ...(isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT), t }
  const house = createPart('house', [drawHouse(context.walls), drawYourWindow(context)])

  return [0, 1, 2].map(step => {
    const shifts = Array.from({ length: step }, (_, shift) => shift)

    return {
      parts: [
        house,
        ...(step === SHIFTS.length ? [drawManager(context)] : []),
        ...NIGHT_LOOPS.flatMap(loop => drawLoopWindow(loop, step, context)),
        ...shifts.flatMap(shift => drawShift(shift, context)),
      ],
      altText: [t('answer.house'), ...shifts.map(shift => describeShift(shift, t))].join(' '),
    }
  })
}
