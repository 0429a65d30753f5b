/** Why a node passed or failed the filters. A rejection is in the scheduler's own words, whatever the plugin. */
import type { CandidateNode } from '../../../../scenes/chart-types.ts'
import type { Hue } from '../../shapes.ts'
import type { ChartCanvas } from '../chart-builder.ts'
import { RESOURCES_FIT, TAINT_TOLERATION } from '../../../../scenes/scheduler-plugins.ts'

export interface Verdict {
  hue: Hue
  /** Usually the plugin's name. */
  title: string
  reasons: readonly string[]
}

/** Returns undefined for a node that passed with nothing in the way. */
export function describeVerdict(canvas: ChartCanvas, node: CandidateNode): Verdict | undefined {
  const { victims, rejection, taint } = node
  const hue = 'kube-scheduler'

  if (victims)
    return {
      hue,
      title: 'DefaultPreemption',
      reasons: [canvas.t('preempts', { pods: canvas.t('victims', { ...victims }) })],
    }
  if (rejection) {
    const shortage = rejection.plugin === RESOURCES_FIT ? listFreeTexts(canvas, node).slice(0, 1) : []
    return { hue: 'failure', title: rejection.plugin, reasons: [...rejection.reasons, ...shortage] }
  }
  if (taint?.toleration) return { hue, title: canvas.t('tolerated'), reasons: [taint.toleration] }
  if (taint?.outcome === 'discourages') return { hue, title: 'PreferNoSchedule', reasons: [canvas.t('scores-lower')] }
  return undefined
}

/** The verdict as one sentence, for a node that has no scores. */
export function formatVerdict(canvas: ChartCanvas, node: CandidateNode): string {
  const { rejection, victims, taint } = node
  if (!rejection && !victims) return canvas.t('only-node')

  const reasons = describeVerdict(canvas, node)!.reasons.join(', ')
  return taint && rejection?.plugin === TAINT_TOLERATION ? `${reasons}: ${taint.name}` : reasons
}

/** How much of its resource a node has left, from the fullest wording to the shortest. */
export function listFreeTexts(canvas: ChartCanvas, { resource }: CandidateNode): string[] {
  const count = Math.max(0, resource.allocatable - resource.requested)
  const quantity = canvas.t('quantity', { unit: resource.unit, count })

  return [
    canvas.t('free-quantity', { quantity, count }),
    canvas.t('free', { count }),
    canvas.t('number', { value: count }),
  ]
}
