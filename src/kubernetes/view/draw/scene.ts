import type { Translate } from '../../../locales/translate.ts'
import type { SceneFrame } from '../../scenes/frame.ts'
import type { LocalizedFrame, StepDrawing } from './drawing-pieces.ts'
import { drawChart } from './charts/index.ts'
import { drawCluster } from './cluster.ts'
import { drawInternals } from './internals/index.ts'
import { layOutScene, MAX_NODES } from './layout.ts'
import { localize } from './localize.ts'
import { assignTurns, toIdList } from './message-order.ts'
import { gatherNodes, layOutWithStacking } from './stack-overflowing-items.ts'

type Message = NonNullable<LocalizedFrame['messages']>[number]

const PRINTED_STEPS = 4

/**
 * Lays out and translates a scene.
 * @param frames the scene's frames; an element keeps its position in all of them
 * @param translate translates into the slide's language
 * @returns plain data with everything that a slide needs
 */
export function drawScene(frames: readonly SceneFrame[], translate: Translate): StepDrawing[] {
  const all = gatherNodes(
    dedupeVerbLabels(frames.map((frame): LocalizedFrame => localize(frame, translate))),
    MAX_NODES,
  )
  const layout = all.every(({ chart }) => chart)
    ? undefined
    : layOutWithStacking(all, frames => layOutScene(frames, translate))
  const localized = layout?.frames ?? all
  // With other inputs, a scene may end before its key steps.
  const marked = localized.filter(frame => frame.isPrinted)
  const chosen = marked.length < PRINTED_STEPS - 1 ? pickEvenly(localized) : marked
  const drawFrame = (frame: LocalizedFrame) => {
    if (frame.chart) return drawChart(frame, localized, translate)
    return frame.inside ? drawInternals(frame, localized, translate) : drawCluster(frame, layout!, translate)
  }
  return localized.map(frame => ({
    index: frame.index,
    caption: frame.caption,
    ...(frame.simplified && { simplified: frame.simplified }),
    ...(frame.answer && { answer: frame.answer }),
    altText: describeCommand(frame) ?? describeMessages(frame, translate),
    isPrinted: chosen.includes(frame),
    ...drawFrame(frame),
  }))
}

/** A line's style shows its kind, so only the first of each kind in a step gets the default label. */
export function dedupeVerbLabels(frames: readonly LocalizedFrame[]): LocalizedFrame[] {
  const dedupe = (message: Message, at: number, all: readonly Message[]): Message =>
    message.word === undefined && all.findIndex(({ kind }) => kind === message.kind) < at
      ? { ...message, word: '' }
      : message
  return frames.map(frame => (frame.messages ? { ...frame, messages: frame.messages.map(dedupe) } : frame))
}

/** Picks the first step, which sets up the scene, the last one, and evenly spaced steps in between. */
function pickEvenly(frames: readonly LocalizedFrame[]): LocalizedFrame[] {
  if (frames.length <= PRINTED_STEPS) return [...frames]
  const stride = (frames.length - 1) / (PRINTED_STEPS - 1)
  return Array.from({ length: PRINTED_STEPS }, (_, at) => frames[Math.round(at * stride)]!)
}

/** A scene block's new command and what it printed, one per line. */
function describeCommand({ chart }: LocalizedFrame): string | undefined {
  const command = chart?.type === 'workloads' ? chart.command : undefined
  return command?.isNew || command?.output.length ? [command.text, ...command.output].join('\n') : undefined
}

/** Lists a step's messages as text, in order. */
export function describeMessages({ messages }: Pick<LocalizedFrame, 'messages'>, translate: Translate): string {
  const formatIds = (ids: string | readonly string[]) =>
    toIdList(ids)
      .map(id => id.replace('/', ' '))
      .join(', ')
  return assignTurns(messages)
    .map(
      ({ kind, from, to, word }) =>
        `${formatIds(from)} ${word || translate({ key: `scene.verb.${kind}` })} → ${formatIds(to)}.`,
    )
    .join(' ')
}
