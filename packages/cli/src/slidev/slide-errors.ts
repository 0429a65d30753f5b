import { stripVTControlCharacters } from 'node:util'

/**
 * Formats a one-line error about slides that failed to render, with the source line of the first.
 * @param numbers the failed slides, 1-based
 * @param sources every slide's source location, such as `talk.md:12-20`
 * @param errors raw error output from Slidev and Vite
 * @returns undefined if no slide failed
 */
export function formatSlideErrors(numbers: number[], sources: string[], errors: string[]): string | undefined {
  const [first, ...more] = [...new Set(numbers)].sort((a, b) => a - b)
  if (first === undefined) return undefined
  const location = (sources[first - 1] ?? '').replace(/-\d+$/, '')
  const others = more.length === 0 ? '' : ` (and ${more.length} more)`
  return (
    `${location ? `${location}: ` : ''}slide ${first}${others} failed to render: ` +
    `${findReason(errors) ?? 'Slidev gave no details'}`
  )
}

/** Extracts the slide numbers that error output refers to. */
export function findSlideNumbers(output: string): number[] {
  return [...output.matchAll(/__slidev_(\d+)\.|@slidev\/slides\/(\d+)/g)].map(([, a, b]) => Number(a ?? b))
}

/** Returns the first informative line, without ANSI colours or tool prefixes. */
function findReason(errors: string[]): string | undefined {
  const lines = errors
    .map(stripVTControlCharacters)
    // A build prints Slidev's banner first, then Rolldown's heading and a line with only the plugin and the file.
    .map(error => error.replace(/^[\s\S]*Build failed with \d+ errors?:\s*(?:\[plugin [^\]]*\] .*:\d+:\d+\n)?/, ''))
    .flatMap(error => error.split('\n'))
    .map(line => line.replace(/^.*?(?:\[plugin[^\]]*\]|Internal server error:|Error:)\s*/, '').trim())
  return lines.find(line => /\p{L}{3}/u.test(line) && !/^(?:at |Plugin:|File:|error during build)/.test(line))
}
