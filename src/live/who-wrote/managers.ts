/**
 * Which client wrote, by the names that clients give themselves in managedFields. It says nothing of bindings,
 * deletions and fields taken away, and times are whole seconds: a second write in the same second may leave no mark.
 */
import type { Doc } from '../../../cluster/apiserver/status.ts'

/** A person's or a program's request whose author doesn't say its name. */
export const aClient = 'client'

const clients: readonly [manager: RegExp, name: string | undefined][] = [
  [/^kubectl(?:-|$)/, 'kubectl'],
  [/^helm$/i, 'Helm'],
  [/^argocd-/, 'Argo CD'],
  [/^(?:kustomize|helm)-controller$/, 'Flux'],
  // Many loops or components in one program: the name tells nothing.
  [/^(?:kube-controller-manager|k3s|kubelite|rke2)$/, undefined],
]

const keyOf = ({ manager, operation, subresource = '' }: Doc) => `${manager} ${operation} ${subresource}`

/** Paths of the fields that an entry names. */
function pathsOf(fields: Doc = {}, at = ''): string[] {
  return Object.entries(fields).flatMap(([name, within]) => [
    `${at}/${name}`,
    ...pathsOf(within as Doc, `${at}/${name}`),
  ])
}

/**
 * The entries that are new, have another time or have more fields: whoever only lost some to another isn't the writer.
 */
function newEntries(before: Doc | undefined, object: Doc): Doc[] {
  const old = new Map((before?.metadata.managedFields ?? []).map((entry: Doc) => [keyOf(entry), entry]))
  return (object.metadata.managedFields ?? []).filter((entry: Doc) => {
    const was = old.get(keyOf(entry)) as Doc | undefined
    const own = new Set(pathsOf(was?.fieldsV1))
    return !was || was.time !== entry.time || pathsOf(entry.fieldsV1).some(path => !own.has(path))
  })
}

function nameOf({ manager, subresource }: Doc): string | undefined {
  if (manager === 'kube-controller-manager' && subresource === 'scale')
    return 'horizontal-pod-autoscaler-controller'
  const client = clients.find(([pattern]) => pattern.test(manager))
  return client ? client[1] : manager
}

/** @returns `otherwise` where no entry tells, or several do; undefined where the name says nothing */
export function managerOf(before: Doc | undefined, object: Doc, otherwise?: string): string | undefined {
  const entries = newEntries(before, object)
  return entries.length === 1 ? nameOf(entries[0]!) : otherwise
}
