// @module-tag full
import type { ExamResult } from './exam-session.ts'
import { readFileSync } from 'node:fs'
import { beforeAll, expect, it } from 'vitest'
import { modelledLines, normalizeExamResult, runExamInTerminal, unmodelledLines } from './exam-session.ts'

/** Written by record-exam.ts. */
const recorded: ExamResult[] = JSON.parse(
  readFileSync(new URL('../../../tests/fixtures/kubectl/exam.json', import.meta.url), 'utf8'),
)

let results: ExamResult[]
beforeAll(async () => {
  results = await runExamInTerminal()
}, 300_000)

it.each(modelledLines.map((line, index) => [line, index] as const))('answers like bash and kubectl: %s', (_, index) => {
  expect(normalizeExamResult(results[index]!)).toEqual(normalizeExamResult(recorded[index]!))
})

it.each(unmodelledLines)('fails with "not modelled": %s', line => {
  expect(results.find(result => result.line === line)).toEqual({
    line,
    printed: expect.stringMatching(/^not modelled: .*$/),
    isError: true,
  })
})
