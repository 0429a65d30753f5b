/**
 * What is taken, but hardly meant: told in headers, which kubectl prints.
 *
 * Models pkg/api/pod/warnings.go
 */
import type { Doc } from '../status.ts'
import { dnsLabel } from './names.ts'

function repeatedVariables(env: Doc[] = [], path: string): string[] {
  return env.flatMap(({ name, value = '' }, index) => {
    const before = env.slice(0, index).some(each => each.name === name)
    // One that adds to the value before is meant.
    return before && !value.includes(`$(${name})`)
      ? [`${path}.env[${index}]: hides previous definition of "${name}", which may be dropped when using apply`]
      : []
  })
}

/** Bytes come whole. */
function fractions({ resources = {} }: Doc, path: string): string[] {
  return ['limits', 'requests'].flatMap(list => ['memory', 'ephemeral-storage'].flatMap((name) => {
    const amount = resources[list]?.[name]
    return /[mun]$/.test(String(amount))
      ? [`${path}.resources.${list}[${name}]: fractional byte value "${amount}" is invalid, must be an integer`]
      : []
  }))
}

/** Warnings about a pod's spec; `path` begins with `spec`, or with the template's place. */
export function podWarnings(
  { containers = [], initContainers = [], terminationGracePeriodSeconds }: Doc,
  path: string,
): string[] {
  const of = (list: Doc[], field: string) => list.flatMap((container, index) => {
    const at = `${path}.${field}[${index}]`
    return [...repeatedVariables(container.env, at), ...fractions(container, at)]
  })
  return [
    ...of(initContainers, 'initContainers'),
    ...of(containers, 'containers'),
    ...(terminationGracePeriodSeconds < 0
      ? [`${path}.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated as 1`]
      : []),
  ]
}

/** A name that hosts get too should be one label. `use` says what for. */
export function hostnameWarnings(name: string, use: string): string[] {
  const problem = name.length > 63 ? 'must be no more than 63 characters' : dnsLabel.problem(name)
  return problem
    ? [
        `metadata.name: this is used in ${use}, which can result in surprising behavior; `
        + `a DNS label is recommended: [${problem}]`,
      ]
    : []
}
