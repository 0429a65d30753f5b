import type { Translate } from '#client/translate'
import type { SceneFrame } from '../frames/frame.ts'
import type { ChartContext } from './charts/index.ts'
import type { LocalizedFrame, StepDrawing } from './drawing-pieces.ts'
import type { SceneLayout } from './layout.ts'
import { BASE_RENDERERS, drawChart, getRenderer } from './charts/index.ts'
import { drawCluster } from './cluster.ts'
import { drawInternals } from './internals/index.ts'
import { layOutScene, MAX_NODES } from './layout.ts'
import { localize } from './localize.ts'
import { toIdList } from './message-order.ts'
import { gatherNodes, layOutWithStacking } from './stack-overflowing-items.ts'

type Message = NonNullable<LocalizedFrame['messages']>[number]

interface LaidOutScene {
  /** Nodes and cards that don't fit are merged in these frames. */
  frames: readonly LocalizedFrame[]
  /** Missing if every frame is a chart, since charts lay themselves out. */
  layout?: SceneLayout
}

/** How many steps the PDF shows of a scene that marks too few. */
const PRINTED_STEPS = 4
const MIN_MARKED_STEPS = 3

/**
 * Lays out and translates a scene.
 * @param frames the scene's frames; an element keeps its position in all of them
 * @param translate translates into the slide's language
 * @param renderers one for each type of chart in the frames
 * @returns plain data with everything that a slide needs
 */
export function drawFrames(
  frames: readonly SceneFrame[],
  translate: Translate,
  renderers = BASE_RENDERERS,
): StepDrawing[] {
  const localized = frames.map((frame): LocalizedFrame => localize(frame, translate))
  const scene = layOutFrames(dedupeVerbLabels(localized), translate)
  const context = { frames: scene.frames, translate, renderers }
  const printedFrames = selectPrintedFrames(context)

  return scene.frames.map(frame => ({
    index: frame.index,
    caption: frame.caption,
    ...(frame.simplified && { simplified: frame.simplified }),
    ...(frame.answer && { answer: frame.answer }),
    altText: describeFrame(frame, context),
    isPrinted: printedFrames.includes(frame),
    isStill: frame.isStill,
    ...drawFrame(frame, scene, context),
  }))
}

function layOutFrames(frames: readonly LocalizedFrame[], translate: Translate): LaidOutScene {
  const merged = gatherNodes(frames, MAX_NODES)
  if (merged.every(frame => frame.chart)) return { frames: merged }

  const layout = layOutWithStacking(merged, stacked => layOutScene(stacked, translate))
  return { frames: layout.frames, layout }
}

/** A frame shows a chart, the internals of one component, or the whole cluster. */
function drawFrame(
  frame: LocalizedFrame,
  scene: LaidOutScene,
  context: ChartContext,
): Pick<StepDrawing, 'parts' | 'lines'> {
  if (frame.chart) return drawChart(frame, context)
  if (frame.inside) return drawInternals(frame, scene.frames, context.translate)
  return drawCluster(frame, scene.layout!, context.translate)
}

/** A line's style shows its kind, so only the first of each kind in a step gets the default label. */
export function dedupeVerbLabels(frames: readonly LocalizedFrame[]): LocalizedFrame[] {
  return frames.map(frame => (frame.messages ? { ...frame, messages: frame.messages.map(hideRepeatedLabel) } : frame))
}

function hideRepeatedLabel(message: Message, index: number, messages: readonly Message[]): Message {
  if (message.word !== undefined) return message

  const isFirstOfKind = messages.findIndex(({ kind }) => kind === message.kind) === index
  return isFirstOfKind ? message : { ...message, word: '' }
}

function selectPrintedFrames(context: ChartContext): readonly LocalizedFrame[] {
  const { frames } = context
  const selected = frames[0]?.chart && getRenderer(frames[0].chart, context).selectPrinted?.(context)
  if (selected) return selected

  const marked = frames.filter(frame => frame.isPrinted)

  // With an author's own input, a scene may end before the steps that its script marks.
  return marked.length >= MIN_MARKED_STEPS ? marked : pickEvenly(frames, PRINTED_STEPS)
}

/** Picks the first frame, which sets up the scene, the last one, and evenly spaced frames in between. */
function pickEvenly(frames: readonly LocalizedFrame[], count: number): readonly LocalizedFrame[] {
  if (frames.length <= count) return frames

  const stride = (frames.length - 1) / (count - 1)
  return Array.from({ length: count }, (_, index) => frames[Math.round(index * stride)]!)
}

/** What a step shows, for screen readers. */
export function describeFrame(frame: LocalizedFrame, context: ChartContext): string {
  const description = frame.chart && getRenderer(frame.chart, context).describe?.(frame.chart, context)
  return description ?? describeCommand(frame) ?? describeMessages(frame, context.translate)
}

/** A scene block's new command and what it printed, one per line. */
function describeCommand({ chart }: LocalizedFrame): string | undefined {
  if (chart?.type !== 'workloads' || !chart.command) return undefined

  const { text, output, isNew } = chart.command
  return isNew || output.length > 0 ? [text, ...output].join('\n') : undefined
}

/** Lists a step's messages as text, in order. */
export function describeMessages({ messages = [] }: Pick<LocalizedFrame, 'messages'>, translate: Translate): string {
  return messages.map(message => describeMessage(message, translate)).join(' ')
}

function describeMessage({ kind, from, to, word }: Message, translate: Translate): string {
  const label = word || translate({ key: `scene.verb.${kind}` })
  return `${formatIds(from)} ${label} → ${formatIds(to)}.`
}

function formatIds(ids: string | readonly string[]): string {
  const names = toIdList(ids).map(id => id.replace('/', ' '))
  return names.join(', ')
}
