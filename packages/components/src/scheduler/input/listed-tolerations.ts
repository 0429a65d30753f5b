/** Compares a listed pod's tolerations with its node's NoExecute taints. Their keys and values are hashes. */
import type { Node, Taint, Toleration } from '#cluster/objects'
import type { StrippedDocument } from './find-binding.ts'
import { toleratesTaint } from '#cluster/scheduler'
import { findValue } from './find-binding.ts'
import { keepDigestUnlessEmpty, MIRROR_ANNOTATION } from './scheduling-fields.ts'

/** The API server adds these to every pod, for five minutes. A DaemonSet's pods have them without a limit. */
const DEFAULT_TOLERATIONS = ['not-ready', 'unreachable'].map((name): Toleration => ({
  key: hashText(`node.kubernetes.io/${name}`),
  operator: 'Exists',
  effect: 'NoExecute',
}))

/** No taint evicts a static pod, because its kubelet runs it without the API server. */
const MIRROR_TOLERATION: Toleration = { operator: 'Exists', effect: 'NoExecute' }

function hashText(text = ''): string {
  return keepDigestUnlessEmpty(text) as string
}

function listTolerations(pod: StrippedDocument): Toleration[] {
  if (findValue(pod, 'metadata', 'annotations', MIRROR_ANNOTATION)) return [MIRROR_TOLERATION]

  const written = findValue(pod, 'spec', 'tolerations') as Toleration[] | undefined
  return [...(written ?? []), ...DEFAULT_TOLERATIONS]
}

/** Only the first match counts. The scene plays before its `tolerationSeconds` run out, unless they are 0 or less. */
function findToleration(pod: StrippedDocument, taint: Taint): Toleration | undefined {
  const hashed = { ...taint, key: hashText(taint.key), value: hashText(taint.value) }
  const match = listTolerations(pod).find(toleration => toleratesTaint(toleration, hashed))
  if (!match || (match.tolerationSeconds ?? Infinity) <= 0) return undefined

  const { key, effect } = taint
  return match.operator === 'Exists' ? { key, effect, operator: 'Exists' } : taint
}

/** Returns the tolerations that keep a Pod manifest on its node, in the taints' plain text, and whether one is missing. */
export function matchTolerations(pod: StrippedDocument, node: Node): { tolerations: Toleration[]; isEvicted: boolean } {
  const taints = (node.spec?.taints ?? []).filter(({ effect }) => effect === 'NoExecute')
  const tolerations = taints.flatMap(taint => findToleration(pod, taint) ?? [])

  return { tolerations, isEvicted: tolerations.length < taints.length }
}
