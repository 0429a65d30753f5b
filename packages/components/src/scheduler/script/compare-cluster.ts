/** Compares the cluster that the scheduler sees with the input, and warns where the result would mislead. */
import type { LabelSelector, Node, Taint } from '#cluster/objects'
import type { Warn } from '#scenes/input'
import type { Located } from '../input/running-pods-input.ts'
import type { SchedulingInput } from '../input/scheduling-input.ts'
import type { SchedulingAttempt } from './record-scheduling.ts'
import { compileLabelSelector, matchesSelector } from '#cluster/objects'
import { listTopologyRules, MATCH_NOTHING } from '../input/topology-input.ts'

const MEBIBYTE = 2 ** 20
const STORAGE = 'ephemeral-storage'

function formatTaint({ key, effect }: Taint): string {
  return `${key}:${effect}`
}

function formatAmount(resource: string, amount: number): string {
  if (resource === 'cpu') return String(amount / 1000)
  return ['memory', STORAGE].includes(resource) ? `${Math.round(amount / MEBIBYTE)}Mi` : String(amount)
}

function compareTaints({ object: node, path }: Located<Node>, seenNode: Node, warn: Warn): void {
  const written = node.spec?.taints ?? []
  const seen = seenNode.spec?.taints ?? []
  const listMissing = (taints: Taint[], from: Taint[]) =>
    taints.filter(taint => !from.some(other => formatTaint(other) === formatTaint(taint)))

  for (const taint of listMissing(written, seen))
    warn(path, `the node controller removes the taint ${formatTaint(taint)}, which contradicts the node's other state`)

  // The taints that follow from a written condition are expected.
  for (const taint of listMissing(seen, written)) {
    if (taint.effect === 'NoSchedule' && written.some(({ key }) => key === taint.key))
      warn(path, `the node controller adds the taint ${formatTaint(taint)}, as on a real cluster. Add it to the input`)
  }
}

function compareAmounts({ object: node, path }: Located<Node>, { decision }: SchedulingAttempt, warn: Warn): void {
  const { name } = node.metadata
  const { allocatable, requested } = decision.amounts[name!]!

  for (const [resource, amount] of Object.entries(requested)) {
    const available = allocatable[resource] ?? 0
    if (amount <= available) continue

    warn(
      path,
      `the pods on ${name} request more ${resource} than it has: ${formatAmount(resource, amount)} of ` +
        `${formatAmount(resource, available)}. A kubelet would reject some of them, but here they all count`,
    )
  }
}

/** A short form's labels are often left out, so its author may expect others. */
function compareSelectors({ pod, pods, evictedPods, podPath }: SchedulingInput, warn: Warn): void {
  const listed = [...pods, ...evictedPods].map(({ object }) => object)
  const allLabels = [pod, ...listed].map(({ metadata }) => metadata.labels)
  const selectsNoPod = (selector?: LabelSelector) =>
    selector !== MATCH_NOTHING && !allLabels.some(labels => matchesSelector(compileLabelSelector(selector), labels))
  if (!listTopologyRules(pod.spec).some(rule => selectsNoPod(rule.labelSelector))) return

  const own = Object.entries(pod.metadata.labels!).map(label => label.join('='))
  warn(podPath, `a labelSelector matches no pod. This one has ${own.join(', ')}. Set its "labels", or add "pods"`)
}

/** Expects the first scheduling cycle, before any replica is bound. */
export function compareCluster(input: SchedulingInput, attempt: SchedulingAttempt, warn: Warn): void {
  for (const [index, node] of input.nodes.entries()) {
    compareTaints(node, attempt.nodes[index]!, warn)
    compareAmounts(node, attempt, warn)
  }

  if (input.kind === 'short') compareSelectors(input, warn)

  const { request, amounts } = attempt.decision
  if (request[STORAGE] && Object.values(amounts).every(({ allocatable }) => !allocatable[STORAGE]))
    warn(input.podPath, `the pod requests ${STORAGE}, which real nodes have, but these don't. Add it to "nodes"`)
}
