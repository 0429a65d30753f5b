import { spawnSync } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import process from 'node:process'
import { parseArgs } from 'node:util'
import { expect, it, onTestFinished } from 'vitest'
import { rethrowUnlessSystemError, UserError } from '#base/errors'
import { resolveProjectPath } from '#base/paths'
import { ArticleError } from '#compiler'
import { createWarmCompiler } from '../../src/deck/warm-compiler.ts'
import { formatError } from '../../src/log/format-error.ts'

async function captureError(action: () => unknown): Promise<unknown> {
  try {
    await action()
  } catch (error) {
    return error
  }
  throw new Error('Expected an error')
}

function runPodium(args: string[], nodeArgs: string[] = []) {
  const command = [...nodeArgs, resolveProjectPath('packages/cli/src/podium.ts'), ...args]
  const { status, stderr } = spawnSync(process.execPath, command, { encoding: 'utf8' })
  return { status, lines: stderr.trimEnd().split('\n') }
}

it.each([
  [new UserError('invalid --from "15:18: x". Use a time'), 'error: invalid --from "15:18: x". Use a time'],
  [new UserError('C:\\my talks\\a.md:3: slide 2: broken'), 'C:\\my talks\\a.md:3: error: slide 2: broken'],
  [new ArticleError('a.md', 3, 'broken'), 'a.md:3: error: broken'],
  [Object.assign(new Error('ENOSPC: no space left'), { code: 'ENOSPC' }), 'error: ENOSPC: no space left'],
])('prints only the message of a user error: %s', (error, expected) => {
  expect(formatError(error, false)).toBe(expected)
})

it('prints the error of the work, if closing a resource fails too', async () => {
  const error = await captureError(() => {
    using stack = new DisposableStack()
    stack.defer(() => expect.unreachable('already closed'))
    throw new UserError('the browser crashed')
  })
  expect(formatError(error, false)).toBe('error: the browser crashed')
})

it('prints one sentence for an unknown option', async () => {
  const error = await captureError(() => parseArgs({ args: ['--langue', 'fr'], options: {} }))
  expect(formatError(error, false)).toBe("error: Unknown option '--langue'")
})

it.each([new Error('a\nb'), new TypeError('a'), 'a'])('reports anything else as a bug, in one line', error => {
  expect(formatError(error, false)).toMatch(/^error: this is a bug in Podium \(\w+: a\).*--debug.*$/)
})

it('prints the stack and the causes in debug mode, even circular ones', () => {
  const cause = new RangeError('inner')
  const error = new TypeError('outer', { cause })
  cause.cause = error
  expect(formatError(error, true)).toMatch(
    /outer\n +at .*format-error\.integration\.test\.ts[\s\S]*Caused by: RangeError: inner/,
  )
})

it('swallows system errors only', async () => {
  await expect(readFile(resolveProjectPath('missing.md')).catch(rethrowUnlessSystemError)).resolves.toBeUndefined()
  expect(() => rethrowUnlessSystemError(new TypeError('bug'))).toThrow('bug')
})

it('keeps the kind, stack and cause of an error from the compiler thread', async () => {
  const compiler = createWarmCompiler()
  onTestFinished(() => compiler.restart())
  const userError = await captureError(() => compiler.compile({ article: 'missing.md', options: { outDir: 'out' } }))
  expect(formatError(userError, false)).toBe('missing.md:1: error: file not found')
  expect(formatError(userError, true)).toContain('Caused by: Error: ENOENT')

  const bug = await captureError(() => compiler.compile({ article: 'a.md', options: undefined as never }))
  expect(formatError(bug, true)).toMatch(/^error: this is a bug in Podium \(TypeError[\s\S]+ at .*compileArticle/)
})

it('exits with code 1, and accepts --debug before or after the command', () => {
  expect(runPodium(['recording'])).toEqual({
    status: 1,
    lines: [expect.stringMatching(/^error: missing argument <file>/)],
  })
  for (const args of [
    ['--debug', 'recording', 'missing.story'],
    ['recording', 'missing.story', '--debug'],
  ]) {
    const { status, lines } = runPodium(args)
    expect(status).toBe(1)
    expect(lines[0]).toMatch(/^error: missing\.story: file not found/)
    expect(lines).toContainEqual(expect.stringMatching(/^Caused by: Error: ENOENT/))
  }
})

it('reports an uncaught exception as a bug', () => {
  const fault = 'data:text/javascript,process.once("beforeExit", () => { throw new TypeError("late") })'
  const { status, lines } = runPodium(['nonsense'], ['--import', fault])
  expect(status).toBe(1)
  expect(lines.at(-1)).toMatch(/^error: this is a bug in Podium \(TypeError: late\)/)
})
