import type { SerializedError, TestCase, TestModule, TestRunEndReason, TestSpecification, TestSuite } from 'vitest/node'
import { appendFileSync, mkdirSync } from 'node:fs'
import { dirname } from 'node:path'
import process from 'node:process'
import { DefaultReporter } from 'vitest/node'

/** A skipped test, or its suite, gives the reason in its name: `(needs pandoc)`. */
const RE_REASON = /\s*\((needs [^)]+)\)/
const MAX_MESSAGE_LENGTH = 200
const SLOWEST_FILE_COUNT = 10
const RUNNING_FILE_COUNT = 2

type Errors = readonly { message?: string }[]

function getSkipReason(test: TestCase): string {
  if (test.tags.includes('slow') && test.project.globalConfig.tagsFilter?.includes('!slow')) return 'slow'

  const { note } = test.result() as { note?: string }
  return note ?? RE_REASON.exec(test.fullName)?.[1] ?? 'filtered out, or its setup failed'
}

/** Lists the skipped tests by reason, so that a green run shows what it didn't check. */
function printSkippedTests(modules: readonly TestModule[]): void {
  const byReason = new Map<string, string[]>()
  for (const module of modules) {
    for (const test of module.children.allTests('skipped')) {
      const names = byReason.getOrInsert(getSkipReason(test), [])
      names.push(`  ${module.relativeModuleId} > ${test.fullName.replace(RE_REASON, '')}`)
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

  const listed = slow.slice(0, SLOWEST_FILE_COUNT)
  const lines = listed.map(module => `  ${module.relativeModuleId}: ${getSeconds(module).toFixed(1)} s`)
  if (listed.length < slow.length) lines.push(`  and ${slow.length - listed.length} more`)

  console.log(`Files over ${maxSeconds} s:\n${lines.join('\n')}\n`)
}

/** Prints one line for each error, and appends it to the file that `.ci/run` prints at its end. */
function reportErrors(name: string, errors: Errors = []): void {
  for (const { message = '' } of errors) {
    const line = `FAIL ${name}: ${message.replace(/\s+/g, ' ').slice(0, MAX_MESSAGE_LENGTH)}`
    console.log(line)
    if (process.env.TEST_FAILURES_FILE) appendFileSync(process.env.TEST_FAILURES_FILE, `${line}\n`)
  }
}

/**
 * Vitest's default reporter, without the names and logs of passing tests. It reports failures and durations as they
 * happen, so an interrupted run has them too.
 */
export default class SummaryReporter extends DefaultReporter {
  private readonly durationsFile = `test-results/durations-${new Date().toISOString().replaceAll(':', '-')}.tsv`
  private readonly runningFiles = new Set<string>()
  private fileCount = 0
  private finishedCount = 0

  constructor() {
    super({ silent: 'passed-only' })
  }

  /** scripts/test.ts prints the status, because Vite's transforms can block this process. */
  private sendStatus(): void {
    const count = `${this.finishedCount} of ${this.fileCount} files`
    if (process.connected) process.send?.([count, ...this.runningFiles].slice(0, 1 + RUNNING_FILE_COUNT).join(', '))
  }

  override onTestRunStart(specifications: readonly TestSpecification[]): void {
    super.onTestRunStart(specifications)
    this.fileCount = specifications.length
  }

  override onTestModuleQueued(module: TestModule): void {
    super.onTestModuleQueued(module)
    this.runningFiles.add(module.relativeModuleId)
    this.sendStatus()
  }

  override onTestCaseResult(test: TestCase): void {
    super.onTestCaseResult(test)
    const { state, errors } = test.result()
    if (state === 'failed') reportErrors(`${test.module.relativeModuleId} > ${test.fullName}`, errors)
  }

  override onTestSuiteResult(suite: TestSuite): void {
    super.onTestSuiteResult(suite)
    reportErrors(`${suite.module.relativeModuleId} > ${suite.fullName}`, suite.errors())
  }

  override onTestModuleEnd(module: TestModule): void {
    super.onTestModuleEnd(module)
    const file = module.relativeModuleId
    reportErrors(file, module.errors())

    mkdirSync(dirname(this.durationsFile), { recursive: true })
    appendFileSync(this.durationsFile, `${getSeconds(module).toFixed(1)}\t${module.state()}\t${file}\n`)

    this.runningFiles.delete(file)
    this.finishedCount++
    this.sendStatus()
  }

  /** Its failures are already printed, and the summary has their details. */
  protected override printTestModule(): void {}

  override onTestRunEnd(
    modules: readonly TestModule[],
    unhandledErrors: readonly SerializedError[],
    reason: TestRunEndReason,
  ): void {
    super.onTestRunEnd(modules, unhandledErrors, reason)
    printSlowFiles(modules, this.ctx.config.slowTestThreshold / 1000)
    printSkippedTests(modules)
    reportErrors('Unhandled error', unhandledErrors)
    if (this.finishedCount > 0) console.log(`Durations: ${this.durationsFile}`)
  }
}
