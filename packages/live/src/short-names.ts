/** Lets users type the labels shown in the view for pods and ReplicaSets: `kubectl delete pod fvqk5`, or `A`. */

/** Full names by label: `fvqk5` and `A` both map to `web-5cc9cc9585-fvqk5`. */
export type ShortNames = ReadonlyMap<string, string>

/** Replaces short names with full ones in kubectl's arguments. Those after `--` belong to a container. */
export function expandShortNames(args: readonly string[], names: ShortNames): string[] {
  const end = args.includes('--') ? args.indexOf('--') : args.length
  return args.map((arg, index) => {
    const [, kind = '', name = ''] = /^((?:pods?|po|replicasets?|rs)\/)?([a-z0-9]+|[A-Z]{1,2})$/.exec(arg) ?? []
    return index < end && names.has(name) ? kind + names.get(name) : arg
  })
}

/** Returns completions for the last word if it is the start of a pod's name suffix. */
export function completeShortName(line: string, names: ShortNames): string[] {
  const prefix = /\s(?:pods?|po|logs)\s(?:.*\s)?([a-z0-9]+)$/.exec(line)?.[1]
  return prefix ? [...names.keys()].filter(name => name.startsWith(prefix) && name !== prefix) : []
}
