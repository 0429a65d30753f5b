import type { Translate } from '../../../locales/translate.ts'
import type { BoardFrame } from '../../../scenes/board.ts'
import type { Drawing, Frame } from './drawing.ts'
import { cluster } from './cluster.ts'
import { insideOf } from './inside/index.ts'
import { mostNodes, planOf } from './plan.ts'
import { say } from './said.ts'
import { gatherNodes, withRoom } from './stacks.ts'
import { idsOf, inTurns } from './turns.ts'

type Message = NonNullable<Frame['messages']>[number]

/** How many steps of a scene paper shows. */
const onPaper = 4

/**
 * Draws a scene: gives everything in its frames a place and says every text.
 *
 * @param frames of one scene; what is the same thing keeps its place in all of them
 * @param translate into the language of the slide
 * @returns plain data, all that a slide needs to show the scene
 */
export function film(frames: readonly BoardFrame[], translate: Translate): Drawing[] {
  const all = gatherNodes(verbsOnce(frames.map((frame): Frame => say(frame, translate))), mostNodes)
  const { frames: said, ...plan } = withRoom(all, frames => planOf(frames, translate))
  // With another input, a scene may end early.
  const marked = said.filter(frame => frame.onPaper)
  const chosen = marked.length < onPaper - 1 ? evenly(said) : marked
  return said.map(frame => ({
    index: frame.index,
    caption: frame.caption,
    ...(frame.simplified && { simplified: frame.simplified }),
    ...(frame.answer && { answer: frame.answer }),
    told: toldOf(frame, translate),
    onPaper: chosen.includes(frame),
    ...(frame.inside ? insideOf(frame, said, translate) : cluster(frame, plan, translate)),
  }))
}

/** A line's look says what it does: the word for it, `wakes` or `writes`, stands on the first one of a scene. */
export function verbsOnce(frames: readonly Frame[]): Frame[] {
  const known = new Set<string>()
  const told = ({ kind, word, ...message }: Message): Message => {
    const isKnown = word === undefined && known.has(kind)
    known.add(kind)
    return { ...message, kind, ...(isKnown ? { word: '' } : word !== undefined && { word }) }
  }
  return frames.map(frame => frame.messages ? { ...frame, messages: frame.messages.map(told) } : frame)
}

function evenly(frames: readonly Frame[]): Frame[] {
  const count = Math.min(onPaper, frames.length)
  return Array.from({ length: count }, (_, at) => frames[Math.round((at + 1) * frames.length / count) - 1]!)
}

/** What was sent, one after the other: `Deployment web wakes deployment-controller.` */
export function toldOf({ messages }: Pick<Frame, 'messages'>, translate: Translate): string {
  const list = (ids: string | readonly string[]) => idsOf(ids).map(id => id.replace('/', ' ')).join(', ')
  return inTurns(messages)
    .map(
      ({ kind, from, to, word }) => `${list(from)} ${word || translate({ key: `scene.verb.${kind}` })} → ${list(to)}.`,
    )
    .join(' ')
}
