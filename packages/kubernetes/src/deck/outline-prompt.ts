import type { CitedArticle } from '#compiler/outline'

const KUBERNETES_PROMPT = `# Kubernetes animations

Podium can run an example on a simulated Kubernetes cluster, and animate what really happens, with captions. Use one
where the article explains that mechanism in general. It must not pass for the article's own demo, so draw the article's
experiments instead. Such a slide has a title, its citation, \`<!-- slide: minutes 1.4, credit Simulated example -->\` and the
animation, and nothing else. It counts as two slides. Use at most three.

How the scheduler chooses a node, with 2 to 5 nodes. A node can also have \`labels\` and \`taints: ["key=value:NoSchedule"]\`,
and the pod \`nodeSelector\`, \`tolerations\`, \`affinity\` and \`topologySpreadConstraints\` as in its spec:

\`\`\`markdown
<!-- slide: scene scheduler-decision, input {"points": false, "pod": {"name": "api", "cpu": 1, "memory": "2Gi"}, "nodes": [{"name": "a", "cpu": 4, "memory": "8Gi", "requested": {"cpu": 4}}, {"name": "b", "cpu": 4, "memory": "8Gi"}]} -->
\`\`\`

How a write reaches etcd, and then those who watch. Use 1 to 3 watchers, each with an optional \`resource\`, \`labelSelector\`
or \`fieldSelector\`, and 1 to 3 writes. \`setup\` runs first, unseen:

\`\`\`markdown
<!-- slide: scene etcd-watch, input {"watchers": [{"name": "audit"}], "setup": ["kubectl run a --image=nginx"], "writes": ["kubectl label pod a tier=web"]} -->
\`\`\`

What controllers do with Deployments, pods, Services and nodes. Pods are named A, B, C. \`stop node-2\` switches a node off:

\`\`\`scene
begin:
- kubectl create deployment web --image=nginx:1.27 --replicas=3
---
kubectl delete pod B
\`\`\`

Draw an architecture as a Mermaid flowchart. A component gets its usual icon and colour from its class, as in
\`api[kube-apiserver]:::kube-apiserver\`: \`etcd\`, \`kube-scheduler\`, \`kube-controller-manager\`, \`cloud-controller-manager\`,
\`kubelet\`, \`kube-proxy\`, \`container-runtime\`, \`kubectl\` and \`pod\`.`

const RE_TERM = /\b(?:kubernetes|k[38]s|etcd(?:ctl)?|kube(?:ctl|let|adm|-[a-z]+)|(?:replica|stateful|daemon)sets?)\b/gi
const RE_POD = /\bpods?\b/gi
const MIN_MENTIONS = 3
/** An article about something else may mention Kubernetes too, but less often. */
const MAX_CHARACTERS_PER_MENTION = 2_000

/** Offers the animations for an article about Kubernetes or etcd. */
export function getPromptSection({ title, blocks }: CitedArticle): string | undefined {
  const text = blocks.map(block => block.text).join('\n')
  const terms = text.match(RE_TERM)?.length ?? 0
  // Peas and whales have pods too.
  const mentions = terms && terms + (text.match(RE_POD)?.length ?? 0)

  const isFrequent = mentions >= Math.max(MIN_MENTIONS, text.length / MAX_CHARACTERS_PER_MENTION)
  return isFrequent || title.search(RE_TERM) >= 0 ? KUBERNETES_PROMPT : undefined
}
