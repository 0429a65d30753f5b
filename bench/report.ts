import process from 'node:process'

export interface Figure {
  value: number
  /** Defaults to `×`, for a ratio. */
  unit?: string
  /** The benchmark fails if the value is higher. */
  limit?: number
  /** Such as the two times of a ratio. */
  detail?: string
}

export interface ExceededLimit {
  /** The figure's name, which must be the same in every attempt. */
  name: string
  row?: string
}

/** Differs from the exit code of a crash. */
export const OVER_LIMIT_EXIT_CODE = 2

let currentRow: string | undefined

/** Assigns the following figures to a row, so that it can be repeated alone. */
export function startRow(row: string): void {
  currentRow = row
}

export const getMedian = (values: number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1]!

export const formatSeconds = (...times: number[]): string => times.map(time => `${time.toFixed(2)} s`).join(', ')

/** Prints a figure, and fails this attempt if it is over its limit. */
export function report(name: string, { value, unit = '×', limit, detail }: Figure): void {
  const isOver = limit !== undefined && !(value <= limit)
  const notes = [detail, limit !== undefined && `${isOver ? 'OVER THE LIMIT of' : 'limit'} ${limit}${unit}`]
  const text = notes.filter(Boolean).join('; ')
  console.log(`${name}: ${Number(value.toFixed(2))}${unit}${text && ` (${text})`}`)
  if (!isOver) return

  process.exitCode = OVER_LIMIT_EXIT_CODE
  process.send?.({ name, row: currentRow } satisfies ExceededLimit)
}

/** Reports the ratio of a time to its baseline, both in seconds. */
export function reportRatio(name: string, [time, baseline]: [number, number], limit?: number): void {
  report(name, { value: time / baseline, limit, detail: formatSeconds(time, baseline) })
}
