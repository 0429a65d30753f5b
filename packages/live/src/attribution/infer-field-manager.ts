/**
 * Infers the writer from `managedFields`. They don't cover bindings, deletions or removed fields, and their times are
 * whole seconds, so a second write within a second may leave no trace.
 */
import type { Unstructured } from '#cluster/apiserver'

/** A user or program that doesn't identify itself. */
export const UNKNOWN_CLIENT = 'client'

const KNOWN_MANAGERS: readonly [manager: RegExp, name: string | undefined][] = [
  [/^kubectl(?:-|$)/, 'kubectl'],
  [/^helm$/i, 'Helm'],
  [/^argocd-/, 'Argo CD'],
  [/^(?:kustomize|helm)-controller$/, 'Flux'],
  // These binaries bundle many components, so the name doesn't identify the writer.
  [/^(?:kube-controller-manager|k3s|kubelite|rke2)$/, undefined],
]

const getEntryKey = ({ manager, operation, subresource = '' }: Unstructured) => `${manager} ${operation} ${subresource}`

function getFieldPaths(fields: Unstructured = {}, prefix = ''): string[] {
  return Object.entries(fields).flatMap(([name, children]) => [
    `${prefix}/${name}`,
    ...getFieldPaths(children as Unstructured, `${prefix}/${name}`),
  ])
}

/**
 * Returns entries that are new, have a new time or gained fields. A manager that only lost fields is not the writer.
 */
function getUpdatedEntries(before: Unstructured | undefined, object: Unstructured): Unstructured[] {
  const old = new Map((before?.metadata.managedFields ?? []).map((entry: Unstructured) => [getEntryKey(entry), entry]))
  return (object.metadata.managedFields ?? []).filter((entry: Unstructured) => {
    const previous = old.get(getEntryKey(entry)) as Unstructured | undefined
    const previousPaths = new Set(getFieldPaths(previous?.fieldsV1))
    return (
      !previous || previous.time !== entry.time || getFieldPaths(entry.fieldsV1).some(path => !previousPaths.has(path))
    )
  })
}

function getManagerName({ manager, subresource }: Unstructured): string | undefined {
  if (manager === 'kube-controller-manager' && subresource === 'scale') return 'horizontal-pod-autoscaler-controller'
  const client = KNOWN_MANAGERS.find(([pattern]) => pattern.test(manager))
  return client ? client[1] : manager
}

/** Returns `fallback` unless exactly one entry was updated, and undefined if that manager's name is ambiguous. */
export function inferFieldManager(
  before: Unstructured | undefined,
  object: Unstructured,
  fallback?: string,
): string | undefined {
  const entries = getUpdatedEntries(before, object)
  return entries.length === 1 ? getManagerName(entries[0]!) : fallback
}
