/**
 * Scheduling gates: their names, and the updates that a gated pod allows.
 * Models pkg/apis/core/validation/validation.go (validateSchedulingGates and the gated part of ValidatePodUpdate)
 */
import type { FieldError } from '../field-error.ts'
import type { Unstructured } from '../status-errors.ts'
import { isDeepEqual } from '../../json.ts'
import { createDuplicateError, createForbiddenFieldError, createInvalidValueError } from '../field-error.ts'
import { toInternalForm } from '../registry/internal-form.ts'
import { throwNotModelled } from '../status-errors.ts'
import { validateName } from './metadata.ts'
import { isQualifiedName, labelKeyRule } from './names.ts'

const NODE_TERMS_PATH = 'spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms'

export function isGated(spec: Unstructured): boolean {
  return spec.schedulingGates?.length > 0
}

function listGateNames({ schedulingGates = [] }: Unstructured): string[] {
  return schedulingGates.map(({ name = '' }: Unstructured) => name)
}

function validateGateName(name: string, path: string): FieldError[] {
  if (isQualifiedName(name)) return []
  if (!name || name.includes('/')) throwNotModelled(`the ill-formed scheduling gate "${name}"`)

  return validateName(name, labelKeyRule, path)
}

/** `path` is `spec` or the path of a template's spec. */
export function validateSchedulingGates(spec: Unstructured, path: string): FieldError[] {
  return listGateNames(spec).flatMap((name, index, names) => {
    const gatePath = `${path}.schedulingGates[${index}]`
    const errors = validateGateName(name, gatePath)

    return names.indexOf(name) < index ? [...errors, createDuplicateError(gatePath, name)] : errors
  })
}

export function validateGatedNodeName(spec: Unstructured): FieldError[] {
  if (!spec.nodeName || !isGated(spec)) return []

  return [createForbiddenFieldError('spec.nodeName', 'cannot be set until all schedulingGates have been cleared')]
}

function validateOnlyDeletedGates(spec: Unstructured, old: Unstructured): FieldError[] {
  const oldNames = listGateNames(old)

  return listGateNames(spec).flatMap((name, index) => {
    const detail = `only deletion is allowed, but found new scheduling gate '${name}'`
    return oldNames.includes(name) ? [] : createForbiddenFieldError(`spec.schedulingGates[${index}].name`, detail)
  })
}

function validateNodeSelectorUpdate({ nodeSelector }: Unstructured, old: Unstructured): FieldError[] {
  if (Object.entries(old.nodeSelector ?? {}).every(([key, value]) => nodeSelector?.[key] === value)) return []

  const detail = 'only additions to spec.nodeSelector are allowed (no mutations or deletions)'
  return [createInvalidValueError('spec.nodeSelector', nodeSelector, detail)]
}

function getRequiredTerms({ affinity }: Unstructured): Unstructured[] | undefined {
  return affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms
}

function hasOnlyAdditions(term: Unstructured, old: Unstructured): boolean {
  // An empty term matches no node, so an addition would widen it.
  if (Object.keys(old).length === 0) return Object.keys(term).length === 0

  return Object.entries(old).every(([list, items]) => isDeepEqual(term[list]?.slice(0, items.length), items))
}

function validateNodeAffinityUpdate(spec: Unstructured, old: Unstructured): FieldError[] {
  const oldTerms = getRequiredTerms(old) ?? []
  if (oldTerms.length === 0) return []

  const terms = getRequiredTerms(spec)
  const printedTerms = terms?.map(term => toInternalForm(term, 'NodeSelectorTerm'))
  if (terms?.length !== oldTerms.length) {
    const detail = 'no additions/deletions to non-empty NodeSelectorTerms list are allowed'
    return [createInvalidValueError(NODE_TERMS_PATH, printedTerms, detail)]
  }

  return terms.flatMap((term, index) => {
    if (hasOnlyAdditions(term, oldTerms[index]!)) return []

    const detail = 'only additions are allowed (no mutations or deletions)'
    return createInvalidValueError(`${NODE_TERMS_PATH}[${index}]`, printedTerms?.[index], detail)
  })
}

/** Gates can only be removed. While it has one, a pod's choice of nodes can be narrowed. */
export function validateGatedUpdate(spec: Unstructured, old: Unstructured): FieldError[] {
  const errors = validateOnlyDeletedGates(spec, old)
  if (!isGated(old)) return errors

  return [...errors, ...validateNodeSelectorUpdate(spec, old), ...validateNodeAffinityUpdate(spec, old)]
}

/** Returns the new spec with the old values of the fields that `validateGatedUpdate` checks. */
export function revertGatedFields(spec: Unstructured, old: Unstructured): Unstructured {
  const reverted = { ...spec, schedulingGates: old.schedulingGates }
  if (!isGated(old)) return reverted

  const affinity = { ...spec.affinity, nodeAffinity: old.affinity?.nodeAffinity }
  const hasAffinity = old.affinity || affinity.podAffinity || affinity.podAntiAffinity
  return { ...reverted, nodeSelector: old.nodeSelector, affinity: hasAffinity ? affinity : undefined }
}
