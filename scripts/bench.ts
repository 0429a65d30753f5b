import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { UserError } from '#base/errors'
import { retryOverLimit, runBenchmark } from '../bench/run-benchmark.ts'
import { parseCommandLine, projectRoot, runAndReport } from '../packages/cli/src/log/run-command.ts'

const usage = `Usage: npm run bench [-- NAME[:ROW]...]
Run the size and speed benchmarks against comparable tools. Fails if a limit is exceeded
three times.
  NAME  Run only the benchmarks whose names contain NAME, such as compiler, export, site, talk
  ROW   Run only this row of export (prose, math, diagrams, drawings, example, talk), build (prose, example),
        import (pptx, pdf, html, docx), talk (first, later) or dev-server (start, articles, saves)`

/** Runs bench/*.bench.ts in sequence, optionally filtered by name. */
await runAndReport(async () => {
  const { positionals } = parseCommandLine(usage, {})
  const files = (await readdir(join(projectRoot, 'bench'))).filter(name => name.endsWith('.bench.ts')).sort()
  const filters = positionals.map(word => word.split(':') as [string, string?])
  const getFilters = (name: string) => filters.filter(([word]) => name.includes(word))
  const selected = files.filter(name => filters.length === 0 || getFilters(name).length > 0)
  if (selected.length === 0)
    throw new UserError(`no benchmark matches ${positionals.join(' or ')}. Available benchmarks: ${files.join(', ')}`)
  const failed: string[] = []
  const formatDuration = (start: number) => `${Math.round((performance.now() - start) / 1000)} s`
  const runStart = performance.now()
  for (const name of selected) {
    const start = performance.now()
    console.log(`\n── ${name}`)
    const rows = getFilters(name).flatMap(([, row]) => row ?? [])
    const hasPassed = await retryOverLimit(rows, remaining => runBenchmark(join('bench', name), remaining))
    console.log(`${hasPassed ? 'Passed' : 'Failed'} in ${formatDuration(start)}`)
    if (!hasPassed) failed.push(name)
  }
  console.log(`\nTotal: ${formatDuration(runStart)}`)
  if (failed.length > 0) throw new UserError(`${failed.join(', ')} failed`)
})
