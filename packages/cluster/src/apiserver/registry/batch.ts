/**
 * Models pkg/registry/batch/{job,cronjob}/strategy.go, pkg/apis/batch/v1/defaults.go and
 * pkg/apis/batch/validation/validation.go
 */
import type { FieldError } from '../field-error.ts'
import type { Unstructured } from '../status-errors.ts'
import type { ResourceType } from './resource-type.ts'
import { parseCronSchedule, validateCronSchedule } from '../../cron-schedule.ts'
import { createInvalidValueError, createRequiredError, createUnsupportedError } from '../field-error.ts'
import { throwNotModelled } from '../status-errors.ts'
import { validateJobTemplateUpdate } from '../validation/job-template.ts'
import { dnsSubdomain } from '../validation/names.ts'
import { validatePodSpec } from '../validation/pod-spec.ts'
import { setDefaults, setPodSpecDefaults } from './defaults.ts'
import { validateNonNegative } from './deployments-and-replica-sets.ts'
import { statusStrategy } from './status-strategy.ts'

const batch = {
  ...statusStrategy,
  group: 'batch',
  version: 'v1',
  namespaced: true,
  nameRule: dnsSubdomain,
  unconditionalUpdate: true,
  deleteCollection: true,
  categories: ['all'],
} as const

function setJobSpecDefaults(spec: Unstructured): void {
  if (spec.completions === undefined && spec.parallelism === undefined) spec.completions = 1
  setDefaults(spec, {
    parallelism: 1,
    completionMode: 'NonIndexed',
    suspend: false,
    podReplacementPolicy: spec.podFailurePolicy ? 'Failed' : 'TerminatingOrFailed',
    backoffLimit: spec.backoffLimitPerIndex === undefined ? 6 : 0x7fffffff,
    manualSelector: false,
  })
  setPodSpecDefaults(spec.template.spec)
}

function validateJobSpec(spec: Unstructured, path: string): FieldError[] {
  const { restartPolicy } = spec.template.spec
  return [
    ...validateNonNegative(spec, path, [
      'parallelism',
      'completions',
      'activeDeadlineSeconds',
      'backoffLimit',
      'ttlSecondsAfterFinished',
    ]),
    ...validatePodSpec(spec.template.spec, `${path}.template.spec`),
    ...(['OnFailure', 'Never'].includes(restartPolicy)
      ? []
      : [createRequiredError(`${path}.template.spec.restartPolicy`, 'valid values: "OnFailure", "Never"')]),
  ]
}

/** A Job selects its pods by its UID, which is added to the template's labels. */
function generateSelector({ metadata, spec }: Unstructured): void {
  if (spec.manualSelector) return
  if (spec.selector) throwNotModelled("a selector of one's own for a Job")
  const uidLabels = { 'batch.kubernetes.io/controller-uid': metadata.uid, 'controller-uid': metadata.uid }
  const nameLabels = { 'batch.kubernetes.io/job-name': metadata.name, 'job-name': metadata.name }
  spec.template.metadata.labels = { ...spec.template.metadata.labels, ...uidLabels, ...nameLabels }
  spec.selector = { matchLabels: { 'batch.kubernetes.io/controller-uid': metadata.uid } }
}

export const jobs: ResourceType = {
  ...batch,
  resource: 'jobs',
  kind: 'Job',
  prefix: '/registry/jobs/',
  fields: { 'status.successful': ({ status }) => String(status.succeeded ?? 0) },
  defaults({ metadata, spec }) {
    const { labels } = spec.template.metadata
    if (labels && !metadata.labels) metadata.labels = { ...labels }
    setJobSpecDefaults(spec)
  },
  getGenerationFields: ({ spec }) => spec,
  prepareForCreate(job) {
    job.status = {}
    generateSelector(job)
  },
  validate: ({ spec }) => validateJobSpec(spec, 'spec'),
  validateUpdate: validateJobTemplateUpdate,
}

const concurrencyPolicies = ['Allow', 'Forbid', 'Replace']

export const cronjobs: ResourceType = {
  ...batch,
  resource: 'cronjobs',
  kind: 'CronJob',
  shortNames: ['cj'],
  prefix: '/registry/cronjobs/',
  defaults({ spec }) {
    setDefaults(spec, {
      concurrencyPolicy: 'Allow',
      suspend: false,
      successfulJobsHistoryLimit: 3,
      failedJobsHistoryLimit: 1,
    })
    setPodSpecDefaults(spec.jobTemplate.spec.template.spec)
  },
  getGenerationFields: ({ spec }) => spec,
  validate({ spec }) {
    const problem = spec.schedule && validateCronSchedule(spec.schedule)
    if (spec.schedule && !problem && !parseCronSchedule(spec.schedule))
      throwNotModelled(`the schedule ${spec.schedule}`)
    if (spec.timeZone && !['UTC', 'Etc/UTC'].includes(spec.timeZone))
      throwNotModelled('a CronJob in another time zone than UTC')
    return [
      ...(spec.schedule ? [] : [createRequiredError('spec.schedule')]),
      ...(problem ? [createInvalidValueError('spec.schedule', spec.schedule, problem)] : []),
      ...(concurrencyPolicies.includes(spec.concurrencyPolicy)
        ? []
        : [createUnsupportedError('spec.concurrencyPolicy', spec.concurrencyPolicy, concurrencyPolicies)]),
      ...validateJobSpec(spec.jobTemplate.spec, 'spec.jobTemplate.spec'),
    ]
  },
}
