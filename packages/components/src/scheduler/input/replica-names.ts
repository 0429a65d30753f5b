/** The names under which `scheduler-decision` shows its replicas. */
import { getPodLetter, WEB_POD_SUFFIXES } from '#scenes/frames'

export const DEFAULT_POD_NAME = getPodLetter(WEB_POD_SUFFIXES[0]!)
const DEFAULT_NEXT_POD_NAME = getPodLetter(WEB_POD_SUFFIXES[1]!)

const RE_ORDINAL = /-(\d{1,4})$/

/** `web-1` is followed by `web-2`, and `api` by `api-2`. */
export function getNextReplicaName(name: string): string {
  if (name === DEFAULT_POD_NAME) return DEFAULT_NEXT_POD_NAME

  const ordinal = RE_ORDINAL.exec(name)?.[1]
  if (!ordinal) return `${name}-2`

  const nextOrdinal = String(Number(ordinal) + 1).padStart(ordinal.length, '0')
  return name.replace(RE_ORDINAL, `-${nextOrdinal}`)
}

/**
 * Returns a name for each replica that no running pod has.
 * @param name the name in the input
 * @param count the number of replicas
 * @param usedNames the names of the running pods
 * @param isNumbered whether several replicas start at `web-1` rather than at `web`
 */
export function listReplicaNames(
  name: string,
  count: number,
  usedNames: readonly string[],
  isNumbered: boolean,
): string[] {
  if (name === DEFAULT_POD_NAME && !isNumbered) return WEB_POD_SUFFIXES.slice(0, count).map(getPodLetter)

  const names: string[] = []
  let next = isNumbered && count > 1 ? `${name}-1` : name

  while (names.length < count) {
    if (!usedNames.includes(next)) names.push(next)
    next = getNextReplicaName(next)
  }
  return names
}
