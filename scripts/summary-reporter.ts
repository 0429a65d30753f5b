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

/** Returns the command that runs a test, if this suite filters it out by its tags. */
function findOtherSuite({ tags, project }: TestCase): string | undefined {
  const filters = project.config.tagsFilter ?? []
  if (filters.includes('!full') && tags.includes('full')) return 'npm run test:full'
  if (filters.includes('!slow') && tags.includes('slow')) return 'npm run test:integration'
  if (filters.includes('slow') && !tags.includes('slow')) return 'npm test'
  return undefined
}

function getSkipReason(test: TestCase): string {
  const { note } = test.result() as { note?: string }
  return note ?? RE_REASON.exec(test.fullName)?.[1] ?? 'filtered out, or its setup failed'
}

/** Prints a line, and appends it to the file that `.ci/run` prints at its end. */
function report(line: string): void {
  console.log(line)
  if (process.env.TEST_REPORT_FILE) appendFileSync(process.env.TEST_REPORT_FILE, `${line}\n`)
}

/** Lists the skipped tests, so that a green run shows what it didn't check. */
function reportSkippedTests(modules: readonly TestModule[]): void {
  const skipped = modules.flatMap(module => [...module.children.allTests('skipped')])

  for (const [suite, tests] of Map.groupBy(skipped, findOtherSuite)) {
    if (suite) {
      console.log(`Left to ${suite}: ${tests.length} tests`)
      continue
    }
    for (const test of tests)
      report(`SKIP ${test.module.relativeModuleId} > ${test.fullName.replace(RE_REASON, '')}: ${getSkipReason(test)}`)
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

function reportErrors(name: string, errors: Errors = []): void {
  for (const { message = '' } of errors)
    report(`FAIL ${name}: ${message.replace(/\s+/g, ' ').slice(0, MAX_MESSAGE_LENGTH)}`)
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
    reportSkippedTests(modules)
    reportErrors('Unhandled error', unhandledErrors)
    if (this.finishedCount > 0) console.log(`Durations: ${this.durationsFile}`)
  }
}
