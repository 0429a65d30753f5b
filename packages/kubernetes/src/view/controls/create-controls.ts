import type { ControlsOptions, SceneControls } from './types.ts'
import { createSchedulerControls } from '../../scheduler/controls/scheduler-controls.ts'
import { WATCH_CONTROLS } from '../../watch/controls/watch-controls.ts'

export function createControls(options: ControlsOptions): SceneControls {
  return options.scene === 'etcd-watch' ? WATCH_CONTROLS : createSchedulerControls(options)
}
