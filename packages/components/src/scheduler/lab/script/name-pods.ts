/** A pod keeps the name that its author gave it. A generated name becomes `web-1`, `web-2` and so on. */
import type { Pod } from '#cluster/objects'
import { RE_WORD } from '#cluster/privacy'
import { dropHash } from '../../script/label-pods.ts'
import { RE_VALUE_FLAG } from '../input/read-command.ts'

/** The shown names, by the names that the API server has. */
export type PodNames = Map<string, string>

const RE_FIRST_LINE = /^\s*(?:\\\n|.)*/
const RE_POD_RESOURCE = /\s(?:pods?|po)[\s/]/
const RE_POD_PREFIX = /^(?:pods?|po)\//

export function findController({ metadata }: Pod): NonNullable<Pod['metadata']['ownerReferences']>[number] | undefined {
  return metadata.ownerReferences?.find(({ controller }) => controller)
}

export function isGated({ spec }: Pod): boolean {
  return Boolean(spec.schedulingGates?.length)
}

export function sortByName<T extends { name: string }>(pods: readonly T[]): T[] {
  return pods.toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))
}

export function assignName(names: PodNames, pod: Pod): void {
  const { name, generateName, labels } = pod.metadata
  if (names.has(name!)) return
  if (!generateName || findController(pod)?.kind === 'StatefulSet') return void names.set(name!, name!)

  const prefix = generateName.replace(`-${labels?.['pod-template-hash']}-`, '-')
  const usedNames = new Set(names.values())
  let ordinal = 1
  while (usedNames.has(`${prefix}${ordinal}`)) ordinal++
  names.set(name!, `${prefix}${ordinal}`)
}

/** Replaces the shown names in a command such as `kubectl delete pod web-1`. */
export function expandNames(command: string, names: PodNames): string {
  const findName = (word: string) => [...names].findLast(([, shown]) => [shown, dropHash(shown)].includes(word))?.[0]
  const expandWord = (word: string) => {
    const [prefix = ''] = RE_POD_PREFIX.exec(word) ?? []
    const shown = word.slice(prefix.length)
    return prefix + (findName(shown) ?? shown)
  }

  return command.replace(RE_FIRST_LINE, line => {
    if (!RE_POD_RESOURCE.test(line)) return line

    const words: string[] = line.match(RE_WORD) ?? []
    const expanded = words.map((word, index) => (RE_VALUE_FLAG.test(words[index - 1] ?? '') ? word : expandWord(word)))
    return line.replace(RE_WORD, () => expanded.shift()!)
  })
}
