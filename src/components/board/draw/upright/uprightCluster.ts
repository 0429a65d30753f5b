import type { Translate } from '../../../../locales/translate.ts'
import type { BoardFrame } from '../../../../scenes/board.ts'
import type { Writer } from '../../../../scenes/writers.ts'
import type { Drawing, Frame, Part } from '../drawing.ts'
import type { Box } from '../shapes.ts'
import { writers } from '../../../../scenes/writers.ts'
import { cluster } from '../cluster.ts'
import { partOf } from '../drawing.ts'
import { toldOf, verbsOnce } from '../film.ts'
import { widthOf } from '../letters.ts'
import { say } from '../said.ts'
import { boardFill, box, hueOf, symbol, words } from '../shapes.ts'
import { gatherNodes, withRoom } from '../stacks.ts'
import { actingIn, idsOf, inTurns } from '../turns.ts'
import { extrasIn } from './uprightExtras.ts'
import { mostNodes } from './uprightMachines.ts'
import { linesOf, width } from './uprightParts.ts'
import { planOf, tag } from './uprightPlan.ts'

/** All controllers share one sign, which takes the name of the one who acts. */
const oneSign = (id: string) => writers[id as Writer] === 'kube-controller-manager' ? 'kube-controller-manager' : id

function merged(frame: Frame): Frame {
  const saying = new Map((frame.actors ?? []).flatMap(({ id, says }) => says ? [[oneSign(id), says] as const] : []))
  const actors = new Map((frame.actors ?? []).map(({ id, state }) => {
    const [sign, says] = [oneSign(id), saying.get(oneSign(id))]
    return [sign, { id: sign as Writer, ...(state && { state }), ...(says && { says }) }]
  }))
  return {
    ...frame,
    actors: [...actors.values()],
    ...(frame.messages && {
      messages: frame.messages.map(message => ({
        ...message,
        from: idsOf(message.from).map(oneSign),
        to: idsOf(message.to).map(oneSign),
      })),
    }),
  }
}

/** The board with its name on a tag below it. */
function boardWithTag({ x, y, w, h }: Box, place: Box, translate: Translate): Part {
  const hue = hueOf('kube-apiserver')
  const on = hueOf('kube-apiserver', 'on')
  const name = translate({ key: 'scene.board.name' })
  return partOf({ id: 'api', x, y, w, h: h + tag.height, shapes: [
    box(x, y, w, h, { r: 12, fill: boardFill, stroke: hue, width: 1.5 }),
    box(place.x, y + h, place.w, tag.height, { r: 6, fill: hue }),
    ...(place.w < tagWidths(translate).w
      ? [words(place.x + place.w / 2, y + h + 20, name, { anchor: 'middle', fill: on, weight: 650 })]
      : [
          symbol('kube-apiserver', place.x + 10, y + h + 5, 17, on),
          words(place.x + 32, y + h + 20, name, { fill: on, weight: 650 }),
        ]),
  ] }, 0)
}

/** With the API server's symbol, and without it. */
function tagWidths(translate: Translate): { w: number, bare: number } {
  const name = widthOf(translate({ key: 'scene.board.name' }))
  return { w: Math.max(tag.width, name + 42), bare: Math.ceil(name) + 16 }
}

/**
 * Steps that show the cluster, from top to bottom:
 * who works, the cards in rows, the nodes, and what comes from outside.
 */
export function clusterUpright(
  frames: readonly BoardFrame[],
  translate: Translate,
): { drawings: Drawing[], height: number } {
  if (!frames.length)
    return { drawings: [], height: 0 }
  const said = verbsOnce(frames.map(frame => merged(say(frame, translate))))
  const laid = withRoom(gatherNodes(said, mostNodes(said)), all =>
    planOf(all, { tag: tagWidths(translate), translate }))
  const { plan, places, height } = laid
  const drawings = laid.frames.map((frame, at): Drawing => {
    const sent = inTurns(frames[at]!.messages as Frame['messages'])
    const acting = actingIn(sent).findLast(
      id => oneSign(id) === 'kube-controller-manager' && id !== 'kube-controller-manager',
    )
    const signs = new Map([...plan.signs].map(([id, sign]) => {
      const name = translate({ key: `scene.writer.${id === 'kube-controller-manager' && acting ? acting : id}` })
      return [id, { ...sign, lines: linesOf(name, plan.stage.sign.height > 44) }] as const
    }))
    const { parts, lines } = cluster(frame, { ...plan, signs }, translate, extrasIn(places), width)
    return {
      index: frame.index,
      caption: frame.caption,
      told: toldOf(frame, translate),
      onPaper: false,
      parts: parts.map(part => (part.id === 'api' ? boardWithTag(plan.board, places.tag, translate) : part)),
      lines,
    }
  })
  return { drawings, height }
}
