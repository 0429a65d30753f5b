/** Writes to gated pods, for the simulator and for a real API server. */
import type { Cluster } from '../../src/public.d.ts'

export interface GateCase {
  name: string
  /** Added to the spec of a pod with two gates. */
  spec?: object
  /** A merge patch for that spec. Without one, the case is about the creation. */
  patch?: object
  /** A part of kubectl's error, if the write is refused. */
  error?: string
}

const QUOTA = { name: 'example.org/quota' }
const REVIEW = { name: 'review' }
const ZONE = { key: 'zone', operator: 'In', values: ['a'] }
const DISK = { key: 'disk', operator: 'Exists' }
const SAME_ZONE = { topologyKey: 'zone', labelSelector: { matchLabels: { app: 'db' } } }
const IMMUTABLE = 'pod updates may not change fields other than'

function requireTerms(...terms: object[][]) {
  const nodeSelectorTerms = terms.map(matchExpressions => ({ matchExpressions }))
  return { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } } }
}

function preferTerm(weight: number) {
  const terms = [{ weight, preference: { matchExpressions: [ZONE] } }]
  return { affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: terms } } }
}

export function createGatedPod(name: string, spec: object = {}) {
  const containers = [{ name: 'app', image: 'nginx:1.29' }]
  const metadata = { name, labels: { app: name } }
  return { apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers, schedulingGates: [QUOTA, REVIEW], ...spec } }
}

export const GATE_CASES: GateCase[] = [
  { name: 'node-name', spec: { nodeName: 'node-1' }, error: 'cannot be set until all schedulingGates' },
  { name: 'duplicate', spec: { schedulingGates: [QUOTA, QUOTA] }, error: 'schedulingGates[1]: Duplicate value' },
  { name: 'bad-name', spec: { schedulingGates: [{ name: 'a b' }] }, error: 'schedulingGates[0]: Invalid value' },
  { name: 'remove-one', patch: { schedulingGates: [REVIEW] } },
  { name: 'remove-all', patch: { schedulingGates: null } },
  { name: 'empty-list', patch: { schedulingGates: [] } },
  { name: 'reorder', patch: { schedulingGates: [REVIEW, QUOTA] } },
  { name: 'replace', patch: { schedulingGates: [QUOTA, { name: 'new' }] }, error: "new scheduling gate 'new'" },
  { name: 'add-first', spec: { schedulingGates: [] }, patch: { schedulingGates: [QUOTA] }, error: 'only deletion' },
  { name: 'set-node-name', patch: { nodeName: 'node-1' }, error: IMMUTABLE },
  { name: 'add-selector', spec: { nodeSelector: { zone: 'a' } }, patch: { nodeSelector: { disk: 'ssd' } } },
  { name: 'select-and-remove', patch: { nodeSelector: { disk: 'ssd' }, schedulingGates: null } },
  {
    name: 'change-selector',
    spec: { nodeSelector: { zone: 'a' } },
    patch: { nodeSelector: { zone: 'b', disk: 'ssd' } },
    error: 'only additions to spec.nodeSelector',
  },
  {
    name: 'drop-selector',
    spec: { nodeSelector: { zone: 'a' } },
    patch: { nodeSelector: null },
    error: 'only additions to spec.nodeSelector',
  },
  { name: 'not-gated', spec: { schedulingGates: [] }, patch: { nodeSelector: { zone: 'a' } }, error: IMMUTABLE },
  { name: 'add-affinity', patch: requireTerms([ZONE], [DISK]) },
  { name: 'narrow-term', spec: requireTerms([ZONE]), patch: requireTerms([ZONE, DISK]) },
  { name: 'change-term', spec: requireTerms([ZONE]), patch: requireTerms([DISK, ZONE]), error: 'only additions are' },
  { name: 'fill-term', spec: requireTerms([]), patch: requireTerms([ZONE]), error: 'only additions are' },
  { name: 'add-term', spec: requireTerms([ZONE]), patch: requireTerms([ZONE], [DISK]), error: 'no additions/del' },
  { name: 'drop-affinity', spec: requireTerms([ZONE]), patch: { affinity: null }, error: 'no additions/deletions' },
  { name: 'change-preference', spec: preferTerm(1), patch: preferTerm(50) },
  { name: 'drop-preference', spec: preferTerm(1), patch: { affinity: null } },
  {
    name: 'add-pod-affinity',
    patch: { affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [SAME_ZONE] } } },
    error: IMMUTABLE,
  },
]

/** Returns kubectl's errors. */
export async function runSimulatedGateCase({ name, spec, patch }: GateCase, cluster: Cluster): Promise<string> {
  const { errors } = await cluster.kubectl('create -f -', JSON.stringify(createGatedPod(name, spec)))
  if (errors || !patch) return errors

  return (await cluster.kubectl(`patch pod ${name} --type=merge -p '${JSON.stringify({ spec: patch })}'`)).errors
}
