/** The links of the chain, and when a step plays them. Times are in ms from the click. */
import type { Writer } from '../../../frames/program-by-writer.ts'
import type { WriteChainChart } from '../../../frames/write-chain-types.ts'
import type { ChartCanvas } from '../chart-builder.ts'
import type { ChainLayout } from './layout.ts'
import { CHANGE, LEAD, TRIP } from '../motion-presets.ts'

/** From the top row down. */
export const LINKS: readonly { stage: WriteChainChart['stage']; writer: Writer }[] = [
  { stage: 'deployment', writer: 'kubectl' },
  { stage: 'replicaset', writer: 'deployment-controller' },
  { stage: 'pods', writer: 'replicaset-controller' },
  { stage: 'bound', writer: 'kube-scheduler' },
  { stage: 'ready', writer: 'kubelet' },
]

export const ROWS = { replicaSet: 1, pods: 2, node: 3, status: 4 }

export interface ChainStep {
  canvas: ChartCanvas
  chart: WriteChainChart
  layout: ChainLayout
  /** The row that this step writes. In the summary, it is past the last one. */
  activeRow: number
}

/** When the watch event reaches the writer. */
export const NOTIFIED = LEAD + TRIP
/** When the kubelets start their pods. */
export const STARTED = NOTIFIED + CHANGE

export function findActiveRow({ stage }: WriteChainChart): number {
  return stage === 'summary' ? LINKS.length : LINKS.findIndex(link => link.stage === stage)
}

/** When a row's write leaves. Nothing notifies kubectl, and the kubelets start their pods first. */
export function getWriteStart(row: number): number {
  if (row === 0) return LEAD
  return row === ROWS.status ? STARTED + TRIP : NOTIFIED + CHANGE
}

export const getWriteEnd = (row: number): number => getWriteStart(row) + TRIP

/** The summary replays the whole chain, with this long for each arrow. */
export const REPLAY_MS = 280

/** When the summary replays a row's write. Its watch event ends then. */
export const getReplayStart = (row: number): number => LEAD + 2 * row * REPLAY_MS
