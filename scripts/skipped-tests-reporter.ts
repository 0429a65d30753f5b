import type { Reporter, TestModule } from 'vitest/node'

/** A skipped test, or its suite, gives the reason in its name: `(needs pandoc)`. */
const RE_REASON = /\s*\((needs [^)]+)\)/

/** Lists the skipped tests by reason, so that a green run shows what it didn't check. */
export default class SkippedTestsReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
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
}
