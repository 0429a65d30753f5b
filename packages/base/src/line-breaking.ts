/** Greedy line breaking. The caller decides where a line may break, and measures it. */

/** Puts as many pieces on each line as fit. A piece that is too wide gets a line of its own. */
export function fillLines<T>(pieces: readonly T[], fits: (line: readonly T[]) => boolean): T[][] {
  const lines: T[][] = []

  for (const piece of pieces) {
    const line = lines.at(-1)
    if (line && fits([...line, piece])) line.push(piece)
    else lines.push([piece])
  }

  return lines
}

/** Like {@link fillLines}, for pieces of text that include their spaces. */
export function wrapPieces(pieces: readonly string[], fits: (line: string) => boolean): string[] {
  return fillLines(pieces, line => fits(line.join(''))).map(line => line.join(''))
}

/** Splits a text at the first of `breaks`, and each piece that is still too wide at the next. */
export function splitToFit(text: string, breaks: readonly RegExp[], fits: (text: string) => boolean): string[] {
  const [pattern, ...others] = breaks
  if (!pattern || fits(text)) return [text]

  return text.split(pattern).flatMap(piece => splitToFit(piece, others, fits))
}
