/** Models pkg/registry/core/pod/strategy.go */
import type { FieldError } from '../field-error.ts'
import type { Unstructured } from '../status-errors.ts'
import type { ResourceType } from './resource-type.ts'
import { isDeepEqual } from '../../json.ts'
import { createForbiddenFieldError, createInvalidValueError } from '../field-error.ts'
import { setCondition } from '../pod-conditions.ts'
import { throwNotModelled } from '../status-errors.ts'
import { dnsSubdomain, isIPv4, isQualifiedName } from '../validation/names.ts'
import { validatePodSpec } from '../validation/pod-spec.ts'
import {
  isGated,
  revertGatedFields,
  validateGatedNodeName,
  validateGatedUpdate,
} from '../validation/scheduling-gates.ts'
import { getHostnameWarnings, getPodSpecWarnings } from '../validation/warnings.ts'
import { setPodDefaults } from './defaults.ts'
import { diffInternalForms } from './internal-form.ts'
import { getQosClass } from './qos.ts'

const mutableFields =
  '`spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` ' +
  '(only additions to existing tolerations),`spec.terminationGracePeriodSeconds` ' +
  '(allow it to be set to 1 if it was previously negative)'

const GATED_CONDITION = {
  type: 'PodScheduled',
  status: 'False',
  reason: 'SchedulingGated',
  message: 'Scheduling is blocked due to non-empty scheduling gates',
}

/** Returns the new spec with its mutable fields reset to their old values. */
function revertMutableFields(spec: Unstructured, old: Unstructured): Unstructured {
  const { activeDeadlineSeconds: _deadline, ...rest } = spec
  const revertImages = (list: Unstructured[] | undefined, before: Unstructured[] = []) =>
    list?.map((container, index) => ({ ...container, image: before[index]?.image }))
  const initContainers = revertImages(spec.initContainers, old.initContainers)
  return {
    ...rest,
    containers: revertImages(spec.containers, old.containers),
    ...(initContainers && { initContainers }),
    ...(old.activeDeadlineSeconds !== undefined && { activeDeadlineSeconds: old.activeDeadlineSeconds }),
    tolerations: old.tolerations,
  }
}

function validateOnlyAddedTolerations({ tolerations = [] }: Unstructured, old: Unstructured): FieldError[] {
  const isKept = (before: Unstructured) =>
    tolerations.some((now: Unstructured) => isDeepEqual({ ...before, tolerationSeconds: now.tolerationSeconds }, now))
  if ((old.tolerations ?? []).every(isKept)) return []

  const detail = 'existing toleration can not be modified except its tolerationSeconds'
  return [createForbiddenFieldError('spec.tolerations', detail)]
}

function validateDeadlineUpdate({ activeDeadlineSeconds: seconds }: Unstructured, old: Unstructured): FieldError[] {
  if (old.activeDeadlineSeconds === undefined || seconds <= old.activeDeadlineSeconds) return []

  const detail =
    seconds === undefined
      ? 'must not update from a positive integer to nil value'
      : 'must be less than or equal to previous value'
  return [createInvalidValueError('spec.activeDeadlineSeconds', seconds, detail)]
}

/** Models ValidatePodUpdate in pkg/apis/core/validation/validation.go */
function validatePodSpecUpdate(spec: Unstructured, old: Unstructured): FieldError[] {
  for (const list of ['containers', 'initContainers']) {
    if ((spec[list]?.length ?? 0) !== (old[list]?.length ?? 0))
      return [createForbiddenFieldError(`spec.${list}`, 'pod updates may not add or remove containers')]
  }

  const errors = [
    ...validateDeadlineUpdate(spec, old),
    ...validateOnlyAddedTolerations(spec, old),
    ...validateGatedUpdate(spec, old),
  ]
  const next = revertGatedFields(revertMutableFields(spec, old), old)
  if (isDeepEqual(next, old)) return errors

  const detail = `pod updates may not change fields other than ${mutableFields}\n${diffInternalForms(old, next, 'PodSpec')}`
  return [...errors, createForbiddenFieldError('spec', detail)]
}

