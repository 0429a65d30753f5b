/** What keeps a namespace from going. Models pkg/controller/namespace/deletion/status_condition_utils.go */
import type { Condition } from '../../objects.ts'
import { conditionOf } from '../conditions.ts'

/**
 * What is left in a namespace:
 * objects by resource, as upstream writes it (`pods.`, `deployments.apps`), and by finalizer.
 */
export interface Remains { resources: Record<string, number>, finalizers: Record<string, number>, errors: string[] }

type Words = readonly [reason: string, message: string]

const well: readonly (readonly [type: string, ...Words])[] = [
  ['NamespaceDeletionDiscoveryFailure', 'ResourcesDiscovered', 'All resources successfully discovered'],
  ['NamespaceDeletionGroupVersionParsingFailure', 'ParsedGroupVersions', 'All legacy kube types successfully parsed'],
  [
    'NamespaceDeletionContentFailure',
    'ContentDeleted',
    'All content successfully deleted, may be waiting on finalization',
  ],
  ['NamespaceContentRemaining', 'ContentRemoved', 'All content successfully removed'],
  ['NamespaceFinalizersRemaining', 'ContentHasNoFinalizers', 'All content-preserving finalizers finished'],
]

function counted(counts: Record<string, number>, verb: string): string {
  return Object.entries(counts).map(([name, count]) => `${name} ${verb} ${count} resource instances`).sort().join(', ')
}

function trouble({ resources, finalizers, errors }: Remains): Record<string, Words> {
  return {
    ...(errors.length && {
      NamespaceDeletionContentFailure: [
        'ContentDeletionFailed',
        `Failed to delete all resource types, ${errors.length} remaining: ${[...errors].sort().join(', ')}`,
      ] as const,
    }),
    ...(Object.keys(resources).length && {
      NamespaceContentRemaining: [
        'SomeResourcesRemain',
        `Some resources are remaining: ${counted(resources, 'has')}`,
      ] as const,
    }),
    ...(Object.keys(finalizers).length && {
      NamespaceFinalizersRemaining: [
        'SomeFinalizersRemain',
        `Some content in the namespace has finalizers remaining: ${counted(finalizers, 'in')}`,
      ] as const,
    }),
  }
}

/** The five conditions; `time` is when those that turn do so. */
export function deletionConditions(
  before: readonly Condition[] | undefined,
  remains: Remains,
  time: string,
): Condition[] {
  const troubles = trouble(remains)
  return well.map(([type, ...words]) => {
    const [reason, message] = troubles[type] ?? words
    const status = troubles[type] ? 'True' : 'False'
    const known = conditionOf(before, type)
    return {
      type,
      status,
      lastTransitionTime: known?.status === status ? known.lastTransitionTime : time,
      reason,
      message,
    }
  })
}
