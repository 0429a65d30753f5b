/**
 * The fields that an update may not change. Rules about a whole spec stay with their kind, in `validateUpdate`.
 * Models the Validate…Update functions in pkg/apis/…/validation/validation.go
 */
import type { FieldError } from '../field-error.ts'
import type { ResourceType } from '../registry/resource-type.ts'
import type { Unstructured } from '../status-errors.ts'
import { isDeepEqual } from '../../json.ts'
import { createForbiddenFieldError, createInvalidValueError } from '../field-error.ts'
import { toInternalForm } from '../registry/internal-form.ts'
import { getStoreName } from '../registry/resource-type.ts'

interface ImmutableField {
  path: string
  /** The path in the error, where upstream reports another. */
  reportedAs?: string
  /** Default: "field is immutable". */
  detail?: string
  /** The error is Forbidden, which doesn't quote the value. */
  isForbidden?: true
  /** The value's struct, which the error quotes in its internal form. */
  struct?: string
  /** Returns the form in which a value is compared and quoted. */
  convert?: (value: any) => unknown
  /** Whether the rule applies to this update. By default, it always does. */
  applies?: (object: Unstructured, old: Unstructured) => boolean
}

const ONCE_SET = 'may not change once set'
const VOLUME_MODE = { path: 'spec.volumeMode', reportedAs: 'volumeMode' }
const ROLE_REF = { path: 'roleRef', struct: 'RoleRef', detail: 'cannot change roleRef' }

const isIndexed = ({ spec }: Unstructured) => spec.completionMode === 'Indexed'
const defineNodeField = (field: string, label: string): ImmutableField => ({
  path: `spec.${field}`,
  isForbidden: true,
  detail: `node updates may not change ${label} except from "" to valid`,
  applies: (_, old) => Boolean(old.spec[field]),
})

/** By resource, in upstream's order. A string is a path with the default error. */
const IMMUTABLE_FIELDS: Readonly<Record<string, readonly (string | ImmutableField)[]>> = {
  clusterrolebindings: [ROLE_REF],
  controllerrevisions: ['data'],
  csidrivers: [
    { path: 'spec.attachRequired', reportedAs: 'spec.attachedRequired', convert: (isRequired = true) => isRequired },
    { path: 'spec.volumeLifecycleModes', convert: (modes = ['Persistent']) => modes },
  ],
  csistoragecapacities: ['nodeTopology', 'storageClassName'],
  customresourcedefinitions: ['spec.scope', 'spec.names.kind', 'spec.group', 'spec.names.plural'],
  daemonsets: ['spec.selector'],
  deployments: ['spec.selector'],
  endpointslices: ['addressType'],
  ingressclasses: ['spec.controller'],
  jobs: [
    { path: 'spec.completions', applies: job => !isIndexed(job) },
    {
      path: 'spec.completions',
      detail: 'can only be modified in tandem with spec.parallelism',
      applies: job => isIndexed(job) && job.spec.completions !== job.spec.parallelism,
    },
    'spec.selector',
    'spec.completionMode',
    { path: 'spec.podFailurePolicy', struct: 'PodFailurePolicy' },
    'spec.backoffLimitPerIndex',
    'spec.managedBy',
    { path: 'spec.successPolicy', struct: 'SuccessPolicy' },
  ],
  nodes: [
    defineNodeField('podCIDRs', 'podCIDR'),
    defineNodeField('providerID', 'providerID'),
    { path: 'spec.externalID', isForbidden: true, detail: 'may not be updated' },
  ],
  persistentvolumeclaims: [VOLUME_MODE],
  persistentvolumes: [
    VOLUME_MODE,
    {
      path: 'spec.nodeAffinity',
      reportedAs: 'nodeAffinity',
      struct: 'VolumeNodeAffinity',
      detail: 'field is immutable, except for updating from beta label to GA',
      applies: (_, old) => Boolean(old.spec.nodeAffinity),
    },
    {
      path: 'spec.volumeAttributesClassName',
      isForbidden: true,
      detail: 'update from non-nil value to nil is forbidden',
      applies: ({ spec }) => spec.volumeAttributesClassName === undefined,
    },
  ],
  priorityclasses: [
    { path: 'value', isForbidden: true, detail: 'may not be changed in an update.' },
    'preemptionPolicy',
  ],
  replicasets: ['spec.selector'],
  resourcequotas: [{ path: 'spec.scopes', convert: scopes => scopes && [...new Set(scopes)].sort() }],
  rolebindings: [ROLE_REF],
  runtimeclasses: ['handler'],
  secrets: ['type'],
  services: [
    {
      path: 'spec.clusterIP',
      reportedAs: 'spec.clusterIPs[0]',
      detail: ONCE_SET,
      convert: address => [address],
      applies: (...versions) => versions.every(({ spec }) => spec.type !== 'ExternalName'),
    },
    {
      path: 'spec.loadBalancerClass',
      detail: ONCE_SET,
      applies: (...versions) => versions.every(({ spec }) => spec.type === 'LoadBalancer'),
    },
  ],
  storageclasses: ['parameters', 'provisioner', 'reclaimPolicy', 'volumeBindingMode'],
  volumeattachments: [{ path: 'spec', struct: 'VolumeAttachmentSpec' }],
}

function readField(object: Unstructured, { path, convert }: ImmutableField): any {
  const value = path.split('.').reduce((parent, name) => parent?.[name], object)
  return convert ? convert(value) : value
}

function validateField(field: ImmutableField, object: Unstructured, old: Unstructured): FieldError[] {
  const { path, reportedAs = path, detail = 'field is immutable', isForbidden, struct, applies } = field
  const value = readField(object, field)
  if (isDeepEqual(value, readField(old, field)) || applies?.(object, old) === false) return []
  if (isForbidden) return [createForbiddenFieldError(reportedAs, detail)]

  return [createInvalidValueError(reportedAs, value && struct ? toInternalForm(value, struct) : value, detail)]
}

export function validateImmutableFields(type: ResourceType, object: Unstructured, old: Unstructured): FieldError[] {
  // A custom resource may have the plural of a built-in one, but never its store.
  const fields = IMMUTABLE_FIELDS[getStoreName(type)] ?? []
  return fields.flatMap(field => validateField(typeof field === 'string' ? { path: field } : field, object, old))
}
