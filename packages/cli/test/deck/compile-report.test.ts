import { expect, it } from 'vitest'
import { UserError } from '#base/errors'
import { createCompileReporter } from '../../src/deck/compile-report.ts'

/** Compiles once per outcome, and returns the terminal and slide messages of each run. */
async function runSession(outcomes: (string[] | Error)[]): Promise<{ terminal: string[]; slides: string[] }[]> {
  const terminal: string[] = []
  const results: { terminal: string[]; slides: string[] }[] = []
  const remaining = [...outcomes]
  const next = createCompileReporter(
    async () => {
      const outcome = remaining.shift()!
      if (outcome instanceof Error) throw outcome
      return outcome
    },
    'a.md',
    text => terminal.push(text),
  )
  while (remaining.length > 0) {
    const { text, isFailure } = await next()
    results.push({ terminal: terminal.splice(0), slides: text === '' ? [] : [isFailure ? 'failure' : 'quiet', text] })
  }
  return results
}

it('reports a warning once, even if its line moves, and reports when none are left', async () => {
  expect(
    await runSession([
      ['a.md:7: picture'],
      ['a.md:8: picture'],
      ['a.md:3: link', 'a.md:8: picture', 'a.md:9: link'],
      ['a.md:3: link'],
      [],
      [],
    ]),
  ).toEqual([
    { terminal: ['a.md:7: warning: picture'], slides: ['quiet', 'a.md:7: warning: picture'] },
    { terminal: [], slides: [] },
    {
      terminal: ['a.md:3: warning: link\na.md:8: warning: picture\na.md:9: warning: link'],
      slides: ['quiet', 'a.md:3: warning: link\nand 1 more in the terminal'],
    },
    { terminal: [], slides: [] },
    { terminal: ['All warnings are fixed.'], slides: [] },
    { terminal: [], slides: [] },
  ])
})

it('reports an error every time, and reports when it is fixed', async () => {
  const error = new UserError('a.md:2: broken')
  const expected = 'a.md:2: error: broken\nShowing the last valid slides.'
  expect(await runSession([['a.md:7: picture'], error, error, ['a.md:7: picture']])).toEqual([
    { terminal: ['a.md:7: warning: picture'], slides: ['quiet', 'a.md:7: warning: picture'] },
    { terminal: [expected], slides: ['failure', expected] },
    { terminal: [expected], slides: ['failure', expected] },
    { terminal: ['a.md compiles again.'], slides: [] },
  ])
})

it("doesn't repeat an error when it compiles again without a save", async () => {
  const terminal: string[] = []
  const errors = ['a.md:1: too long', 'a.md:1: too long', 'a.md:2: broken'].map(message => new UserError(message))
  const next = createCompileReporter(
    () => Promise.reject(errors.shift()),
    'a.md',
    text => terminal.push(text.split('\n')[0]!),
  )

  await next()
  expect(await next(false)).toMatchObject({ isFailure: true })
  await next(false)

  expect(terminal).toEqual(['a.md:1: error: too long', 'a.md:2: error: broken'])
})
