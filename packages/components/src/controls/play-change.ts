/** This module contains the simulator, so import it lazily. */
import type { SceneFrame } from '#scenes/frames'
import type { ControlState, SceneControls } from '#scenes/slide'
import { BROWSER_SCRIPTS } from '#browser-scripts'
import { prepareAndPlay } from '#scenes/play'
import { explainSchedulerChange } from '../scheduler/controls/explain-scheduler-change.ts'

export interface ChangedScene {
  frames: readonly SceneFrame[]
  /** The step that shows the effect of the last change. */
  resultStep: number
}

async function playState(controls: SceneControls, state: ControlState): Promise<readonly SceneFrame[]> {
  const { default: scene } = await BROWSER_SCRIPTS[controls.options.scene]!()
  return prepareAndPlay(scene, controls.getInput(state))
}

/** The first step that reaches the watchers, which is also the one to print. Without a write, the last step. */
function findWriteStep(frames: readonly SceneFrame[], writeIndex: number): number {
  const isResult = ({ chart, isPrinted }: SceneFrame) =>
    isPrinted && chart && 'writeIndex' in chart && chart.writeIndex === writeIndex
  return (frames.find(isResult) ?? frames.at(-1)!).index
}

/** Plays a scene with a viewer's changes. @throws SceneInputError if the scene refuses them */
export async function playChange(controls: SceneControls, state: ControlState): Promise<ChangedScene> {
  const { options } = controls
  const after = await playState(controls, state)
  if (options.scene === 'etcd-watch') return { frames: after, resultStep: findWriteStep(after, state.length - 1) }

  const before = await playState(controls, state.slice(0, -1))
  const { step, caption } = explainSchedulerChange(options, state, { before, after })
  return { frames: after.with(step, { ...after[step]!, caption }), resultStep: step }
}
