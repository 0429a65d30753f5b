/**
 * Extends the last word to the common prefix of the candidates, and appends a space if it is complete. This file
 * doesn't import the simulator because it runs on the main thread, and only the worker loads that.
 */
export function applyCompletion(line: string, candidates: readonly string[]): string {
  let common = candidates[0] ?? ''
  while (candidates.some(candidate => !candidate.startsWith(common))) common = common.slice(0, -1)
  const before = line.replace(/\S*$/, '')
  return common ? `${before}${common}${candidates.length === 1 && /[^=/]$/.test(common) ? ' ' : ''}` : line
}
