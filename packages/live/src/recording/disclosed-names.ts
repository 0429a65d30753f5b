/** Lists the names that a recording reveals, so that its author can review them before saving or sharing it. */
import type { Unstructured } from '#cluster/apiserver'

function toSortedSet(values: Iterable<string | undefined>) {
  return [...new Set(values)].filter((value): value is string => Boolean(value)).sort()
}

export interface DisclosedNames {
  namespaces: string[]
  nodes: string[]
  images: string[]
  objects: string[]
  messages: string[]
}

export function collectDisclosedNames(all: readonly Unstructured[]): DisclosedNames {
  return {
    namespaces: toSortedSet(all.map(({ metadata }) => metadata.namespace)),
    nodes: toSortedSet(all.flatMap(({ kind, metadata, spec }) => [kind === 'Node' ? metadata.name : spec?.nodeName])),
    images: toSortedSet(
      all.flatMap(({ spec }) =>
        (spec?.containers ?? spec?.template?.spec?.containers ?? []).map(({ image }: { image: string }) => image),
      ),
    ),
    objects: toSortedSet(
      all.flatMap(({ kind, metadata }) =>
        ['Deployment', 'Service'].includes(kind) ? [`${kind}/${metadata.name}`] : [],
      ),
    ),
    messages: toSortedSet(
      all.flatMap(({ kind, type, message }) => (kind === 'Event' && type === 'Warning' ? [message] : [])),
    ),
  }
}

/** Formats the names as a one-line summary. */
export function formatDisclosedNames({ namespaces, nodes, images, objects }: DisclosedNames): string {
  return [
    ['namespaces', namespaces],
    ['nodes', nodes],
    ['images', images],
    ['and', objects],
  ]
    .flatMap(([label, names]) => (names!.length ? `${label} ${(names as string[]).join(', ')}` : []))
    .join(' · ')
}
