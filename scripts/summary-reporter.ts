import type { SerializedError, TestModule, TestRunEndReason } from 'vitest/node'
import { appendFileSync } from 'node:fs'
import process from 'node:process'
import { DefaultReporter } from 'vitest/node'

/** A skipped test, or its suite, gives the reason in its name: `(needs pandoc)`. */
const RE_REASON = /\s*\((needs [^)]+)\)/
const MAX_MESSAGE_LENGTH = 200
const SLOWEST_FILE_COUNT = 3

type Errors = readonly { message?: string }[]

/** Lists the skipped tests by reason, so that a green run shows what it didn't check. */
function printSkippedTests(modules: readonly TestModule[]): void {
  const byReason = new Map<string, string[]>()
  for (const module of modules) {
    for (const test of module.children.allTests('skipped')) {
      const { note } = test.result() as { note?: string }
      const reason = note ?? RE_REASON.exec(test.fullName)?.[1] ?? 'filtered out, or its setup failed'
      const names = byReason.get(reason) ?? []
      names.push(`  ${module.relativeModuleId} > ${test.fullName.replace(RE_REASON, '')}`)
      byReason.set(reason, names)
    }
  }

  for (const [reason, names] of byReason) {
    const lines = reason === 'slow' ? [`  ${names.length} tests, which npm run test:integration runs`] : names
    console.log(`Skipped, ${reason}:\n${lines.join('\n')}\n`)
  }
}

function getSeconds(module: TestModule): number {
  const { collectDuration, duration } = module.diagnostic()
  return (collectDuration + duration) / 1000
}

function printSlowFiles(modules: readonly TestModule[], maxSeconds: number): void {
  const slow = modules.filter(module => getSeconds(module) > maxSeconds).sort((a, b) => getSeconds(b) - getSeconds(a))
  if (slow.length === 0) return

  // Outside `npm test`, most files are slow.
  const listed = process.env.SLOW_TESTS === 'sample' ? slow : slow.slice(0, SLOWEST_FILE_COUNT)
  const lines = listed.map(module => `  ${module.relativeModuleId}: ${getSeconds(module).toFixed(1)} s`)
  if (listed.length < slow.length) lines.push(`  and ${slow.length - listed.length} more`)

  console.log(`Files over ${maxSeconds} s:\n${lines.join('\n')}\n`)
}

function formatErrors(name: string, errors: Errors = []): string[] {
  return errors.map(
    ({ message = '' }) => `FAIL ${name}: ${message.replace(/\s+/g, ' ').slice(0, MAX_MESSAGE_LENGTH)}\n`,
  )
}

function listFailures(module: TestModule): string[] {
  const file = module.relativeModuleId
  const suites = [...module.children.allSuites()]
  const tests = [...module.children.allTests('failed')]

  return [
    ...formatErrors(file, module.errors()),
    ...suites.flatMap(suite => formatErrors(`${file} > ${suite.fullName}`, suite.errors())),
    ...tests.flatMap(test => formatErrors(`${file} > ${test.fullName}`, test.result().errors)),
  ]
}

/**
 * Vitest's default reporter, without the names and logs of passing tests. It also appends the failures to the file that
 * `.ci/run` prints at its end.
 */
export default class SummaryReporter extends DefaultReporter {
  constructor() {
    super({ silent: 'passed-only' })
  }

  protected override printTestModule(module: TestModule): void {
    if (module.state() === 'failed') super.printTestModule(module)
  }

  override onTestRunEnd(
    modules: readonly TestModule[],
    unhandledErrors: readonly SerializedError[],
    reason: TestRunEndReason,
  ): void {
    super.onTestRunEnd(modules, unhandledErrors, reason)
    printSlowFiles(modules, this.ctx.config.slowTestThreshold / 1000)
    printSkippedTests(modules)

    const file = process.env.TEST_FAILURES_FILE
    const failures = [...modules.flatMap(listFailures), ...formatErrors('Unhandled error', unhandledErrors)]
    if (file) appendFileSync(file, failures.join(''))
  }
}
