import type { ComponentSwitch, SwitchVerb } from '../switches.ts'

export type SwitchAction = SwitchVerb | 'inspect'

/** What a click on a power switch does. It is also the key of the switch's label. */
export function getSwitchAction(state: ComponentSwitch['state']): SwitchAction {
  if (state === 'unknown') return 'inspect'
  return state === 'off' ? 'start' : 'stop'
}
