/** Models validatePodTemplateUpdate in pkg/apis/batch/validation/validation.go */
import type { FieldError } from '../field-error.ts'
import type { Unstructured } from '../status-errors.ts'
import { isDeepEqual } from '../../json.ts'
import { createInvalidValueError } from '../field-error.ts'
import { toInternalForm } from '../registry/internal-form.ts'

function isSuspendedWithoutPods({ spec, status }: Unstructured): boolean {
  const hasStopped = status.conditions?.some(
    (condition: Unstructured) => condition.type === 'Suspended' && condition.status === 'True',
  )
  return spec.suspend && (!status.startTime || hasStopped) && !status.active
}

/** Leaves out what a suspended Job may change: where its pods run, and their resources. */
function omitSchedulingFields(spec: Unstructured): Unstructured {
  const omitResources = (container: Unstructured) => ({ ...container, resources: undefined })
  return {
    ...spec,
    affinity: { ...spec.affinity, nodeAffinity: undefined },
    nodeSelector: undefined,
    tolerations: undefined,
    schedulingGates: undefined,
    containers: spec.containers?.map(omitResources),
    initContainers: spec.initContainers?.map(omitResources),
  }
}

export function validateJobTemplateUpdate({ spec: { template } }: Unstructured, old: Unstructured): FieldError[] {
  const oldTemplate = old.spec.template
  if (isDeepEqual(template, oldTemplate)) return []

  const printedSpec = toInternalForm(template.spec, 'PodSpec')
  if (!isSuspendedWithoutPods(old))
    return [createInvalidValueError('spec.template', { ...template.metadata, Spec: printedSpec }, 'field is immutable')]

  if (isDeepEqual(omitSchedulingFields(template.spec), omitSchedulingFields(oldTemplate.spec))) return []
  return [createInvalidValueError('spec.template.spec', printedSpec, 'field is immutable')]
}
