/** Finds the file paths in a scene's input. It imports nothing, because browsers and the editor use it too. */

export interface InputPath {
  /** As in `pod` or `files[1]`. */
  field: string
  /** As it is written. */
  path: string
}

const PATH_FIELDS = ['nodes', 'pod', 'pods', 'files']
const RE_PATH = /^\.{1,2}[/\\]|\.[a-z]+$/i
const RE_YAML_SYNTAX = /^\s*[{[]|:\s|\n/

/** These fields also take YAML text, which has at least one `key: value` or a bracket. */
export function isInputPath(value: unknown): value is string {
  return typeof value === 'string' && !RE_YAML_SYNTAX.test(value) && RE_PATH.test(value)
}

export function listInputPaths(input: unknown): InputPath[] {
  return PATH_FIELDS.flatMap(name => {
    const value: unknown = new Object(input)[name as never]
    if (!Array.isArray(value)) return isInputPath(value) ? { field: name, path: value } : []

    return value.flatMap((item, index) => (isInputPath(item) ? { field: `${name}[${index}]`, path: item } : []))
  })
}
