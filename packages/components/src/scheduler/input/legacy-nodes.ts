/** Up to 8beba6ae, snippets/nodes.yaml held Node manifests. Slides could show it, but the scheduler didn't read it. */
const NODES = [
  { name: 'node-1', cpu: 4, memory: '8Gi' },
  { name: 'node-2', cpu: 8, memory: '16Gi' },
  { name: 'node-3', cpu: 2, memory: '4Gi' },
  { name: 'node-4', cpu: 4, memory: '16Gi' },
]

const SCHEDULER_NODES = [
  ...NODES.map(node => ({ ...node, used: { cpu: 2, memory: '1Gi' } })),
  { name: 'gpu-1', cpu: 4, memory: '16Gi', taints: ['gpu:NoSchedule'] },
]

const MANIFESTS = NODES.map(
  ({ name, cpu, memory }) => `apiVersion: v1
kind: Node
metadata: { name: ${name}, labels: { kubernetes.io/hostname: ${name} } }
status:
  allocatable: { cpu: "${cpu}", memory: ${memory}, pods: "110" }
`,
).join('---\n')

/** A manifest in block style or JSON. */
const RE_MANIFEST = /^\uFEFF?(?:kind:|\{)/m

const NOTICE =
  "snippets/nodes.yaml:1: Node manifests don't set the scheduler's nodes. " +
  'To set them, write a list such as "- { name: node-1, cpu: 4, memory: 8Gi }"'

/** Returns a notice if the text of nodes.yaml has manifests. */
export function listNodeNotices(text: string): string[] {
  return RE_MANIFEST.test(text) ? [NOTICE] : []
}

/** Returns the scheduler's nodes if the documents of nodes.yaml are manifests. */
export function getLegacyNodes(documents: readonly { kind?: unknown }[]): object[] | undefined {
  return documents.length > 0 && documents.every(({ kind }) => kind) ? SCHEDULER_NODES : undefined
}

/** Returns the former text of nodes.yaml if a slide's marks were written for it. */
export function selectMarkedText(name: string, text: string, hasMarkedLine: (text: string) => boolean): string {
  const isNodeList = name === 'nodes.yaml' && !RE_MANIFEST.test(text)
  if (!isNodeList) return text

  // Up to 0.8.0, `requested` was called `used`.
  return [text, text.replaceAll('requested', 'used'), MANIFESTS].find(version => hasMarkedLine(version)) ?? text
}
