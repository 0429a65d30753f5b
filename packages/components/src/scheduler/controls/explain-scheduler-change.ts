/** Says what a viewer's last change did to the scheduler's decision, by comparing the frames before and after it. */
import type { Phrase, SceneFrame, SchedulingChart } from '#scenes/frames'
import type { ControlState, SchedulerOptions } from '#scenes/slide'
import { getUncutName } from '../script/scheduler-filters.ts'
import { findDecidingAdvantage, getChosenNode } from '../script/scheduler-plugins.ts'
import { formatTaintKey, getSettings, parseChange } from './scheduler-settings.ts'

/** The step in which a replica is bound, or stays Pending. */
interface Placement {
  step: number
  chart: SchedulingChart
}

const PLACEMENT_STAGES: readonly SchedulingChart['stage'][] = ['bind', 'unschedulable', 'next']
/** These rule out a former winner only after a cordon or a change of toleration, which the caption already names. */
const OBVIOUS_FILTERS = ['NodeUnschedulable', 'TaintToleration']

function createPhrase(key: string, params?: Phrase['params']): Phrase {
  return { key: `scene.change.${key}`, params }
}

/** Pending replicas at the end share a step. */
function listPlacements(frames: readonly SceneFrame[]): Placement[] {
  return frames.flatMap(({ chart }, step) =>
    chart?.type === 'scheduling' && PLACEMENT_STAGES.includes(chart.stage) ? [{ step, chart }] : [],
  )
}

function describeChange(options: SchedulerOptions, state: ControlState, pod: string): Phrase {
  const { name, value } = parseChange(state.at(-1)!)
  const { cordoned, isTolerating } = getSettings(options, state)

  if (name === 'cordon') return createPhrase(cordoned.includes(value) ? 'cordoned' : 'uncordoned', { node: value })
  if (name === 'tolerate')
    return createPhrase(isTolerating ? 'tolerates' : 'no-toleration', { pod, taint: formatTaintKey(value) })
  return createPhrase(name, { pod, value, count: Number(value) || 1 })
}

/** Returns undefined if the change itself is the reason, because it rules out the node that won before. */
function explainWin(chart: SchedulingChart, formerWinner?: string): Phrase | undefined {
  const winner = chart.nodes.find(({ name }) => name === chart.chosen)
  const others = chart.nodes.filter(node => node !== winner)
  if (!winner) return undefined
  if (winner.victims) return createPhrase('preempts')

  const [runnerUp] = others.filter(({ score }) => score).sort((a, b) => b.score!.total - a.score!.total)
  if (runnerUp?.score!.total === winner.score!.total) return createPhrase('tie')

  const former = others.find(({ name }) => name === formerWinner)
  if (former?.rejection) {
    const { plugin } = former.rejection
    return OBVIOUS_FILTERS.includes(plugin)
      ? undefined
      : createPhrase('ruled-out', { node: getUncutName(former), plugin })
  }

  const rival = former?.score ? former : runnerUp
  if (!rival) return chart.plugins.length === 0 ? createPhrase('only') : undefined

  const plugin = findDecidingAdvantage({ ...chart, nodes: [winner, rival] })?.plugin
  return plugin ? { key: 'scene.chart.advantage', params: { plugin, rival: getUncutName(rival) } } : undefined
}

/** Returns the step that shows the effect of the last change, and its caption. */
export function explainSchedulerChange(
  options: SchedulerOptions,
  state: ControlState,
  frames: Record<'before' | 'after', readonly SceneFrame[]>,
): { step: number; caption: Phrase } {
  const { replicas } = getSettings(options, state)
  const isAdded = parseChange(state.at(-1)!).name === 'replicas'
  const before = listPlacements(frames.before)
  const after = listPlacements(frames.after)

  if (state.at(-1) === 'points') {
    const totalStep = frames.after.findIndex(({ chart }) => chart?.type === 'scheduling' && chart.stage === 'total')
    const step = replicas === 1 && totalStep >= 0 ? totalStep : after.at(-1)!.step
    return { step, caption: frames.after[step]!.caption }
  }

  // Once one replica goes elsewhere, the later ones see another cluster, so only the first shows the change alone.
  const movedIndex = after.findIndex(({ chart }, index) => chart.chosen !== before[index]?.chart.chosen)
  const index = isAdded || movedIndex < 0 ? after.length - 1 : movedIndex
  const { step, chart } = after[index]!
  const pod = chart.pod.name
  const change = describeChange(options, state, pod)
  const movement = movedIndex < 0 ? 'same' : 'moved'
  const effect = isAdded ? 'added' : movement
  if (!chart.chosen) return { step, caption: createPhrase('pending', { change, effect, pod }) }

  const node = getUncutName(getChosenNode(chart))
  const reason = explainWin(chart, before[isAdded ? index - 1 : index]?.chart.chosen)
  const result = createPhrase(replicas > 1 ? 'goes-to' : 'wins', { change, effect, pod, node })

  return { step, caption: reason ? createPhrase('with-reason', { result, reason }) : createPhrase('plain', { result }) }
}
