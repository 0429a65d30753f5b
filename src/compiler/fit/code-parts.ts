/** Lines of a piece of code, the end excluded. */
export type Range = [from: number, to: number]
export interface Parted { parts: Range[], cost: number }

const RE_BLANK = /^\s*$/
const RE_REMARK = /^\s*(?:\/\/|\/\*|#(?!include|define|if)|--\s|\*|<!--|;)/
/** Ends of lines whose command goes on, or whose document begins, on the next one. */
const RE_GOES_ON = /(?:[\\|,=]|&&)\s*$|^---\s*$|^apiVersion:/
const RE_OPENS = /(?:[{([:]|=>)\s*$/
const RE_CLOSES = /^\s*(?:[)}\]]|<\/|end\b|EOF\b|else\b|fi\b|done\b)/
const RE_DEFINITION
  = /^\s*(?:export |public |private |async |pub |static )*(?:function|class|def|func|fn|interface|type|const|let|var|impl|struct|resource|module|package|apiVersion:|kind:|---|- name:)/

/** What one part costs, against breaks in bad places and small type: the cheapest way to show some code is taken. */
export const PART = 12
/** Lines of a part that is hardly worth a slide. */
const FEW = 4

/**
 * Cuts code into few parts that fit, each of which begins and ends where the code pauses: at a blank line, before a
 * definition or a remark, and as far out of its blocks as can be. Blank lines between two parts belong to neither.
 * @param lines of the code
 * @param priceOf what it costs to show a range of them on one slide, where that is small; infinite where it has no room
 */
export function codeParts(lines: string[], priceOf: (from: number, to: number) => number): Parted {
  const starts = startsOf(lines)
  const depths = depthsOf(lines)
  // The cheapest way to part what begins at each line.
  const ways: { cost: number, to: number }[] = Array.from({ length: lines.length + 1 }, () => ({
    cost: 0,
    to: lines.length,
  }))
  for (let from = lines.length - 1; from >= 0; from--) {
    if (starts[from] !== from)
      continue
    let best = { cost: Infinity, to: from + 1 }
    for (let to = from + 1; to <= lines.length; to++) {
      const price = priceOf(from, to)
      // A single line stands somewhere, however long it is.
      if (price === Infinity && to > from + 1)
        break
      if (RE_BLANK.test(lines[to - 1]!))
        continue
      const next = starts[to]!
      const own = PART + (price === Infinity ? PART : price) + (to - from < FEW ? PART / 3 : 0)
      const cost = own + (next === lines.length ? 0 : badness(lines, to, next, depths[next]!) + ways[next]!.cost)
      if (cost <= best.cost)
        best = { cost, to }
    }
    ways[from] = best
  }
  const parts: Range[] = []
  for (let from = starts[0]!; from < lines.length; from = starts[parts.at(-1)![1]]!)
    parts.push([from, ways[from]!.to])
  return parts.length > 0 ? { parts, cost: ways[starts[0]!]!.cost } : { parts: [[0, lines.length]], cost: PART }
}

/** Whether a line says something to whoever reads the code. */
export function isRemark(line: string): boolean {
  return RE_REMARK.test(line)
}

/** For each line, and for the end, the first one from there on that isn't blank. */
function startsOf(lines: string[]): number[] {
  const starts = Array.from<number>({ length: lines.length + 1 }).fill(lines.length)
  for (let at = lines.length - 1; at >= 0; at--)
    starts[at] = RE_BLANK.test(lines[at]!) ? starts[at + 1]! : at
  return starts
}

/** How many blocks each line stands in, by its indent. */
function depthsOf(lines: string[]): number[] {
  const open: number[] = []
  return lines.map((line) => {
    if (RE_BLANK.test(line))
      return open.length
    const indent = /^\s*/.exec(line)![0].replaceAll('\t', '    ').length
    while (open.length > 0 && open.at(-1)! >= indent)
      open.pop()
    open.push(indent)
    return open.length - 1
  })
}

/** How bad it is to end a part before the line `to` and to go on at `next`. */
function badness(lines: string[], to: number, next: number, depth: number): number {
  const [before, after] = [lines[to - 1]!, lines[next]!]
  const isParted = next > to || /^---\s*$/.test(after)
  return (isParted ? 2 : 5) * Math.min(depth, 3)
    + (isParted ? 0 : RE_DEFINITION.test(after) || (RE_REMARK.test(after) && !RE_REMARK.test(before)) ? 2 : 8)
    + (RE_GOES_ON.test(before) && !isParted ? 10 : 0)
    + (RE_REMARK.test(before) && !isParted ? 10 : 0)
    + (RE_OPENS.test(before) ? 8 : 0)
    + (RE_CLOSES.test(after) ? 10 : 0)
}
