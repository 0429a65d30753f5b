/** Models pkg/registry/apps/{deployment,replicaset}/strategy.go and pkg/apis/apps/validation/validation.go */
import type { FieldError } from '../field-error.ts'
import type { Unstructured } from '../status-errors.ts'
import type { ResourceType } from './resource-type.ts'
import { compileLabelSelector, matchesSelector } from '../../selectors.ts'
import {
  createForbiddenFieldError,
  createInvalidValueError,
  createRequiredError,
  createUnsupportedError,
} from '../field-error.ts'
import { throwNotModelled } from '../status-errors.ts'
import { validateLabels } from '../validation/metadata.ts'
import { dnsSubdomain } from '../validation/names.ts'
import { validatePodSpec } from '../validation/pod-spec.ts'
import { isValidSelector } from '../validation/selectors-and-tolerations.ts'
import { getHostnameWarnings, getPodSpecWarnings } from '../validation/warnings.ts'
import { setDefaults, setPodSpecDefaults } from './defaults.ts'

export function validateNonNegative(object: Unstructured, path: string, names: readonly string[]): FieldError[] {
  return names
    .filter(name => object[name] < 0)
    .map(name => createInvalidValueError(`${path}.${name}`, object[name], 'must be greater than or equal to 0'))
}

/** Validates a template for long-running pods. */
export function validatePodTemplate({ selector, template }: Unstructured): FieldError[] {
  const path = 'spec.template'
  if (!isValidSelector(selector) || validateLabels(template.metadata.labels, 'labels').length)
    throwNotModelled('an ill-formed selector or label')
  const { labels, annotations, ...rest } = template.metadata
  if (
    Object.keys(rest).some(key => !['creationTimestamp', 'name'].includes(key)) ||
    (annotations && Object.keys(annotations).some(key => key.length > 253))
  ) {
    throwNotModelled('this metadata of a template')
  }
  const matcher = compileLabelSelector(selector)
  const matches = matcher?.length === 0 || matchesSelector(matcher, labels)
  const { restartPolicy } = template.spec
  return [
    ...(matches
      ? []
      : [createInvalidValueError(`${path}.metadata.labels`, labels, '`selector` does not match template `labels`')]),
    ...validatePodSpec(template.spec, `${path}.spec`),
    ...(restartPolicy === 'Always'
      ? []
      : [createUnsupportedError(`${path}.spec.restartPolicy`, restartPolicy, ['Always'])]),
  ]
}

export function validateWorkloadSelector(selector: Unstructured | null, kind: string): FieldError[] {
  if (selector && !Object.keys(selector).length) {
    return kind === 'deployment'
      ? [createInvalidValueError('spec.selector', selector, 'empty selector is invalid for deployment')]
      : throwNotModelled('the empty selector of a ReplicaSet')
  }
  return selector ? [] : [createRequiredError('spec.selector')]
}

const percent = /^\d{1,2}%$|^100%$/

function validateDeploymentStrategy({ strategy: { type, rollingUpdate } }: Unstructured): FieldError[] {
  if (type === 'Recreate') {
    return rollingUpdate
      ? [
          createForbiddenFieldError(
            'spec.strategy.rollingUpdate',
            `may not be specified when strategy \`type\` is 'Recreate'`,
          ),
        ]
      : []
  }
  const { maxUnavailable, maxSurge } = rollingUpdate ?? {}
  const isWellFormed = (value: unknown) =>
    typeof value === 'number' ? value >= 0 : typeof value === 'string' && percent.test(value)
  if (type !== 'RollingUpdate' || !isWellFormed(maxUnavailable) || !(isWellFormed(maxSurge) || /^\d+%$/.test(maxSurge)))
    throwNotModelled('this strategy')
  return Number.parseInt(maxUnavailable) === 0 && Number.parseInt(maxSurge) === 0
    ? [
        createInvalidValueError(
          'spec.strategy.rollingUpdate.maxUnavailable',
          maxUnavailable,
          'may not be 0 when `maxSurge` is 0',
        ),
      ]
    : []
}

function validateDeployment({ spec }: Unstructured): FieldError[] {
  return [
    ...validateNonNegative(spec, 'spec', ['replicas']),
    ...validateWorkloadSelector(spec.selector, 'deployment'),
    ...validatePodTemplate(spec),
    ...validateDeploymentStrategy(spec),
    ...validateNonNegative(spec, 'spec', ['minReadySeconds', 'revisionHistoryLimit', 'progressDeadlineSeconds']),
    ...(spec.progressDeadlineSeconds <= (spec.minReadySeconds ?? 0)
      ? [
          createInvalidValueError(
            'spec.progressDeadlineSeconds',
            spec.progressDeadlineSeconds,
            'must be greater than minReadySeconds',
          ),
        ]
      : []),
  ]
}

