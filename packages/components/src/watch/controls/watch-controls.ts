import type { ControlButton, ControlState, SceneControls } from '#scenes/slide'
import { isKubectlWrite } from './is-kubectl-write.ts'

const DELETE_POD = 'kubectl delete pod B'
const RE_SCALE_WEB = / scale .*\bweb\b/
const RE_REPLICAS = /--replicas[= ](\d+)/

function countReplicas(writes: ControlState): number {
  const scaling = writes.findLast(write => RE_SCALE_WEB.test(write) && RE_REPLICAS.test(write))
  return scaling ? Number(RE_REPLICAS.exec(scaling)![1]) : 1
}

/** At first, each reaches other kubelets: B is on node-2, a new pod goes to node-1, and a replica to neither. */
function listActions(writes: ControlState): ControlButton[] {
  const hasPod = !writes.includes(DELETE_POD)
  const getNextNumber = (prefix: string) => writes.filter(write => write.startsWith(prefix)).length + 1
  const label = 'kubectl label pod B --overwrite version='
  const run = 'kubectl run test-'

  return [
    { label: 'label', change: hasPod ? label + getNextNumber(label) : undefined },
    { label: 'create', change: `${run}${getNextNumber(run)} --image=nginx` },
    { label: 'add-replica', change: `kubectl scale deployment web --replicas=${countReplicas(writes) + 1}` },
    { label: 'delete', change: hasPod ? DELETE_POD : undefined },
  ]
}

/** Sends further writes to the cluster of the talk's watch. Each change is a kubectl command. */
export const WATCH_CONTROLS: SceneControls = {
  options: { scene: 'etcd-watch' },
  listGroups: () => [],
  listActions,
  getInput: writes => ({ continues: true, writes }),
  acceptsCommand: isKubectlWrite,
  continuesScene: true,
}
