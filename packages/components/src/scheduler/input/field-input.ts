/** Reads the values that nodes and pods have in common. Each function throws a SceneInputError with the value's path. */
import type { InputValue } from '#scenes/input'
import { isQualifiedName, isValidLabelValue } from '#cluster/apiserver'
import { parseQuantity } from '#cluster/quantity'
import { createInputError, isObject, readList, readQuantity, readString } from '#scenes/input'

/** Quantities by resource name. */
export type Resources = Record<string, string>

export const MAX_ITEMS = 20
export const TAINT_EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'] as const

const STANDARD_RESOURCES = ['cpu', 'memory', 'ephemeral-storage', 'pods']
const LABEL_SYNTAX = 'up to 63 letters, digits, "-", "_" or ".", with a letter or digit at each end'

/** Returns a nested field, whose value is undefined if any part of the path is missing. */
export function getField(input: InputValue, ...names: string[]): InputValue {
  return names.reduce((parent: InputValue, name) => {
    const { value = {}, path } = parent
    if (!isObject(value)) throw createInputError(parent, `expected an object with fields such as ${name}`)
    return { value: value[name], path: `${path}.${name}` }
  }, input)
}

export function readOptional<T>(input: InputValue, read: (input: InputValue) => T): T | undefined {
  return input.value === undefined ? undefined : read(input)
}

export function readOptionalList<T>(
  input: InputValue,
  readItem: (input: InputValue, index: number) => T,
  maxItems = MAX_ITEMS,
): T[] | undefined {
  return readOptional(input, list => readList(list, 0, maxItems).map(readItem))
}

export function readLabelKey(input: InputValue): string {
  const key = readString(input)
  if (!isQualifiedName(key))
    throw createInputError(input, `${JSON.stringify(key)} is not a label key. Use ${LABEL_SYNTAX}`)
  return key
}

export function readLabelValue(input: InputValue): string {
  const { value } = input
  if (typeof value !== 'string')
    throw createInputError(input, `expected a quoted string, but got ${JSON.stringify(value)}`)
  if (!isValidLabelValue(value))
    throw createInputError(input, `${JSON.stringify(value)} is not a label value. Use ${LABEL_SYNTAX}`)
  return value
}

export function readLabels(input: InputValue): Record<string, string> {
  const { value: labels = {}, path } = input
  if (!isObject(labels)) throw createInputError(input, 'expected labels, as in { "disk": "ssd" }')

  return Object.fromEntries(
    Object.keys(labels).map(key => [readLabelKey({ value: key, path }), readLabelValue(getField(input, key))]),
  )
}

/** Whether a resource is a device such as `nvidia.com/gpu`. */
export function isExtendedResource(name: string): boolean {
  return name.includes('/') && !name.includes('kubernetes.io/') && isQualifiedName(name)
}

/** The simulated API server refuses the others, such as huge pages. */
export function isModelledResource(name: string): boolean {
  return STANDARD_RESOURCES.includes(name) || isExtendedResource(name)
}

export function readAmount(input: InputValue): string {
  const quantity = readQuantity(input)
  if (parseQuantity(quantity).nano < 0n) throw createInputError(input, 'must be greater than or equal to 0')
  return quantity
}

/** Reads a map of quantities, without the resources that aren't modelled. */
export function readResources(input: InputValue): Resources {
  const { value = {} } = input
  if (!isObject(value)) throw createInputError(input, 'expected quantities, as in { "cpu": "500m" }')

  const names = Object.keys(value).filter(isModelledResource)
  return Object.fromEntries(names.map(name => [name, readAmount(getField(input, name))]))
}
