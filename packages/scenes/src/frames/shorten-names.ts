/** Shortens names that are shown together, such as a cloud provider's node names, without making two of them equal. */

type Shortener = (names: readonly string[], maxLength: number) => string[]

const ELLIPSIS = '…'
const RE_DOMAIN = /\.[a-z].*$/
const RE_AFTER_SEPARATOR = /(?<=[-./])/

/** Each cuts a name in one place. The first whose labels fit and differ is used. */
const SHORTENERS: Shortener[] = [
  names => [...names],
  dropSharedSuffix,
  dropSharedPrefix,
  dropMiddleWords,
  dropMiddles,
  dropEnds,
]

/**
 * Returns a label for each name, in the same order. Names that fit are unchanged, and distinct names stay distinct.
 * @param names may repeat
 * @param maxLength the longest label, in characters; at least 8
 * @example shortenNames(['ip-10-0-1-23.ec2.internal', 'ip-10-0-2-87.ec2.internal'], 16) // ip-10-0-1-23, ip-10-0-2-87
 */
export function shortenNames(names: readonly string[], maxLength: number): string[] {
  const distinctNames = [...new Set(names)]
  const shortNames = distinctNames.filter(name => name.length <= maxLength)
  const longNames = distinctNames.filter(name => name.length > maxLength)
  const isUsable = (labels: readonly string[]) =>
    labels.every(label => label.length <= maxLength) &&
    new Set([...shortNames, ...labels]).size === distinctNames.length

  const candidates = [dropDomains(longNames), longNames].flatMap(list =>
    SHORTENERS.map(shorten => shorten(list, maxLength)),
  )
  const labels = candidates.find(isUsable) ?? numberNames(longNames, maxLength)

  return names.map(name => labels[longNames.indexOf(name)] ?? name)
}

function dropDomains(names: readonly string[]): string[] {
  return names.map(name => name.replace(RE_DOMAIN, '') || name)
}

function dropSharedSuffix(names: readonly string[]): string[] {
  const words = names.map(splitWords)
  const count = countSharedWords(words.map(list => list.toReversed()))

  return words.map(list => (count > 0 ? list.slice(0, -count).join('') + ELLIPSIS : list.join('')))
}

/** Drops only as many words as it must, so that `worker-pool-1` isn't reduced to `1`. */
function dropSharedPrefix(names: readonly string[], maxLength: number): string[] {
  const words = names.map(splitWords)
  const sharedCount = countSharedWords(words)
  let labels = [...names]

  for (let count = 1; count <= sharedCount && labels.some(label => label.length > maxLength); count++) {
    labels = words.map(list => ELLIPSIS + list.slice(count).join(''))
  }

  return labels
}

/** Leaves a name as it is if its first and last words alone are too long. */
function dropMiddleWords(names: readonly string[], maxLength: number): string[] {
  return names.map(name => {
    const words = splitWords(name)
    const labels = words.slice(2).map(
      (_, index) =>
        words
          .slice(0, index + 1)
          .join('')
          .slice(0, -1) +
        ELLIPSIS +
        words.at(-1),
    )
    return [...labels, name].findLast(label => label.length <= maxLength) ?? name
  })
}

function dropMiddles(names: readonly string[], maxLength: number): string[] {
  return names.map(name => dropMiddle(name, maxLength))
}

function dropEnds(names: readonly string[], maxLength: number): string[] {
  return names.map(name => (name.length > maxLength ? name.slice(0, maxLength - 1) + ELLIPSIS : name))
}

/** The last resort, for names that differ only in the middle. */
function numberNames(names: readonly string[], maxLength: number): string[] {
  return names.map((name, index) => {
    const suffix = ` #${index + 1}`
    return dropMiddle(name, maxLength - suffix.length) + suffix
  })
}

/** Keeps the last word whole if it takes at most half the length, since generated names differ there. */
function dropMiddle(name: string, maxLength: number): string {
  if (name.length <= maxLength) return name

  const halfLength = Math.ceil((maxLength - 1) / 2)
  const end = splitWords(name).at(-1)!.slice(-halfLength)
  return name.slice(0, maxLength - 1 - end.length) + ELLIPSIS + end
}

/** Each word keeps the separator that ends it. */
function splitWords(name: string): string[] {
  return name.split(RE_AFTER_SEPARATOR)
}

/** How many leading words two or more names share, leaving each at least one. */
function countSharedWords([first = [], ...others]: readonly string[][]): number {
  if (others.length === 0) return 0

  const isLastOrDifferent = (word: string, index: number) =>
    [first, ...others].some(words => index === words.length - 1 || words[index] !== word)
  return first.findIndex(isLastOrDifferent)
}
