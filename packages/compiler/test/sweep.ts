/** A `*.sweep.test.ts` file runs a fixed sample of its cases in `npm test`, and all of them anywhere else. */
import process from 'node:process'
import { expect } from 'vitest'

const SAMPLE_STEP = 16

/** False in a file with another name, whose remaining cases no suite would run. */
function isSampling(): boolean {
  const { testPath = '' } = expect.getState()
  return process.env.SWEEPS === 'sample' && testPath.endsWith('.sweep.test.ts')
}

/**
 * Keeps every sixteenth case when sampling, and at least one.
 * @param cases the whole sweep, or one row of a matrix
 * @param row shifts the sample, so that the rows of a matrix together cover every column
 */
export function sampleCases<T>(cases: readonly T[], row = 0): T[] {
  const step = isSampling() ? Math.min(SAMPLE_STEP, cases.length) : 1
  return cases.filter((_, index) => index % step === row % step)
}

/** Keeps a sixteenth of a property's runs when sampling. */
export function sampleRuns(numRuns: number): number {
  return isSampling() ? Math.ceil(numRuns / SAMPLE_STEP) : numRuns
}
