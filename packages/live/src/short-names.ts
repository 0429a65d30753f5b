/** Lets users type the labels shown in the view for pods and ReplicaSets: `kubectl delete pod fvqk5`, or `A`. */

/** Full names by label: `fvqk5` and `A` both map to `web-5cc9cc9585-fvqk5`. */
export type ShortNames = ReadonlyMap<string, string>

const RE_NAMED_RESOURCE = /^(?:(?:pods?|po|replicasets?|rs)(?:[./,]|$)|(?:exec|logs|attach|port-forward|debug)$)/
const RE_PREFIXED_NAME = /^((?:pods?|po|replicasets?|rs)\/|(?:--field-selector=)?metadata\.name=)?(.+)$/
/** Their value can look like a short name. */
const RE_VALUE_FLAG = /^(?:-[clnf]|--(?:container|selector|namespace|filename|as|as-group|field-manager))$/

/** Replaces short names with full ones in kubectl's arguments. Those after `--` belong to a container. */
export function expandShortNames(args: readonly string[], names: ShortNames): string[] {
  const end = args.includes('--') ? args.indexOf('--') : args.length
  // A node or a Deployment can be called `web-1` too.
  const namesPods = args.slice(0, end).some(arg => RE_NAMED_RESOURCE.test(arg))
  const isLogs = args.includes('logs')

  return args.map((arg, index) => {
    const [, prefix = '', name = ''] = RE_PREFIXED_NAME.exec(arg) ?? []
    const flag = args[index - 1] ?? ''
    const isValue = RE_VALUE_FLAG.test(flag) && !(isLogs && flag === '-f')
    return namesPods && index < end && !isValue && names.has(name) ? prefix + names.get(name) : arg
  })
}

/** Returns completions for the last word if it is the start of a pod's name suffix. */
export function completeShortName(line: string, names: ShortNames): string[] {
  const prefix = /\s(?:pods?|po|logs)\s(?:.*\s)?([a-z0-9]+)$/.exec(line)?.[1]
  return prefix ? [...names.keys()].filter(name => name.startsWith(prefix) && name !== prefix) : []
}
