/** Runs a test suite, after installing Chromium if it is missing: `test.ts SUITE [--part NAME] [VITEST ARGUMENTS]`. */
import { spawn } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { once } from 'node:events'
import { delimiter, join } from 'node:path'
import process from 'node:process'
import { UserError } from '#base/errors'
import { cacheFolder, projectRoot } from '#base/paths'
import { ensureChromium } from '../packages/cli/src/browser/chromium.ts'
import { withProgress } from '../packages/cli/src/log/progress.ts'
import { runAndReport } from '../packages/cli/src/log/run-command.ts'
import { listSlowFiles } from './slow-tests.ts'
import { listPartFiles } from './test-parts.ts'

interface Suite {
  /** Projects of vitest.config.ts. */
  projects: string[]
  /** Tags of the tests that it leaves to another suite. */
  skippedTags: string[]
  env?: NodeJS.ProcessEnv
  /** Whether its tests that need a browser skip themselves without one. */
  isBrowserOptional?: boolean
  /** Whether its tests start Podium often enough to repay building the bundle. */
  usesBundle?: boolean
}

const FAST_PROJECTS = ['unit', 'components']

const SUITES: Record<string, Suite> = {
  default: { projects: FAST_PROJECTS, skippedTags: ['slow', 'full'], isBrowserOptional: true },
  unit: { projects: FAST_PROJECTS, skippedTags: ['full'] },
  integration: {
    projects: ['integration', 'slow'],
    skippedTags: ['full'],
    env: { SLOW_FILES: listSlowFiles().join(',') },
    usesBundle: true,
  },
  e2e: { projects: ['e2e'], skippedTags: ['full'], usesBundle: true },
  package: { projects: ['package'], skippedTags: ['full'] },
  full: {
    projects: [...FAST_PROJECTS, 'integration', 'e2e', 'package', 'full'],
    skippedTags: [],
    env: { FC_SEED: String(randomInt(2 ** 31)) },
    usesBundle: true,
  },
}

async function prepareBrowser({ isBrowserOptional }: Suite): Promise<string | undefined> {
  try {
    return await ensureChromium()
  } catch (error) {
    if (!isBrowserOptional || process.env.CI || process.env.PODIUM_CHROMIUM) throw error
    console.warn(`warning: ${(error as Error).message}. Skipping the tests that need a browser`)
    return undefined
  }
}

/** Runs a script, and passes its IPC messages to `setStatus`. */
async function runNode(args: string[], env: NodeJS.ProcessEnv, setStatus?: (status: string) => void): Promise<boolean> {
  const child = spawn(process.execPath, args, {
    cwd: projectRoot,
    env,
    stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
  })
  child.on('message', status => setStatus?.(String(status)))

  const [exitCode] = await once(child, 'exit')
  return exitCode === 0
}

async function buildBundle(env: NodeJS.ProcessEnv): Promise<void> {
  const isBuilt = await withProgress('Building the bundle', () => runNode(['scripts/build-package.ts'], env))
  if (!isBuilt) throw new UserError("the bundle can't be built")
}

function runVitest(options: string[], env: NodeJS.ProcessEnv): Promise<boolean> {
  const args = ['node_modules/vitest/vitest.mjs', 'run', '--reporter=./scripts/summary-reporter.ts', ...options]

  // Vitest shows its own progress only in a terminal.
  if (process.stdout.isTTY && !process.env.CI) return runNode(args, env)
  return withProgress('Running the tests', setStatus => runNode(args, env, setStatus))
}

/** Replaces each `--part NAME` or `--part=NAME` with that part's files. */
function expandParts(args: string[]): string[] {
  return args.flatMap((arg, index) => {
    if (arg === '--part') return listPartFiles(args[index + 1] ?? '')
    if (arg.startsWith('--part=')) return listPartFiles(arg.slice('--part='.length))
    return args[index - 1] === '--part' ? [] : [arg]
  })
}

await runAndReport(async () => {
  const [name = 'default', ...args] = process.argv.slice(2)
  const suite = SUITES[name]
  if (!suite) throw new UserError(`unknown test suite "${name}". Valid suites: ${Object.keys(SUITES).join(', ')}`)
  // Without `--`, npm keeps the flag, and the part's name would filter files.
  if (process.env.npm_config_part) throw new UserError('put -- before --part: npm run test:full -- --part NAME')
  const vitestArgs = expandParts(args)

  const env: NodeJS.ProcessEnv = {
    // Tests start the same programs many times.
    NODE_COMPILE_CACHE: join(cacheFolder, 'node'),
    TEST_BUNDLE: suite.usesBundle ? '1' : undefined,
    ...suite.env,
    ...process.env,
    SWEEPS: name === 'full' ? 'full' : (process.env.SWEEPS ?? 'sample'),
    PATH: [join(projectRoot, 'node_modules', '.bin'), process.env.PATH].join(delimiter),
    PODIUM_CHROMIUM: await withProgress('Preparing Chromium', () => prepareBrowser(suite)),
  }
  if (suite.usesBundle) await buildBundle(env)

  const seedHint = env.FC_SEED ? `To repeat the properties' inputs, set FC_SEED=${env.FC_SEED}` : undefined
  if (seedHint) console.log(seedHint)

  const projects = suite.projects.flatMap(project => ['--project', project])
  const tagFilters = suite.skippedTags.map(tag => `--tagsFilter=!${tag}`)
  const hasPassed = await runVitest([...projects, ...tagFilters, ...vitestArgs], env)
  if (!hasPassed) throw new UserError(seedHint ? `some tests failed. ${seedHint}` : 'some tests failed')
})
