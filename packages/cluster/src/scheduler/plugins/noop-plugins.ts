// Models
// pkg/scheduler/framework/plugins/{volumerestrictions,nodevolumelimits,volumezone,dynamicresources,queuesort,schedulinggates,defaultbinder}
import type { SchedulerPlugin } from '../plugin-interface.ts'

/**
 * Default plugins that are no-ops here, because volumes have only a node affinity and there are no resource claims.
 * They are still listed, skipped and scored as upstream.
 */
export const noopPlugins: Record<string, () => SchedulerPlugin> = {
  VolumeRestrictions: () => ({ name: 'VolumeRestrictions', preFilter: () => 'Skip', filter: () => undefined }),
  NodeVolumeLimits: () => ({ name: 'NodeVolumeLimits', preFilter: () => 'Skip', filter: () => undefined }),
  VolumeZone: () => ({ name: 'VolumeZone', preFilter: () => 'Skip', filter: () => undefined }),
  DynamicResources: () => ({
    name: 'DynamicResources',
    preEnqueue: true,
    preFilter({ filterState }) {
      filterState.set('DynamicResources', true)
      return 'Skip'
    },
    filter: () => undefined,
    // The state is missing if an earlier PreFilter rejected the pod. Upstream then reports this error.
    postFilter: ({ filterState }) =>
      filterState.has('DynamicResources')
        ? { code: 'Unschedulable', reason: 'no new claims to deallocate' }
        : { code: 'Error', reason: 'not found' },
    score: () => 0,
    reserve: true,
    preBind: true,
  }),
  SchedulingGates: () => ({ name: 'SchedulingGates', preEnqueue: true }),
  PrioritySort: () => ({ name: 'PrioritySort', queueSort: true }),
  DefaultBinder: () => ({ name: 'DefaultBinder', bind: true }),
}
