/** Reads pod priorities, from a number or from a PriorityClass among the manifests. */
import type { Pod } from '#cluster/objects'
import type { InputValue } from '#scenes/input'
import type { InputWarn } from './input-warn.ts'
import { createInputError, readBoolean, readChoice, readString } from '#scenes/input'
import { getField, readOptional } from './field-input.ts'

export interface PriorityClass {
  name: string
  value: number
  globalDefault?: boolean
  preemptionPolicy?: Pod['spec']['preemptionPolicy']
}

/** Every cluster has these, and no other class may be as high. */
export const SYSTEM_PRIORITY_CLASSES: readonly PriorityClass[] = [
  { name: 'system-cluster-critical', value: 2_000_000_000 },
  { name: 'system-node-critical', value: 2_000_001_000 },
]

const MAX_PRIORITY = 1_000_000_000
const EXPECTED_PRIORITY = `expected a whole number from -${MAX_PRIORITY} to ${MAX_PRIORITY}`

function isPriority(value: unknown): value is number {
  const isSystemPriority = SYSTEM_PRIORITY_CLASSES.some(priorityClass => priorityClass.value === value)
  return isSystemPriority || (Number.isInteger(value) && Math.abs(value as number) <= MAX_PRIORITY)
}

export function readPriority(input: InputValue): number {
  if (!isPriority(input.value)) throw createInputError(input, EXPECTED_PRIORITY)
  return input.value
}

function readPreemptionPolicy(input: InputValue): PriorityClass['preemptionPolicy'] {
  return readOptional(getField(input, 'preemptionPolicy'), policy =>
    readChoice(policy, ['PreemptLowerPriority', 'Never']),
  )
}

export function readPriorityClass(input: InputValue): PriorityClass {
  return {
    name: readString(getField(input, 'metadata', 'name')),
    value: readPriority(getField(input, 'value')),
    globalDefault: readBoolean(getField(input, 'globalDefault'), false),
    preemptionPolicy: readPreemptionPolicy(input),
  }
}

/** A pod from a cluster has its `priority`. One from a file has only the name of its class. */
export function readPodPriority(
  spec: InputValue,
  classes: readonly PriorityClass[],
  warn: InputWarn,
): Pick<Pod['spec'], 'priority' | 'preemptionPolicy'> {
  const nameField = getField(spec, 'priorityClassName')
  const className = nameField.value === '' ? undefined : readOptional(nameField, readString)
  const found = [...SYSTEM_PRIORITY_CLASSES, ...classes].find(({ name, globalDefault }) =>
    className ? name === className : globalDefault,
  )
  const priority = readOptional(getField(spec, 'priority'), readPriority) ?? found?.value

  if (className && priority === undefined)
    warn(
      nameField.path,
      `the value of ${className} is unknown, so the priority is 0. Add the PriorityClass manifest`,
      'priorityClassName',
    )
  return { priority, preemptionPolicy: readPreemptionPolicy(spec) ?? found?.preemptionPolicy }
}
