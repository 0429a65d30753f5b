/** Models pkg/registry/apps/{daemonset,statefulset,controllerrevision}/strategy.go and pkg/apis/apps/v1/defaults.go */
import type { Unstructured } from '../status-errors.ts'
import type { ResourceType } from './resource-type.ts'
import { isDeepEqual } from '../../json.ts'
import { createForbiddenFieldError, createUnsupportedError } from '../field-error.ts'
import { setDefaults, setPodSpecDefaults } from './defaults.ts'
import {
  apps,
  getTemplateWarnings,
  validateNonNegative,
  validatePodTemplate,
  validateWorkloadSelector,
} from './deployments-and-replica-sets.ts'
import { statusStrategy } from './status-strategy.ts'

/** Annotation that counts template changes. */
const templateGeneration = 'deprecated.daemonset.template.generation'

const updateTypes = ['OnDelete', 'RollingUpdate']
function validateUpdateStrategy({ updateStrategy: { type } }: Unstructured) {
  return updateTypes.includes(type) ? [] : [createUnsupportedError('spec.updateStrategy', type, updateTypes)]
}

export const daemonsets: ResourceType = {
  ...apps,
  ...statusStrategy,
  resource: 'daemonsets',
  kind: 'DaemonSet',
  shortNames: ['ds'],
  prefix: '/registry/daemonsets/',
  defaults({ spec }) {
    setPodSpecDefaults(spec.template.spec)
    setDefaults(spec, { revisionHistoryLimit: 10 })
    setDefaults(spec.updateStrategy, { type: 'RollingUpdate' })
    if (spec.updateStrategy.type === 'RollingUpdate') {
      setDefaults(spec.updateStrategy, { rollingUpdate: {} })
      setDefaults(spec.updateStrategy.rollingUpdate, { maxUnavailable: 1, maxSurge: 0 })
    }
  },
  getGenerationFields: ({ spec }) => spec,
  prepareForCreate(set) {
    set.status = {}
    set.metadata.annotations = { ...set.metadata.annotations, [templateGeneration]: '1' }
  },
  prepareForUpdate(set, old) {
    set.status = old.status
    const before = Number(old.metadata.annotations?.[templateGeneration] ?? 1)
    const changed = !isDeepEqual(set.spec.template, old.spec.template)
    set.metadata.annotations = { ...set.metadata.annotations, [templateGeneration]: String(before + Number(changed)) }
  },
  warnings: getTemplateWarnings,
  validate: ({ spec }) => [
    ...validateWorkloadSelector(spec.selector, 'daemonset'),
    ...validatePodTemplate(spec),
    ...validateUpdateStrategy(spec),
  ],
}

/** Adds a volume for each claim template, replacing any of the same name, as the controller will. */
function addClaimVolumes({ selector, template, volumeClaimTemplates: claims = [] }: Unstructured): Unstructured {
  const names = claims.map(({ metadata }: Unstructured) => metadata.name)
  const otherVolumes = (template.spec.volumes ?? []).filter(({ name }: Unstructured) => !names.includes(name))
  const volumes = [
    ...names.map((name: string) => ({ name, persistentVolumeClaim: { claimName: name } })),
    ...otherVolumes,
  ]
  return { selector, template: { ...template, spec: { ...template.spec, ...(volumes.length && { volumes }) } } }
}

/** What may change in a StatefulSet, in upstream's order. */
const mutableFields = [
  'replicas',
  'ordinals',
  'template',
  'updateStrategy',
  'revisionHistoryLimit',
  'persistentVolumeClaimRetentionPolicy',
  'minReadySeconds',
]
const getImmutableFields = (spec: Unstructured) =>
  Object.fromEntries(Object.entries(spec).filter(([field]) => !mutableFields.includes(field)))

export const statefulsets: ResourceType = {
  ...apps,
  ...statusStrategy,
  subresources: ['status', 'scale'],
  resource: 'statefulsets',
  kind: 'StatefulSet',
  shortNames: ['sts'],
  prefix: '/registry/statefulsets/',
  defaults({ spec }) {
    setPodSpecDefaults(spec.template.spec)
    setDefaults(spec, {
      replicas: 1,
      podManagementPolicy: 'OrderedReady',
      revisionHistoryLimit: 10,
      persistentVolumeClaimRetentionPolicy: {},
    })
    setDefaults(spec.persistentVolumeClaimRetentionPolicy, { whenDeleted: 'Retain', whenScaled: 'Retain' })
    if (!spec.updateStrategy.type) {
      Object.assign(spec.updateStrategy, {
        type: 'RollingUpdate',
        rollingUpdate: spec.updateStrategy.rollingUpdate ?? {},
      })
    }
    if (spec.updateStrategy.rollingUpdate) setDefaults(spec.updateStrategy.rollingUpdate, { partition: 0 })
  },
  getGenerationFields: ({ spec }) => spec,
  prepareForCreate(set) {
    set.status = { replicas: 0, availableReplicas: 0 }
  },
  validate: ({ spec }) => [
    ...validateNonNegative(spec, 'spec', ['replicas']),
    ...validateWorkloadSelector(spec.selector, 'statefulset'),
    ...validatePodTemplate(addClaimVolumes(spec)),
    ...validateUpdateStrategy(spec),
  ],
  validateUpdate: ({ spec }, old) =>
    isDeepEqual(getImmutableFields(spec), getImmutableFields(old.spec))
      ? []
      : [
          createForbiddenFieldError(
            'spec',
            'updates to statefulset spec for fields other than ' +
              `${mutableFields
                .slice(0, -1)
                .map(field => `'${field}'`)
                .join(', ')} and '${mutableFields.at(-1)}' are forbidden`,
          ),
        ],
}

export const controllerrevisions: ResourceType = {
  ...apps,
  categories: [],
  subresources: [],
  resource: 'controllerrevisions',
  kind: 'ControllerRevision',
  prefix: '/registry/controllerrevisions/',
  validate: object => validateNonNegative(object, 'revision', ['revision']),
}