function validateReplicaSet({ spec }: Unstructured): FieldError[] {
  return [
    ...validateNonNegative(spec, 'spec', ['replicas', 'minReadySeconds']),
    ...validateWorkloadSelector(spec.selector, 'replicaset'),
    ...validatePodTemplate(spec),
  ]
}

function validateReplicaStatus(
  { status }: Unstructured,
  counts: readonly string[],
  parts: readonly string[],
): FieldError[] {
  if (
    validateNonNegative(status, 'status', ['observedGeneration', ...counts, 'terminatingReplicas', 'collisionCount'])
      .length
  )
    return validateNonNegative(status, 'status', [
      'observedGeneration',
      ...counts,
      'terminatingReplicas',
      'collisionCount',
    ])
  const { replicas = 0, readyReplicas = 0, availableReplicas = 0 } = status
  return [
    ...parts
      .filter(part => status[part] > replicas)
      .map(part => createInvalidValueError(`status.${part}`, status[part], 'cannot be greater than status.replicas')),
    ...(availableReplicas > readyReplicas
      ? [createInvalidValueError('status.availableReplicas', availableReplicas, 'cannot be greater than readyReplicas')]
      : []),
  ]
}

/** The pod template's own copy of metadata is printed even when empty. */
function setWorkloadDefaults(spec: Unstructured): void {
  setDefaults(spec, { replicas: 1 })
  setPodSpecDefaults(spec.template.spec)
}

export function getTemplateWarnings({ metadata, spec }: Unstructured) {
  return [
    ...getHostnameWarnings(metadata.name, 'Pod names and hostnames'),
    ...getPodSpecWarnings(spec.template.spec, 'spec.template.spec'),
  ]
}

/** Settings shared by all kinds in the apps group. */
export const apps = {
  group: 'apps',
  version: 'v1',
  namespaced: true,
  nameRule: dnsSubdomain,
  subresources: ['status', 'scale'],
  unconditionalUpdate: true,
  deleteCollection: true,
  categories: ['all'],
} as const

export const deployments: ResourceType = {
  ...apps,
  resource: 'deployments',
  kind: 'Deployment',
  shortNames: ['deploy'],
  prefix: '/registry/deployments/',
  defaults({ spec }) {
    setWorkloadDefaults(spec)
    setDefaults(spec, { revisionHistoryLimit: 10, progressDeadlineSeconds: 600 })
    setDefaults(spec.strategy, { type: 'RollingUpdate' })
    if (spec.strategy.type === 'RollingUpdate') {
      setDefaults(spec.strategy, { rollingUpdate: {} })
      setDefaults(spec.strategy.rollingUpdate, { maxUnavailable: '25%', maxSurge: '25%' })
    }
  },
  // Annotations are copied to the ReplicaSets, so they count here.
  getGenerationFields: ({ spec, metadata }) => [spec, metadata.annotations],
  prepareForCreate(object) {
    object.status = {}
  },
  prepareForUpdate(object, old) {
    object.status = old.status
  },
  prepareForStatus(object, old) {
    object.spec = old.spec
    object.metadata.labels = old.metadata.labels
  },
  warnings: getTemplateWarnings,
  validate: validateDeployment,
  validateStatus: object =>
    validateReplicaStatus(
      object,
      ['replicas', 'updatedReplicas', 'readyReplicas', 'availableReplicas', 'unavailableReplicas'],
      ['updatedReplicas', 'readyReplicas', 'availableReplicas'],
    ),
}

export const replicasets: ResourceType = {
  ...apps,
  resource: 'replicasets',
  kind: 'ReplicaSet',
  shortNames: ['rs'],
  prefix: '/registry/replicasets/',
  defaults: ({ spec }) => setWorkloadDefaults(spec),
  getGenerationFields: ({ spec }) => spec,
  prepareForCreate(object) {
    object.status = { replicas: 0 }
  },
  prepareForUpdate(object, old) {
    object.status = old.status
  },
  prepareForStatus(object, old) {
    object.spec = old.spec
  },
  fields: { 'status.replicas': ({ status }) => String(status.replicas) },
  warnings: getTemplateWarnings,
  validate: validateReplicaSet,
  validateStatus: object =>
    validateReplicaStatus(
      object,
      ['replicas', 'fullyLabeledReplicas', 'readyReplicas', 'availableReplicas'],
      ['fullyLabeledReplicas', 'readyReplicas', 'availableReplicas'],
    ),
}
