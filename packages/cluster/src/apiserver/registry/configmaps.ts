/** Models pkg/registry/core/{configmap,endpoint}/strategy.go */
import type { FieldError } from '../field-error.ts'
import type { Unstructured } from '../status-errors.ts'
import type { ResourceType } from './resource-type.ts'
import { isDeepEqual } from '../../json.ts'
import { createForbiddenFieldError, createInvalidValueError } from '../field-error.ts'
import { throwNotModelled } from '../status-errors.ts'
import { configMapKey, dnsSubdomain } from '../validation/names.ts'
import { setDefaults } from './defaults.ts'

const core = {
  group: '',
  version: 'v1',
  namespaced: true,
  nameRule: dnsSubdomain,
  subresources: [],
  deleteCollection: true,
} as const

/** Data keys must be valid file names. */
export function validateDataKeys({ data = {}, binaryData = {} }: Unstructured): FieldError[] {
  const validateKey = (path: string, key: string): FieldError[] => {
    const problem = configMapKey.validate(key)
    if (key.length > configMapKey.limit) throwNotModelled(`the key ${key}`)
    return problem ? [createInvalidValueError(`${path}[${key}]`, key, problem)] : []
  }
  const errors = [
    ...Object.keys(data).flatMap(key => [
      ...validateKey('data', key),
      ...(key in binaryData
        ? [createInvalidValueError(`data[${key}]`, key, 'duplicate of key present in binaryData')]
        : []),
    ]),
    ...Object.keys(binaryData).flatMap(key => validateKey('binaryData', key)),
  ]
  if (errors.length > 1) throwNotModelled('several wrong keys')
  return errors
}

/** Rejects changes to `fields` once `immutable` is set. */
export function validateImmutableData(object: Unstructured, old: Unstructured, fields: string[]): FieldError[] {
  if (!old.immutable) return []
  const createImmutableError = (field: string) =>
    createForbiddenFieldError(field, 'field is immutable when `immutable` is set')
  return [
    ...(object.immutable ? [] : [createImmutableError('immutable')]),
    ...fields.filter(field => !isDeepEqual(object[field], old[field])).map(createImmutableError),
  ]
}

export const configmaps: ResourceType = {
  ...core,
  resource: 'configmaps',
  kind: 'ConfigMap',
  prefix: '/registry/configmaps/',
  unconditionalUpdate: true,
  unknownField: 'known',
  shortNames: ['cm'],
  validate: validateDataKeys,
  validateUpdate: (object, old) => validateImmutableData(object, old, ['data', 'binaryData']),
}

export const endpoints: ResourceType = {
  ...core,
  resource: 'endpoints',
  kind: 'Endpoints',
  shortNames: ['ep'],
  unconditionalUpdate: true,
  prefix: '/registry/services/endpoints/',
  // Since 1.33.
  warning: '299 - "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice"',
  defaults({ subsets = [] }) {
    for (const { ports = [] } of subsets) ports.forEach((port: Unstructured) => setDefaults(port, { protocol: 'TCP' }))
  },
}
