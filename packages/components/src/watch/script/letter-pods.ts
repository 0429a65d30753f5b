/** Pods with generated names are A, B and C, in the order of their creation. */
import type { Simulation } from '#cluster/simulation'
import type { ShortNames } from '#live/actions'
import { getApiServer } from '#cluster/apiserver'
import { RE_WORD } from '#cluster/privacy'
import { expandShortNames, toLetter } from '#live/actions'
import { findSuffix } from './label-objects.ts'

/** Any further lines are a manifest. */
const RE_COMMAND_LINE = /^\s*(?:\\\n|.)*/
const RE_POD_COMMAND = /(?:^|\s)(?:pods?|po|exec|logs)[\s/]/
/** Their value can be a capital letter too. */
const RE_VALUE_FLAG = /^(?:-l|--selector|--as|--as-group|--field-manager)$/

/** Adds the pods that exist, or have existed after a revision, to `names`. */
export function assignLetters(cluster: Simulation, afterRevision: number, names: Map<string, string>): void {
  const { events, objects } = getApiServer(cluster).server.caches.pods!
  const changed = events.filter(({ revision }) => revision > afterRevision).map(({ object }) => object)
  const pods = [...changed, ...objects.values()].filter(findSuffix)

  const known = new Set(names.values())
  for (const name of new Set<string>(pods.map(({ metadata }) => metadata.name)))
    if (!known.has(name)) names.set(toLetter(names.size), name)
}

/** Replaces a pod's letter with its name, as in `kubectl delete pod A`. */
export function expandLetters(command: string, names: ShortNames): string {
  return command.replace(RE_COMMAND_LINE, line => {
    if (!RE_POD_COMMAND.test(line)) return line

    const words: string[] = line.match(RE_WORD) ?? []
    const expanded = expandShortNames(words, names).map((word, index) =>
      RE_VALUE_FLAG.test(words[index - 1] ?? '') ? words[index]! : word,
    )
    return line.replace(RE_WORD, () => expanded.shift()!)
  })
}
