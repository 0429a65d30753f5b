import { closestMatch } from 'leven'
import { parseQuantity, QuantityError } from '#cluster/quantity'
import { SceneInputError } from './scene.ts'

/** A value in a scene's input, with its path for error messages. */
export interface InputValue {
  value: unknown
  /** As in `nodes[2].cpu`; empty for the whole input. */
  path: string
}

/** Creates an error that starts with the value's path. */
export function createInputError({ path }: InputValue, problem: string): SceneInputError {
  return new SceneInputError(path ? `${path}: ${problem}` : problem)
}

/** Reads an object that may only have the given fields. @throws SceneInputError */
export function readFields<Name extends string>(input: InputValue, names: readonly Name[]): Record<Name, InputValue> {
  const { value, path } = input
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw createInputError(input, `expected ${names.join(', ')}, but got ${formatValue(value)}`)
  const unknown = Object.keys(value).find(name => !(names as readonly string[]).includes(name))
  if (unknown !== undefined)
    throw createInputError(
      { value, path: path ? `${path}.${unknown}` : unknown },
      `unknown field. ${suggestName(unknown, names)}Valid fields: ${names.join(', ')}`,
    )
  return Object.fromEntries(
    names.map(name => [
      name,
      { value: (value as Record<string, unknown>)[name], path: path ? `${path}.${name}` : name },
    ]),
  ) as Record<Name, InputValue>
}

/** The `read` function of a scene that takes no input. @throws SceneInputError */
export function noInput(input: unknown): null {
  if (input !== undefined && input !== null && JSON.stringify(input) !== '{}')
    throw new SceneInputError('this scene takes no input')
  return null
}

/** Reads a list of `min` to `max` items. @throws SceneInputError */
export function readList(input: InputValue, min: number, max: number): InputValue[] {
  if (!Array.isArray(input.value)) throw createInputError(input, `expected a list, but got ${formatValue(input.value)}`)
  if (input.value.length < min || input.value.length > max)
    throw createInputError(input, `expected ${min} to ${max} items, but got ${input.value.length}`)
  return input.value.map((value: unknown, index) => ({ value, path: `${input.path}[${index}]` }))
}

/** Reads a non-empty string. @throws SceneInputError */
export function readString(input: InputValue): string {
  if (typeof input.value !== 'string' || input.value === '')
    throw createInputError(input, `expected a string, but got ${formatValue(input.value)}`)
  return input.value
}

/** Reads one of the given strings. @throws SceneInputError */
export function readChoice<Choice extends string>(input: InputValue, choices: readonly Choice[]): Choice {
  const text = readString(input)
  const choice = choices.find(candidate => candidate === text)
  if (choice !== undefined) return choice
  throw createInputError(
    input,
    `unknown value ${formatValue(text)}. ${suggestName(text, choices)}Valid values: ${choices.join(', ')}`,
  )
}

/** Reads an optional boolean. @throws SceneInputError */
export function readBoolean(input: InputValue, defaultValue: boolean): boolean {
  const { value = defaultValue } = input
  if (typeof value !== 'boolean') throw createInputError(input, `expected true or false, but got ${formatValue(value)}`)
  return value
}

/** Reads an integer from `min` to `max`. @throws SceneInputError */
export function readInteger(input: InputValue, min: number, max: number): number {
  if (typeof input.value !== 'number' || !Number.isInteger(input.value) || input.value < min || input.value > max)
    throw createInputError(input, `expected a whole number from ${min} to ${max}, but got ${formatValue(input.value)}`)
  return input.value
}

/** Reads a Kubernetes quantity and returns it as written: `2`, `500m`, `1Gi`. @throws SceneInputError */
export function readQuantity(input: InputValue): string {
  if (typeof input.value !== 'string' && typeof input.value !== 'number')
    throw createInputError(input, `expected a quantity such as 2, 500m or 1Gi, but got ${formatValue(input.value)}`)
  try {
    parseQuantity(input.value)
  } catch (error) {
    if (error instanceof QuantityError)
      throw createInputError(input, `${formatValue(input.value)} is not a quantity such as 2, 500m or 1Gi`)
    throw error
  }
  return String(input.value)
}

function suggestName(typed: string, names: readonly string[]): string {
  const closest =
    names.find(name => name.toLowerCase().startsWith(typed.toLowerCase())) ??
    closestMatch(typed, names, { maxDistance: Math.min(2, typed.length - 1) })
  return closest ? `Did you mean "${closest}"? ` : ''
}

function formatValue(value: unknown): string {
  return value === undefined ? 'nothing' : JSON.stringify(value)
}
