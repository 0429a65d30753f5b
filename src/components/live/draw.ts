import type { Switch } from '../../live/switches.ts'
import type { Translate } from '../../locales/translate.ts'
import type { Board, BoardFrame } from '../../scenes/board.ts'
import type { Drawing, Frame, Part } from '../board/draw/drawing.ts'
import type { Plan } from '../board/draw/plan.ts'
import { cluster } from '../board/draw/cluster.ts'
import { partOf } from '../board/draw/drawing.ts'
import { toldOf } from '../board/draw/film.ts'
import { mostNodes } from '../board/draw/plan.ts'
import { say } from '../board/draw/said.ts'
import { box, cross, red } from '../board/draw/shapes.ts'
import { picture } from '../board/draw/size.ts'
import { gatherCards, gatherNodes, withRoom } from '../board/draw/stacks.ts'
import { extend, placesOf } from './places.ts'
import { tallBoard, tallFrame, tallPlan } from './tall.ts'

export interface Drawn { drawing: Drawing, size: { width: number, height: number } }

/** Draws the board as it is now. */
export type Painter = (
  board: Board,
  switches: readonly Switch[],
  index: number,
  /** After a leap in time, nothing needs to stay where it was. */
  hasLeapt?: boolean,
) => Drawn

/** What nobody can reach: the API server has stopped. */
function silent({ board: { x, y, w, h } }: Plan): Part {
  return partOf(
    {
      id: 'api/off',
      x,
      y,
      w,
      h,
      shapes: [box(x, y, w, h, { r: 12, stroke: red, width: 3, dash: '9 6' }), ...cross(x + 14, y + 3)],
    },
    0,
  )
}

/**
 * Draws a running cluster like the film that it was taken over from: what stood somewhere stays there. `isTall`:
 * for a phone held upright.
 */
export function painter(film: readonly BoardFrame[], translate: Translate, isTall: boolean): Painter {
  let home: Plan | undefined
  let last: Plan | undefined
  const lay = (said: Frame): { frame: Frame, plan: Plan, height: number } => {
    if (isTall) {
      const frame = tallFrame(said)
      return { frame, ...tallPlan(frame, translate) }
    }
    home ??= placesOf(film, gatherCards([said])[0]!, translate)
    const before = { ...home, signs: last?.signs ?? home.signs, cards: new Map([...last?.cards ?? [], ...home.cards]) }
    const known = new Set([...before.cards.keys(), ...before.nodes.keys()])
    const laid = withRoom(gatherNodes([said], mostNodes, known), ([frame]) => extend(before, frame!, translate), known)
    return { ...laid, height: picture.height }
  }
  return (board, switches, index, hasLeapt) => {
    last = hasLeapt ? undefined : last
    const { frame, plan, height } = lay(say({ index, time: 0, caption: '' as never, ...board }, translate))
    last = plan
    const { parts, lines } = cluster(frame, { ...plan, namesAll: true }, translate)
    const isSilent = switches.some(({ id, state }) => id === 'api-server' && state === 'off')
    return {
      drawing: {
        index,
        caption: '',
        told: toldOf(frame, translate),
        onPaper: false,
        parts: [
          ...parts.map(part => (isTall && part.id === 'api' ? tallBoard(plan, translate) : part)),
          ...(isSilent ? [silent(plan)] : []),
        ],
        lines,
      },
      size: { width: plan.board.w, height },
    }
  }
}
