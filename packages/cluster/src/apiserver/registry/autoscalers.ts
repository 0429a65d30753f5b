/** Models pkg/apis/autoscaling/v2/defaults.go, and the checks of numbers in pkg/apis/autoscaling/validation */
import type { HorizontalPodAutoscaler, ScalingBehavior, ScalingRules } from '../../objects.ts'
import type { FieldError } from '../field-error.ts'
import type { Unstructured } from '../status-errors.ts'
import { createInvalidValueError, createUnsupportedError } from '../field-error.ts'
import { setDefaults } from './defaults.ts'

type FullScalingRules = ScalingRules & Required<Pick<ScalingRules, 'selectPolicy' | 'policies'>>

/** The window for scaling down has no default here, because it is a flag of the controller. */
export function completeBehavior(behavior: ScalingBehavior): Record<keyof ScalingBehavior, FullScalingRules> {
  const fourPods = { type: 'Pods', value: 4, periodSeconds: 15 }
  const allPods = { type: 'Percent', value: 100, periodSeconds: 15 }
  return {
    scaleUp: { stabilizationWindowSeconds: 0, selectPolicy: 'Max', policies: [fourPods, allPods], ...behavior.scaleUp },
    scaleDown: { selectPolicy: 'Max', policies: [{ ...allPods }], ...behavior.scaleDown },
  }
}

export function setAutoscalerDefaults({ spec }: Unstructured): void {
  const cpu = { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 80 } } }
  setDefaults(spec, { minReplicas: 1, metrics: [cpu] })
  if (spec.behavior) spec.behavior = completeBehavior(spec.behavior)
}

function checkMinimum(field: string, value: number | undefined, minimum: number, detail: string): FieldError[] {
  return value !== undefined && value < minimum ? [createInvalidValueError(field, value, detail)] : []
}

function checkMaximum(field: string, value: number | undefined, maximum: number): FieldError[] {
  const detail = `must be less than or equal to ${maximum}`
  return value !== undefined && value > maximum ? [createInvalidValueError(field, value, detail)] : []
}

function checkChoice(field: string, value: string | undefined, choices: readonly string[]): FieldError[] {
  return value === undefined || choices.includes(value) ? [] : [createUnsupportedError(field, value, choices)]
}

function validateRules(path: string, rules: ScalingRules = {}): FieldError[] {
  const { stabilizationWindowSeconds: seconds, selectPolicy, policies = [] } = rules
  return [
    ...checkMinimum(`${path}.stabilizationWindowSeconds`, seconds, 0, 'must be greater than or equal to zero'),
    ...checkMaximum(`${path}.stabilizationWindowSeconds`, seconds, 3600),
    ...checkChoice(`${path}.selectPolicy`, selectPolicy, ['Disabled', 'Max', 'Min']),
    ...policies.flatMap(({ type, value, periodSeconds }, index) => [
      ...checkChoice(`${path}.policies[${index}].type`, type, ['Percent', 'Pods']),
      ...checkMinimum(`${path}.policies[${index}].value`, value, 1, 'must be greater than zero'),
      ...checkMinimum(`${path}.policies[${index}].periodSeconds`, periodSeconds, 1, 'must be greater than zero'),
      ...checkMaximum(`${path}.policies[${index}].periodSeconds`, periodSeconds, 1800),
    ]),
  ]
}

export function validateAutoscaler(object: Unstructured): FieldError[] {
  const { minReplicas = 1, maxReplicas, metrics = [], behavior } = (object as HorizontalPodAutoscaler).spec
  return [
    ...checkMinimum('spec.minReplicas', minReplicas, 1, 'must be greater than or equal to 1'),
    ...checkMinimum('spec.maxReplicas', maxReplicas, minReplicas, 'must be greater than or equal to `minReplicas`'),
    ...metrics.flatMap(({ resource }, index) => {
      const field = `spec.metrics[${index}].resource.target.averageUtilization`
      return checkMinimum(field, resource?.target.averageUtilization, 1, 'must be greater than 0')
    }),
    ...validateRules('spec.behavior.scaleUp', behavior?.scaleUp),
    ...validateRules('spec.behavior.scaleDown', behavior?.scaleDown),
  ]
}
