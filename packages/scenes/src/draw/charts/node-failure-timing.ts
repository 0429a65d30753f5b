import type { NodeFailureChart } from '../../frames/chart-types.ts'
import type { Localized } from '../localize.ts'
import { CHANGE, LEAD } from './motion-presets.ts'

export type FailureView = Localized<NodeFailureChart>

/** In ms from the click. A step first lets time pass, and then sends its message. */
interface StageTiming {
  runs: [start: number, duration: number]
  sent: number
  arrived: number
}

const MESSAGE_MS = 500

export function getStageTiming({ stage, now, previous }: FailureView): StageTiming {
  // The power cut comes before the wait.
  const start = stage === 'silent' ? LEAD + 2 * CHANGE : LEAD
  const duration = now - previous > 20 ? 1800 : stage === 'healthy' ? 600 : 100
  const sent = start + duration + CHANGE
  return { runs: [start, duration], sent, arrived: sent + MESSAGE_MS }
}

/** A slide opens on these stages, and nothing changes in the cluster during them. */
export function isOpeningStage({ stage }: FailureView): boolean {
  return stage === 'healthy' || stage === 'tolerated'
}
