import type { HostPort } from '../node-info.ts'
// Models pkg/scheduler/framework/plugins/nodeports/node_ports.go
import type { SchedulerPlugin } from '../plugin-interface.ts'
import { createUnschedulableStatus } from '../plugin-interface.ts'

export function hasPortConflict(a: HostPort, b: HostPort): boolean {
  return a.port === b.port && a.protocol === b.protocol && (a.ip === b.ip || a.ip === '0.0.0.0' || b.ip === '0.0.0.0')
}

/** Rejects nodes where one of the pod's host ports is in use. */
export function createNodePorts(): SchedulerPlugin {
  return {
    name: 'NodePorts',
    preFilter: ({ pod }) => (pod.ports.length ? undefined : 'Skip'),
    filter({ pod }, node) {
      const taken = node.ports.some(used => pod.ports.some(requested => hasPortConflict(requested, used)))
      return taken ? createUnschedulableStatus(`node(s) didn't have free ports for the requested pod ports`) : undefined
    },
  }
}
