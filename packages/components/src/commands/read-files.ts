import type { InputValue } from '#scenes/input'
import { createInputError, isObject, readString, removeIndent } from '#scenes/input'

/** Reads the `files` of a watch or a lab. @throws SceneInputError */
export function readFiles(input: InputValue): Record<string, string> {
  const { value: files = {}, path } = input
  if (!isObject(files)) throw createInputError(input, `expected YAML by file name, as in { 'web.yaml': '…' }`)

  const readFile = (name: string) => removeIndent(readString({ value: files[name], path: `${path}.${name}` }))
  return Object.fromEntries(Object.keys(files).map(name => [name, readFile(name)]))
}
