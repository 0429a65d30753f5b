import { expect, it, onTestFinished, vi } from 'vitest'
import { sampleCases, sampleRuns } from './sweep.ts'

const CASES = Array.from({ length: 40 }, (_, index) => index)

function stubRun(testPath: string, sweeps?: string): void {
  const state = expect.getState()
  const spy = vi.spyOn(expect, 'getState').mockReturnValue({ ...state, testPath })
  vi.stubEnv('SWEEPS', sweeps)
  onTestFinished(() => {
    spy.mockRestore()
    vi.unstubAllEnvs()
  })
}

it('takes a fixed sample that is never empty', () => {
  stubRun('a.sweep.test.ts', 'sample')
  expect(sampleCases(CASES)).toEqual([0, 16, 32])
  expect(sampleCases(['a', 'b'], 5)).toEqual(['b'])
  expect([400, 3].map(sampleRuns)).toEqual([25, 1])
})

it('covers every column of a matrix in sixteen rows', () => {
  stubRun('a.sweep.test.ts', 'sample')
  const rows = Array.from({ length: 16 }, (_, row) => sampleCases(CASES, row))
  expect(new Set(rows.flat())).toEqual(new Set(CASES))
})

it.each([
  ['a.sweep.test.ts', undefined],
  ['a.test.ts', 'sample'],
])('keeps every case of %s if SWEEPS is %s', (testPath, sweeps) => {
  stubRun(testPath, sweeps)
  expect(sampleCases(CASES, 3)).toEqual(CASES)
  expect(sampleRuns(400)).toBe(400)
})