function assertSupportedStatus({ podIP, podIPs = [], hostIP, hostIPs = [], nominatedNodeName }: Unstructured): void {
  const addresses = [podIP, hostIP, ...[...podIPs, ...hostIPs].map((each: Unstructured) => each.ip)]
  if (
    addresses.some(each => each !== undefined && !isIPv4(each)) ||
    podIPs.length > 1 ||
    hostIPs.length > 1 ||
    (hostIPs.length && hostIPs[0].ip !== hostIP)
  ) {
    throwNotModelled('these addresses of a pod')
  }
  if (nominatedNodeName && dnsSubdomain.validate(nominatedNodeName)) throwNotModelled('an ill-formed node name')
}

/**
 * A terminated container that may not restart can't leave that state.
 * Models ValidateContainerStateTransition in pkg/apis/core/validation/validation.go
 */
function validateContainerStateTransition({ spec, status }: Unstructured, old: Unstructured): FieldError[] {
  if (spec.restartPolicy === 'Always') return []
  return (old.status.containerStatuses ?? []).flatMap(({ name, state }: Unstructured, index: number) => {
    const mayRestart = !state?.terminated || (spec.restartPolicy === 'OnFailure' && state.terminated.exitCode !== 0)
    const isRunning = status.containerStatuses?.some((now: Unstructured) => now.name === name && !now.state?.terminated)
    return isRunning && !mayRestart
      ? [
          createForbiddenFieldError(
            `status.containerStatuses[${index}].state`,
            'may not be transitioned to non-terminated state',
          ),
        ]
      : []
  })
}

export const pods: ResourceType = {
  resource: 'pods',
  group: '',
  version: 'v1',
  kind: 'Pod',
  shortNames: ['po'],
  categories: ['all'],
  namespaced: true,
  prefix: '/registry/pods/',
  nameRule: dnsSubdomain,
  subresources: ['status', 'binding', 'eviction', 'log', 'exec', 'portforward', 'proxy'],
  unconditionalUpdate: true,
  deleteCollection: true,
  returnsDeletedObject: true,
  unknownField: 'label',
  fields: {
    'spec.nodeName': pod => pod.spec.nodeName ?? '',
    'spec.restartPolicy': pod => pod.spec.restartPolicy,
    'spec.schedulerName': pod => pod.spec.schedulerName,
    'spec.serviceAccountName': pod => pod.spec.serviceAccountName ?? '',
    'spec.hostNetwork': pod => String(pod.spec.hostNetwork ?? false),
    'status.phase': pod => pod.status.phase ?? '',
    'status.podIP': pod => pod.status.podIP ?? '',
    'status.nominatedNodeName': pod => pod.status.nominatedNodeName ?? '',
  },
  defaults: setPodDefaults,
  getGenerationFields: pod => pod.spec,
  prepareForCreate(pod) {
    pod.status = { phase: 'Pending', qosClass: getQosClass(pod.spec) }
    if (isGated(pod.spec)) setCondition(pod, GATED_CONDITION, pod.metadata.creationTimestamp)
  },
  prepareForUpdate(pod, old) {
    pod.status = old.status
  },
  prepareForStatus(pod, old) {
    pod.spec = old.spec
    pod.metadata.ownerReferences = old.metadata.ownerReferences
    pod.metadata.deletionTimestamp = old.metadata.deletionTimestamp
    if ((pod.status.qosClass ?? old.status.qosClass) !== old.status.qosClass)
      throwNotModelled('another quality of service')
    pod.status.qosClass = old.status.qosClass
  },
  validate: pod => validatePodSpec(pod.spec, 'spec'),
  validateCreate: pod => validateGatedNodeName(pod.spec),
  warnings: ({ metadata, spec }) => [
    ...getHostnameWarnings(metadata.name, "the Pod's hostname"),
    ...getPodSpecWarnings(spec, 'spec'),
  ],
  validateUpdate: (pod, old) => validatePodSpecUpdate(pod.spec, old.spec),
  validateStatus(pod, old): FieldError[] {
    assertSupportedStatus(pod.status)
    if ((pod.status.conditions ?? []).some(({ type }: Unstructured) => !isQualifiedName(type)))
      throwNotModelled('an ill-formed condition')
    return validateContainerStateTransition(pod, old)
  },
}
