/** A sweep checks one rule on many inputs. `npm run test:full` runs all of them, and the other suites a fixed sample. */
import process from 'node:process'

const SAMPLE_STEP = 16

/** Also true when Vitest is run directly. */
export const isFullRun: boolean = process.env.SWEEPS !== 'sample'

/**
 * Keeps every sixteenth case when sampling, and at least one.
 * @param cases the whole sweep, or one row of a matrix
 * @param row shifts the sample, so that the rows of a matrix together cover every column
 */
export function sampleCases<T>(cases: readonly T[], row = 0): T[] {
  const step = isFullRun ? 1 : Math.min(SAMPLE_STEP, cases.length)
  return cases.filter((_, index) => index % step === row % step)
}

/** A property's `numRuns`: the usual number when sampling, and otherwise a multiple of it. */
export function scaleRuns(usualRuns: number, multiple = SAMPLE_STEP): number {
  return isFullRun ? usualRuns * multiple : usualRuns
}
