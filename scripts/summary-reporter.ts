import type { Reporter, TestModule } from 'vitest/node'
import { appendFileSync } from 'node:fs'
import process from 'node:process'

/** A skipped test, or its suite, gives the reason in its name: `(needs pandoc)`. */
const RE_REASON = /\s*\((needs [^)]+)\)/
const MAX_MESSAGE_LENGTH = 200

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

  for (const [reason, names] of byReason) console.log(`Skipped, ${reason}:\n${names.join('\n')}\n`)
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

/** Prints the skipped tests, and appends the failures to the file that `.ci/run` prints after the last suite. */
export default class SummaryReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], unhandledErrors: Errors): void {
    printSkippedTests(modules)

    const file = process.env.TEST_FAILURES_FILE
    const failures = [...modules.flatMap(listFailures), ...formatErrors('Unhandled error', unhandledErrors)]
    if (file) appendFileSync(file, failures.join(''))
  }
}
