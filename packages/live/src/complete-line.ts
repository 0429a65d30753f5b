/** Commands that the terminal accepts in addition to kubectl's: power switches, curl and so on. */
import type { KubectlApi } from '#cluster/kubectl'
import type { ComponentSwitch } from './switches.ts'
import { completeCommandLine } from '#cluster/kubectl'
import { SWITCH_VERBS } from './switches.ts'

const BUILTIN_COMMANDS = [...SWITCH_VERBS, 'clear', 'curl', 'help', 'kubectl', 'load']

/**
 * Returns sorted completions for the last word: `sto` → stop, `stop n` → node-1, node-2, plus kubectl's completions.
 */
export async function completeLine(
  input: string,
  switches: readonly ComponentSwitch[],
  api: KubectlApi,
  files: readonly string[] = [],
): Promise<string[]> {
  // Only the last command of a pipeline or list matters.
  const line = input.split(/[|;&(]/).at(-1)!
  const [, fileName] =
    /(?:^\s*(?:cat|cp|less|mv|nano|rm|sh|source|vim?)\s(?:.*\s)?|\s-f\s+|[<>]\s+)(\S*)$/.exec(line) ?? []
  if (fileName !== undefined && !/\blogs\s/.test(line)) return files.filter(file => file.startsWith(fileName)).sort()
  const [command = '', last, ...rest] = line.trimStart().split(/\s+/)
  const filterByPrefix = (words: readonly string[], prefix: string) =>
    words.filter(word => word.startsWith(prefix) && word !== prefix)
  if (last === undefined)
    return [
      ...filterByPrefix(BUILTIN_COMMANDS, command),
      ...(command ? await completeCommandLine(line, api) : []),
    ].sort()
  if (command === 'load') return rest.length ? [] : completeCommandLine(`get deployments ${last}`, api)
  if (!(SWITCH_VERBS as readonly string[]).includes(command))
    return command === 'curl'
      ? filterByPrefix(await completeCommandLine('get services ', api), last)
      : completeCommandLine(line, api)
  return rest.length
    ? []
    : filterByPrefix(
        switches.map(({ id }) => id),
        last,
      )
}
