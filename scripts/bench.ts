import { spawn } from 'node:child_process'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import process from 'node:process'
import { parseCommandLine, projectRoot, runAndReport } from '../src/build/run-command.ts'
import { UserError } from '../src/errors.ts'

const usage = `Usage: npm run bench [-- NAME...]
Run the size and speed benchmarks against comparable tools. Fails if a limit is exceeded.
  NAME  Run only the benchmarks whose names contain NAME, such as compiler, scheduler, site`

/** Runs bench/*.bench.ts in sequence, optionally filtered by name. */
await runAndReport(async () => {
  const { positionals } = parseCommandLine(usage, {})
  const files = (await readdir(join(projectRoot, 'bench'))).filter(name => name.endsWith('.bench.ts')).sort()
  const selected = files.filter(name => positionals.length === 0 || positionals.some(word => name.includes(word)))
  if (selected.length === 0)
    throw new UserError(`no benchmark matches ${positionals.join(' or ')}. Available benchmarks: ${files.join(', ')}`)
  for (const name of selected) {
    console.log(`\n── ${name}`)
    const child = spawn(process.execPath, [join('bench', name)], { cwd: projectRoot, stdio: 'inherit' })
    const code = await new Promise<number | null>((end, reject) => child.on('error', reject).on('close', end))
    if (code !== 0) throw new UserError(`${name} failed`)
  }
})
