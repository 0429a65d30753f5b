/**
 * Slides of earlier releases that are gone, by their ids, and the slide that has their content now.
 * Their old addresses lead there; the step at hand stays, unless the new address names one: `who-runs-what?clicks=4`.
 */
export const movedSlides: Record<string, string> = {
  'apiserver-role': 'api-request?clicks=0',
  'apply-session': 'lab-apply?clicks=0',
  'bare-metal-parts': 'who-runs-what?clicks=4',
  'ccm-role': 'cloud-tasks',
  'cluster-info-then-now': 'lab-cluster?clicks=0',
  'cncf': 'landscape?clicks=0',
  'conformance': 'who-runs-what?clicks=0',
  'container-runtime': 'inside-a-node?clicks=0',
  'etcd-role': 'etcd-watch?clicks=0',
  'etcd-wrong': 'watch-fanout?clicks=0',
  'five-programs': 'control-plane?clicks=0',
  'kcm-role': 'control-loop',
  'kcm-wrong': 'node-lost?clicks=0',
  'kube-proxy': 'first-visit?clicks=0',
  'kubernetes-architecture': 'four-words?clicks=0',
  'kubernetes-solutions': 'who-runs-what?clicks=0',
  'landscape-2017': 'landscape',
  'landscape-2026': 'landscape?clicks=6',
  'scheduler-role': 'scheduler-decision?clicks=0',
  'sunrise': 'end?clicks=0',
  'take-home': 'five-sentences?clicks=0',
  'watch-pod': 'lab-apply?clicks=0',
}
