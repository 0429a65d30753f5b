import type { SharedState } from '@slidev/client'
import { sharedState } from '@slidev/client'

/**
 * Updates only the given fields of Slidev's shared state, so that other fields aren't overwritten with stale values.
 */
export function patchSharedState(patch: Partial<SharedState>): void {
  if (sharedState.$patch) void sharedState.$patch(patch)
  else Object.assign(sharedState, patch)
}
