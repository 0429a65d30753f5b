import type { Translate } from '../../../../locales/translate.ts'
import type { BoardFrame } from '../../../../scenes/board.ts'
import type { Drawing, Frame } from '../drawing.ts'
import type { Scenery } from '../inside/parts.ts'
import { toldOf } from '../film.ts'
import { insideOf } from '../inside/index.ts'
import { members } from '../inside/members.ts'
import { say } from '../said.ts'
import { clusterUpright } from './uprightCluster.ts'
import { copies } from './uprightCopies.ts'
import { fanout } from './uprightFanout.ts'
import { gates } from './uprightGates.ts'
import { membersBelow, membersWidth } from './uprightMembers.ts'
import { news } from './uprightNews.ts'
import { oneNode } from './uprightOneNode.ts'
import { width } from './uprightParts.ts'
import { alongRows, tape } from './uprightTape.ts'

/** A scene drawn for a phone held upright, and the picture's size, px. */
export interface Upright { drawings: Drawing[], size: [width: number, height: number] }

/** Draws a scene for a phone held upright: all that a slide shows side by side stands below each other. */
export function uprightFilm(frames: readonly BoardFrame[], translate: Translate): Upright {
  const said = frames.map((frame): Frame => say(frame, translate))
  const own = frames.some(({ inside }) => inside?.program === 'members') ? membersWidth : width
  const cluster = clusterUpright(frames.filter(({ inside }) => !inside), translate)
  const inner = said.filter(({ inside }) => inside).map((frame): Drawing => ({
    index: frame.index,
    caption: frame.caption,
    told: toldOf(frame, translate),
    onPaper: false,
    ...insideOf(frame.inside?.program === 'tape' ? alongRows(frame) : frame, said, translate, { arrange, width: own }),
  }))
  const bottom = Math.max(0, ...inner.flatMap(({ parts }) => parts.map(({ y, h }) => y + h)))
  return {
    drawings: [...cluster.drawings, ...inner].sort((a, b) => a.index - b.index),
    size: [own, Math.ceil(Math.max(cluster.height, bottom && bottom + 2))],
  }
}

function arrange(
  inside: NonNullable<Frame['inside']>,
  frame: Frame,
  frames: readonly Frame[],
  translate: Translate,
): Scenery {
  switch (inside.program) {
    case 'news': return news(inside, frame, frames, translate)
    case 'tape': return tape(inside, frame, frames, translate)
    case 'members': return members(inside, frame, frames, translate, membersBelow)
    case 'gates': return gates(inside, frame, frames, translate)
    case 'copies': return copies(inside, frame, frames, translate)
    case 'fanout': return fanout(inside, frame, frames, translate)
    case 'machine': return oneNode(inside, frame, frames, translate)
  }
}
