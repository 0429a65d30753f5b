/** Steps that are gone but that published URLs name, and the steps that replace them, closest first. */
const MOVED_STEPS: Readonly<Record<string, readonly string[]>> = {
  'deployment-life/6': ['deployment-life/5'],
  'deployment-life/7': ['deployment-life/5'],
  'first-visit/3': ['without-kube-proxy/1', 'first-visit/2'],
  'first-visit/4': ['without-kube-proxy/2', 'first-visit/2'],
  'first-visit/5': ['without-kube-proxy/2', 'first-visit/2'],
  'load-balancer/4': ['node-deleted/0', 'load-balancer/3'],
  'load-balancer/5': ['node-deleted/1', 'load-balancer/3'],
  'load-balancer/6': ['node-deleted/2', 'load-balancer/3'],
  'pod-starts/6': ['pod-starts/5'],
  'scheduler-decision/6': ['scheduler-decision/4'],
  'scheduler-decision/7': ['scheduler-decision/4'],
}

/** Lists the steps that a link to a step such as `node-lost/3` may open. A site has only its deck's scenes. */
export const listStepCandidates = (step: string): readonly string[] => MOVED_STEPS[step] ?? [step]
