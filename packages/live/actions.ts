/** A running cluster's switches, and the short names of its pods. */
export type { ClusterAction } from './src/action-history.ts'
export type { ShortNames } from './src/short-names.ts'
export { expandShortNames } from './src/short-names.ts'
export { getSwitches, getSwitchOperations, resolveSwitchId } from './src/switches.ts'
