/** A range of code lines. The end is exclusive. */
export type LineRange = [from: number, to: number]
export interface CodeSplit {
  parts: LineRange[]
  cost: number
}

const RE_BLANK = /^\s*$/
const RE_COMMENT = /^\s*(?:\/\/|\/\*|#(?!include|define|if)|--\s|\*|<!--|;)/
/** Matches a line whose command or YAML document continues on the next line. */
const RE_CONTINUES = /(?:[\\|,=]|&&)\s*$|^---\s*$|^apiVersion:/
const RE_OPENS = /(?:[{([:]|=>)\s*$/
/** A key whose value starts on the next line: `ports:`, `script: |`, `base: &base` or `"ports": [`. */
const RE_KEY = /:(?: [|>][+-]?| [&!][\w!-]+| [[{])?(?: +#|\s*$)/
const RE_DECORATOR = /^\s*(?:@[\w.]+(?:\(.*\))?\s*(?:#.*)?|#\[.*\]\s*)$/
const RE_TRIPLE_QUOTE = /"""|'''/g
const RE_CLOSES = /^\s*(?:[)}\]]|<\/|end\b|EOF\b|else\b|fi\b|done\b)/
const RE_DEFINITION =
  /^\s*(?:export |public |private |async |pub |static )*(?:function|class|def|func|fn|interface|type|const|let|var|impl|struct|resource|module|package|apiVersion:|kind:|---|- name:)/

/** Cost of one slide, weighed against bad break points and small fonts. The cheapest split wins. */
export const PART_COST = 12
/** Another slide, or the smallest font, is better than a key without its value, or half a string. */
const UNFINISHED_COST = 4 * PART_COST
/** Parts with fewer lines are penalized. */
const MIN_PART_LINES = 4

/**
 * Splits code into few parts that each fit a slide. Prefers to break at a blank line, before a definition or comment,
 * and at low nesting depth. Blank lines between parts are dropped.
 * @param lines the code
 * @param getCost font size penalty for showing a range on one slide; Infinity if it doesn't fit
 */
export function splitCode(lines: string[], getCost: (from: number, to: number) => number): CodeSplit {
  const starts = findNonBlankLines(lines)
  const depths = getIndentDepths(lines.map(indentListItem))
  const unfinished = findUnfinishedLines(lines)
  // Dynamic programming: the cheapest split of the code from each line on.
  const bestSplits: { cost: number; to: number }[] = Array.from({ length: lines.length + 1 }, () => ({
    cost: 0,
    to: lines.length,
  }))
  for (let from = lines.length - 1; from >= 0; from--) {
    if (starts[from] !== from) continue
    let best = { cost: Infinity, to: from + 1 }
    for (let to = from + 1; to <= lines.length; to++) {
      const price = getCost(from, to)
      // A single line is always allowed, however long it is.
      if (price === Infinity && to > from + 1) break
      if (RE_BLANK.test(lines[to - 1]!)) continue
      const next = starts[to]!
      const partCost =
        PART_COST + (price === Infinity ? PART_COST : price) + (to - from < MIN_PART_LINES ? PART_COST / 3 : 0)
      const endCost = unfinished[to - 1] ? UNFINISHED_COST : 0
      const cost =
        partCost +
        (next === lines.length ? 0 : endCost + getBreakPenalty(lines, to, next, depths[next]!) + bestSplits[next]!.cost)
      if (cost <= best.cost) best = { cost, to }
    }
    bestSplits[from] = best
  }
  const parts: LineRange[] = []
  for (let from = starts[0]!; from < lines.length; from = starts[parts.at(-1)![1]]!)
    parts.push([from, bestSplits[from]!.to])
  return parts.length > 0
    ? { parts, cost: bestSplits[starts[0]!]!.cost }
    : { parts: [[0, lines.length]], cost: PART_COST }
}

export function isCommentLine(line: string): boolean {
  return RE_COMMENT.test(line)
}

/** For each line, whether a key's value, a decorator's target or the end of a multi-line string is still to come. */
function findUnfinishedLines(lines: string[]): boolean[] {
  let isOpen = false
  let quotes = 0

  return lines.map(line => {
    quotes += line.match(RE_TRIPLE_QUOTE)?.length ?? 0
    if (RE_DECORATOR.test(line)) isOpen = true
    else if (!RE_BLANK.test(line) && !RE_COMMENT.test(line)) isOpen = RE_KEY.test(line)

    return isOpen || quotes % 2 === 1
  })
}

/** For each line index, including the end, finds the next non-blank line. */
function findNonBlankLines(lines: string[]): number[] {
  const starts = Array.from<number>({ length: lines.length + 1 }).fill(lines.length)
  for (let at = lines.length - 1; at >= 0; at--) starts[at] = RE_BLANK.test(lines[at]!) ? starts[at + 1]! : at
  return starts
}

/** YAML lets a list start in the column of its key. */
function indentListItem(line: string): string {
  return line.trimStart().startsWith('- ') ? ` ${line}` : line
}

/** Returns each line's nesting depth, based on indentation. */
function getIndentDepths(lines: string[]): number[] {
  const open: number[] = []
  return lines.map(line => {
    if (RE_BLANK.test(line)) return open.length
    const indent = /^\s*/.exec(line)![0].replaceAll('\t', '    ').length
    while (open.length > 0 && open.at(-1)! >= indent) open.pop()
    open.push(indent)
    return open.length - 1
  })
}

/** Penalty for ending a part before line `to` and resuming at `next`. */
function getBreakPenalty(lines: string[], to: number, next: number, depth: number): number {
  const [before, after] = [lines[to - 1]!, lines[next]!]
  const isSeparated = next > to || /^---\s*$/.test(after)
  const startsUnit = RE_DEFINITION.test(after) || (RE_COMMENT.test(after) && !RE_COMMENT.test(before))
  const unseparatedPenalty = startsUnit ? 2 : 8
  return (
    (isSeparated ? 2 : 5) * Math.min(depth, 3) +
    (isSeparated ? 0 : unseparatedPenalty) +
    (RE_CONTINUES.test(before) && !isSeparated ? 10 : 0) +
    (RE_COMMENT.test(before) && !isSeparated ? 10 : 0) +
    (RE_OPENS.test(before) ? 8 : 0) +
    (RE_CLOSES.test(after) ? 10 : 0)
  )
}
