/** Tells a miscopied expression from one in another notation. In doubt it is the latter, which doesn't fail a build. */

/** A changed copy keeps at least this share of its original's symbols. */
const MIN_SHARE = 2 / 3
/** The order of their operands matters. */
const RE_ORDERED_OPERATOR = /^[-/|^_]$/
/** A lost or added sign, number, exponent or bracket changes the value. Other symbols may be limits or names. */
const RE_ARITHMETIC = /^(?:[-+^()]|[\d.]+)$/

/** Returns the tokens that only the longer list has, or undefined if the others differ or are in another order. */
function findExtraTokens(longer: string[], shorter: string[]): string[] | undefined {
  const extra: string[] = []
  let matched = 0

  for (const token of longer) {
    if (token === shorter[matched]) matched++
    else extra.push(token)
  }
  return matched === shorter.length ? extra : undefined
}

/** As in `t/d` for `d/t`. The two subtrahends of `x - a - b` can swap. */
function swapsOperands(tokens: string[], [first = 0, second, ...others]: number[]): boolean {
  const operator = tokens[first + 1] ?? ''
  return (
    others.length === 0 && second === first + 2 && RE_ORDERED_OPERATOR.test(operator) && tokens[first - 1] !== operator
  )
}

/** `sharedCount` is the number of other tokens in which their two statements agree. */
export function isChangedCopy(tokens: string[], original: string[], sharedCount: number): boolean {
  const [shorter = [], longer = []] = [tokens, original].toSorted((a, b) => a.length - b.length)
  const isSmall = (changes: number) => 1 - changes / (longer.length + sharedCount) >= MIN_SHARE

  if (shorter.length < longer.length) {
    const extra = findExtraTokens(longer, shorter)
    return extra !== undefined && isSmall(extra.length) && extra.every(token => RE_ARITHMETIC.test(token))
  }

  const changed = [...tokens.keys()].filter(index => tokens[index] !== original[index])
  const isReordered = changed.length > 0 && tokens.toSorted().join(' ') === original.toSorted().join(' ')
  return isReordered ? swapsOperands(tokens, changed) : isSmall(changed.length)
}
