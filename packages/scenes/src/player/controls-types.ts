/** A viewer's changes, oldest first. It is JSON, so that windows can share it. */
export type ControlState = readonly string[]

export interface ControlButton {
  /** A key in the `scene-controls` messages. With `text`, only screen readers get it. */
  label?: string
  params?: Record<string, string>
  /** Isn't translated, like a node's name. */
  text?: string
  isPressed?: boolean
  /** What a press adds to the state. Undefined if the action can't succeed now. */
  change: string | undefined
}

export interface ControlGroup {
  /** A key in the `scene-controls` messages. */
  label: string
  /** A string is a value to display. */
  items: (ControlButton | string)[]
}

/** The controls of one scene, for slides and the reading view. Its lists have the same items in every state. */
export interface SceneControls {
  options: ControlsOptions
  listGroups: (state: ControlState) => ControlGroup[]
  /** The buttons that belong to no group. */
  listActions: (state: ControlState) => ControlButton[]
  /** Returns the scene's input after these changes. */
  getInput: (state: ControlState) => unknown
  /** Adds a text field, whose command becomes a change if this accepts it. */
  acceptsCommand?: (command: string) => boolean
  /** Whether the changes follow the scene instead of replacing it. A slide then moves on as soon as the controls open. */
  continuesScene?: boolean
}

export interface SchedulerOptions {
  scene: 'scheduler-decision'
  /** In short form, with the defaults filled in. */
  input: {
    nodes: { name: string; taints?: string[] }[]
    pod: { cpu: string; memory: string; tolerations?: object[] }
    points?: boolean
  }
  /** The requests to choose from, in ascending order. They include the pod's own. */
  requests: Record<'cpu' | 'memory', string[]>
  maxReplicas: number
  /** The key of a node's taint that the pod doesn't tolerate. */
  taint?: string
}

/** The JSON from which a page creates a scene's controls. */
export type ControlsOptions = SchedulerOptions | { scene: 'etcd-watch' }
