import type { PlayedBlock, SceneStep } from './play-scene-block.ts'
import { getCommandColumns, wrapColumns } from '../view/draw/charts/workload-layout.ts'
import { VIEW_SIZE } from '../view/draw/view-size.ts'
import { hasLetter } from './pod-labels.ts'

/** A header and four pods. */
export const MAX_OUTPUT_LINES = 5

/** Narrows the gaps between a table's columns to two spaces. */
function squeezeColumns(lines: readonly string[]): string[] {
  const isBlank = (column: number) => lines.every(line => (line[column] ?? ' ') === ' ')
  const isSpare = (column: number) => [0, 1, 2].every(back => isBlank(column - back))
  return lines.map(line => line.replace(/ /g, (space, column: number) => (isSpare(column) ? '' : space)))
}

/** Fits a command's output into the command bar. In a table, each pod's row starts with its letter. */
export function formatOutput(
  { text, isError }: NonNullable<SceneStep['output']>,
  labels: PlayedBlock['labels'],
): { lines: string[]; isCut: boolean } {
  const columns = getCommandColumns(VIEW_SIZE.width)
  const printed = text
    .replaceAll('\t', '  ')
    .split('\n')
    .filter(line => line.trim() !== '')
  const shown = printed.slice(0, MAX_OUTPUT_LINES + 1)
  const pods = Object.values(labels).filter(hasLetter)
  const letters = shown.map(
    line => pods.findLast(({ name }) => line.replace(/^pod\//, '').startsWith(`${name}  `))?.short ?? '',
  )
  const indent = Math.max(0, ...letters.map(letter => letter && letter.length + 1).map(Number))
  let lines = shown.map((line, row) => (letters[row] ?? '').padEnd(indent) + line)
  const isTable = !isError && /\S {3}\S/.test(printed[0] ?? '')
  if (isTable && lines.some(line => line.length > columns)) lines = squeezeColumns(lines)
  const wrapped = lines.flatMap(line => wrapColumns(line, columns, isTable ? 1 : Infinity))
  const isLong = wrapped.length > MAX_OUTPUT_LINES
  return {
    lines: isLong ? [...wrapped.slice(0, MAX_OUTPUT_LINES - 1), '…'] : wrapped,
    isCut: isLong || (isTable && lines.some(line => line.length > columns)),
  }
}
