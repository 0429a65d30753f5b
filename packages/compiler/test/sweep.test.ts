import { expect, it, vi } from 'vitest'

const CASES = Array.from({ length: 40 }, (_, index) => index)

/** The query loads the module again, because it reads the variable once. */
async function importSweep(sweeps?: string): Promise<typeof import('./sweep.ts')> {
  vi.stubEnv('SWEEPS', sweeps)
  return import(/* @vite-ignore */ `./sweep.ts?${sweeps}`).finally(vi.unstubAllEnvs)
}

it('takes a fixed sample that is never empty', async () => {
  const { sampleCases, scaleRuns } = await importSweep('sample')
  expect(sampleCases(CASES)).toEqual([0, 16, 32])
  expect(sampleCases(['a', 'b'], 5)).toEqual(['b'])
  expect([scaleRuns(25), scaleRuns(3, 5)]).toEqual([25, 3])
})

it('covers every column of a matrix in sixteen rows', async () => {
  const { sampleCases } = await importSweep('sample')
  const rows = Array.from({ length: 16 }, (_, row) => sampleCases(CASES, row))
  expect(new Set(rows.flat())).toEqual(new Set(CASES))
})

it.each(['full', undefined])('keeps every case if SWEEPS is %s', async sweeps => {
  const { sampleCases, scaleRuns } = await importSweep(sweeps)
  expect(sampleCases(CASES, 3)).toEqual(CASES)
  expect([scaleRuns(25), scaleRuns(3, 5)]).toEqual([400, 15])
})
