/**
 * One line on the slides that can't be shown, with the article's line of the first.
 * @param numbers of these slides, from 1
 * @param sources the place of every slide in its article, `talk.md:12-20`
 * @param errors what Slidev and Vite said, each with its frame around it
 * @returns nothing where every slide is shown
 */
export function brokenSlides(numbers: number[], sources: string[], errors: string[]): string | undefined {
  const [first, ...more] = [...new Set(numbers)].sort((a, b) => a - b)
  if (first === undefined)
    return undefined
  const place = (sources[first - 1] ?? '').replace(/-\d+$/, '')
  const others = more.length === 0 ? '' : `, nor can ${more.length} more`
  return `${place ? `${place}: ` : ''}slide ${first} can't be shown${others}: `
    + `${reasonIn(errors) ?? 'Slidev says no more'}`
}

/** Numbers of the slides that messages speak of. */
export function slidesNamedIn(output: string): number[] {
  return [...output.matchAll(/__slidev_(\d+)\.|@slidev\/slides\/(\d+)/g)].map(([, a, b]) => Number(a ?? b))
}

/** The first line that says something, without colours and the names of programs. */
function reasonIn(errors: string[]): string | undefined {
  const lines = errors
    // eslint-disable-next-line no-control-regex
    .flatMap(error => error.replace(/\u001B\[[\d;]*m/g, '').split('\n'))
    .map(line => line.replace(/^.*?(?:\[plugin[^\]]*\]|Internal server error:|Error:)\s*/, '').trim())
  return lines.find(line => /\p{L}{3}/u.test(line) && !/^(?:at |Plugin:|File:|error during build)/.test(line))
}
