/** The commonly changed fields that can be edited on a card: replicas, image and resource requests. */
import type { ApiRequest } from '#cluster/apiserver'
import type { Deployment, KubernetesObject, Pod } from '#cluster/objects'
import type { Simulation } from '#cluster/simulation'
import type { Id } from '#scenes/frames'
import { parseQuantity, QuantityError } from '#cluster/quantity'
import { getObjectPaths } from '#cluster/simulation'
import { findCardObjects, getCardId } from '#scenes/script'

export const EDITABLE_FIELDS = ['replicas', 'image', 'cpu', 'memory'] as const
export type EditableField = (typeof EDITABLE_FIELDS)[number]

type Template = Pick<Pod, 'spec'>

const findObject = (cluster: Simulation, card: Id) =>
  findCardObjects(cluster, [card]).find(object => getCardId(object) === card)

function getPodTemplate(object: KubernetesObject): Template | undefined {
  return object.kind === 'Pod' ? (object as Pod) : ((object as Deployment).spec?.template as Template | undefined)
}

/** Returns the current values of a card's editable fields. Most kinds have none. */
export function getEditableFields(cluster: Simulation, card: Id): Partial<Record<EditableField, string>> {
  const object = findObject(cluster, card)
  const container = object && getPodTemplate(object)?.spec.containers[0]
  if (!container) return {}
  const { replicas } = (object as Deployment).spec!
  const { cpu, memory } = container.resources?.requests ?? {}
  return {
    ...(replicas !== undefined && { replicas: String(replicas) }),
    image: container.image ?? '',
    cpu: String(cpu ?? ''),
    memory: String(memory ?? ''),
  }
}

/** Validates CPU and memory quantities. The API server does too, but its error quotes the whole patch. */
export function isValidFieldValue(field: EditableField, value: string): boolean {
  if (!value || (field !== 'cpu' && field !== 'memory')) return true
  try {
    parseQuantity(value)
    return true
  } catch (error) {
    if (!(error instanceof QuantityError)) throw error
    return false
  }
}

/** Builds the PATCH request that changes a field. The API server validates the value. */
export function createEditRequest(
  cluster: Simulation,
  card: Id,
  field: EditableField,
  value: string,
): ApiRequest | undefined {
  const object = findObject(cluster, card)
  const container = object && getPodTemplate(object)?.spec.containers[0]
  if (!container) return undefined
  const change = field === 'image' ? { image: value } : { resources: { requests: { [field]: value || null } } }
  const template = { spec: { containers: [{ name: container.name, ...change }] } }
  const spec = field === 'replicas' ? { replicas: /^-?\d+$/.test(value) ? Number(value) : value } : { template }
  return {
    method: 'PATCH',
    path: getObjectPaths(object).one,
    headers: { 'content-type': 'application/strategic-merge-patch+json' },
    body: object.kind === 'Pod' ? template : { spec },
  }
}
