/**
 * What only the scenes of earlier releases need. The rest of Podium may import only this file.
 * Those scenes import `control-plane.ts`, `scheduling-cluster.ts` and `traffic.ts` themselves.
 */
import type { SceneFrame } from '../frames/frame.ts'
import { convertCommandWatch } from './convert-command-watch.ts'
import { convertLegacyFrames } from './convert-legacy-frames.ts'
import { renameReleasedFields } from './rename-released-fields.ts'
import { upgradeSchedulingFrame } from './upgrade-scheduling-frame.ts'

export { drawChangeEvents } from './draw/change-events.ts'
export { drawNodeMemory } from './draw/node-memory.ts'
export { drawPanels } from './draw/panels.ts'
export { drawPortraitChangeEvents } from './draw/portrait-change-events.ts'
export { drawScoreLegend, drawScoreTable } from './draw/scheduler-scores.ts'
export type { PanelChart, ScoreTable, WatchFlowView } from './legacy-views.ts'

/** Converts the frames that a script of any release shows to the current format. */
export function upgradeFrames(frames: readonly SceneFrame[]): SceneFrame[] {
  return convertLegacyFrames(renameReleasedFields(frames)).map(convertCommandWatch).map(upgradeSchedulingFrame)
}
