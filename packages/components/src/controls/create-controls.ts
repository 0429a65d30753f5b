import type { ControlsOptions, SceneControls } from '#scenes/slide'
import { createSchedulerControls } from '../scheduler/controls/scheduler-controls.ts'
import { WATCH_CONTROLS } from '../watch/controls/watch-controls.ts'

export function createControls(options: ControlsOptions): SceneControls {
  return options.scene === 'etcd-watch' ? WATCH_CONTROLS : createSchedulerControls(options)
}
