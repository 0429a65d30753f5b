import type { Translate } from '#client/translate'
import type { ChartCanvas } from '#scenes/charts'
import type { Localized } from '#scenes/draw'
import type { SchedulingLabChart } from '#scenes/frames'

export type LabChart = Localized<SchedulingLabChart>

export interface LabContext {
  canvas: ChartCanvas
  /** Of all steps. */
  charts: readonly LabChart[]
  /** Translates a message below `scenes.scheduler-lab.chart`. */
  t: ChartCanvas['t']
}

export function createLabTranslator(translate: Translate): LabContext['t'] {
  return (key, params) => translate({ key: `scenes.scheduler-lab.chart.${key}`, params })
}

/** A note lists its wordings from the fullest to the shortest. */
export function listWordings(note: string): string[] {
  return note.split(' | ')
}
