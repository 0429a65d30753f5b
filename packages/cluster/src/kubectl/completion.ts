/** Tab completion for commands, flags, resource types and object names. */
import type { Unstructured } from '../apiserver/status-errors.ts'
import type { KubectlApi } from './api.ts'
import type { CommandContext } from './command-context.ts'
import { callApi } from './command-context.ts'
import { getFlagNames, parseFlags } from './flags.ts'
import { buildApiPath, discoverResources, resolveResource } from './resolve-resources.ts'
import { commands } from './run-kubectl.ts'

/** Commands whose resource type is implied. */
const impliedResources: Readonly<Record<string, string>> = {
  'logs': 'pods',
  'cordon': 'nodes',
  'uncordon': 'nodes',
  'drain': 'nodes',
  'exec': 'pods',
  'port-forward': 'pods',
  'top pod': 'pods',
  'top pods': 'pods',
}
/** Commands that don't take an existing object. */
const noTargetPattern = /^(?:create|run|apply|explain|events|version|api-resources|cluster-info)/

async function listObjectNames(context: CommandContext, type: string): Promise<string[]> {
  const resource = await resolveResource(context, type)
  const { items } = await callApi(context, 'GET', buildApiPath(resource, context.namespace))
  return items.map(({ metadata }: Unstructured) => metadata.name)
}

async function listResourceTypes(context: CommandContext): Promise<string[]> {
  return (await discoverResources(context)).map(({ resource }) => resource)
}

async function getCandidates(words: readonly string[], last: string, api: KubectlApi): Promise<string[]> {
  const name = [3, 2, 1].map(length => words.slice(0, length).join(' ')).find(each => commands[each])
  if (!name || !commands[name]) {
    return Object.keys(commands)
      .filter(each => each.startsWith([...words, ''].join(' ')))
      .map(each => each.split(' ')[words.length]!)
  }
  const { flags: known } = commands[name]
  if (last.startsWith('-')) return getFlagNames(known)
  const { flags, args } = parseFlags(words.slice(name.split(' ').length), known)
  const context: CommandContext = {
    api,
    args,
    flags,
    trailingArgs: [],
    namespace: flags.getString('namespace') ?? 'default',
    print: () => {},
    write: () => {},
    warn: () => {},
    signal: new AbortController().signal,
    warned: new Set(),
    errors: [],
  }
  const [type, inName] = last.split('/')
  if (inName !== undefined) return (await listObjectNames(context, type!)).map(each => `${type}/${each}`)
  if (impliedResources[name]) return args.length ? [] : listObjectNames(context, impliedResources[name])
  if (name === 'explain' || (!args.length && !noTargetPattern.test(name))) return listResourceTypes(context)
  return noTargetPattern.test(name) || args[0]!.includes('/') ? [] : listObjectNames(context, args[0]!)
}

/**
 * Returns the sorted completions of the last word: `get po` gives poddisruptionbudgets and pods. After a space, returns
 * everything that may follow.
 */
export async function completeCommandLine(line: string, api: KubectlApi): Promise<string[]> {
  const words = line
    .trimStart()
    .replace(/^(?:kubectl|k)\s+/, '')
    .split(/\s+/)
  const last = words.pop() ?? ''
  try {
    const isNamespace = ['-n', '--namespace'].includes(words.at(-1) ?? '')
    const found = await getCandidates(isNamespace ? ['get', 'namespaces'] : words, last, api)
    return [...new Set(found)].filter(each => each.startsWith(last) && each !== last).sort()
  } catch {
    // An incomplete or invalid command has no completions.
    return []
  }
}
