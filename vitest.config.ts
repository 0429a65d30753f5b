import type { Plugin } from 'vite'
import type { TestProjectInlineConfiguration } from 'vitest/config'
import { availableParallelism } from 'node:os'
import process from 'node:process'
import vue from '@vitejs/plugin-vue'
import { normalizePath } from 'vite'
import { defineConfig } from 'vitest/config'
import { createMessageCatalogsPlugin } from './packages/cli/src/slidev/message-catalogs-plugin.ts'
import { createYamlMessagesPlugin } from './packages/cli/src/slidev/yaml-messages-plugin.ts'
import { isFullRun } from './packages/compiler/test/sweep.ts'
import './scripts/typescript.js'

/**
 * Sources that need no Vite transform. `vi.mock` and `vi.resetModules` don't reach them, unless the test imports one
 * with a query, such as `?mocked`.
 */
const NATIVE_SOURCES = [
  /(?:deck\.config|(?:scripts|talk)\/.+)\.ts$/,
  /packages\/(?:base|cli|cluster|compiler|diagrams|formats)\/(?!test\/).+\.[jt]s$/,
  /packages\/client\/src\/locales\/.+\.ts$/,
  /packages\/kubernetes\/(?!test\/|src\/(?:addon|entries|reading-view|slide)\/).+\.ts$/,
  /packages\/components\/src\/(?:scheduler|watch)\/.+\.ts$/,
  /packages\/live\/src\/(?!ui\/|exercises\/ui\/).+\.ts$/,
  /packages\/scenes\/src\/(?:draw|frames)\/.+\.ts$/,
]

/** Node loads them once per worker, and runs them faster than Vitest. Not in watch mode, which would miss their changes. */
function getExternalizedSources(): RegExp[] {
  const root = RegExp.escape(normalizePath(import.meta.dirname))
  return process.argv.includes('run') ? NATIVE_SOURCES.map(({ source }) => new RegExp(`${root}/${source}`)) : []
}

/**
 * Loads the builds that users get. Vitest adds the `development` condition to any configured ones, which selects
 * micromark's much slower debug build.
 */
const nodeConditionsPlugin: Plugin = {
  name: 'podium:node-conditions',
  configEnvironment(name, { resolve }) {
    if (name === 'ssr' && resolve) resolve.conditions = ['node']
  },
}

/** Test files that start another program, a server or Vite. */
const INTEGRATION_FILES = '{tests,packages/*/test}/**/*.integration.test.ts'

/** Test files that need a DOM. */
const DOM_FILES = '{tests,packages/*/test}/dom/**/*.test.ts'

/** Set by `npm run test:integration`, which runs the tests that `npm test` skips. */
const slowFiles = process.env.SLOW_FILES?.split(',') ?? []

/** Skips a project's fast tests. `--tagsFilter` would apply to every project. */
const onlySlowTestsPlugin: Plugin = {
  name: 'podium:only-slow-tests',
  configureVitest({ project: { config } }) {
    config.tagsFilter = [...(config.tagsFilter ?? []), 'slow']
  },
}

/**
 * Each file runs a browser and a server, so at most two run at once. A lower limit needs its own group, which waits for
 * the others. On two cores, all projects share one queue instead.
 */
const browserWorkers = availableParallelism() > 2 ? { maxWorkers: 2, sequence: { groupOrder: 1 } } : {}

function defineNodeProject(name: string, include: string[], exclude: string[] = []): TestProjectInlineConfiguration {
  return {
    test: {
      name,
      include,
      exclude: [...exclude, '**/node_modules/**'],
      setupFiles: ['tests/seed.ts'],
      // Reloading the sources for each file would cost a third of the CPU time.
      isolate: false,
      testTimeout: isFullRun ? 1_800_000 : 120_000,
    },
  }
}

/** Defines the project of a folder in tests/. */
function defineBrowserProject(name: string, testTimeout: number): TestProjectInlineConfiguration {
  return {
    test: {
      name,
      include: [`tests/${name}/**/*.test.ts`],
      testTimeout,
      // Building the site with its PDFs takes minutes, and much longer on a busy machine.
      hookTimeout: 1_200_000,
      isolate: false,
      // More pages with a running cluster starve each other until they time out.
      maxConcurrency: 3,
      ...browserWorkers,
    },
  }
}

export default defineConfig({
  plugins: [vue(), createYamlMessagesPlugin(), createMessageCatalogsPlugin(), nodeConditionsPlugin],
  test: {
    // By default Vitest leaves one core idle, which is half of a small machine. In a project, this would override the flag.
    maxWorkers: process.argv.some(arg => arg.startsWith('--maxWorkers')) ? undefined : availableParallelism(),
    // The compiler and the simulator allocate many short-lived objects. A larger young generation collects less often.
    execArgv: ['--max-semi-space-size=64'],
    // Timeouts only catch hangs. A busy machine can stall any test for seconds.
    testTimeout: 120_000,
    hookTimeout: 120_000,
    expect: { poll: { timeout: 60_000 } },
    // Whether this notice appears depends on the user, the system and the cache.
    env: { PODIUM_SANDBOX_NOTICE: '0' },
    tags: [
      { name: 'slow', description: 'Skipped by `npm test`, and run by `npm run test:integration`.' },
      { name: 'full', description: 'Run only by `npm run test:full`.' },
    ],
    slowTestThreshold: 5_000,
    server: { deps: { external: getExternalizedSources() } },
    projects: [
      defineNodeProject(
        'unit',
        ['{tests,packages/*/test}/**/*.test.ts'],
        [INTEGRATION_FILES, DOM_FILES, 'tests/{e2e,package,full}/**'],
      ),
      defineNodeProject('integration', [INTEGRATION_FILES]),
      { ...defineNodeProject('slow', slowFiles, [INTEGRATION_FILES]), plugins: [onlySlowTestsPlugin] },
      {
        test: {
          name: 'components',
          include: [DOM_FILES],
          setupFiles: ['tests/seed.ts', 'tests/reset-dom.ts'],
          environment: 'happy-dom',
          // Loading happy-dom, Vue and the compiler takes much longer than a file's tests.
          isolate: false,
        },
      },
      defineBrowserProject('package', 1_200_000),
      defineBrowserProject('full', 1_800_000),
      defineBrowserProject('e2e', 600_000),
    ],
  },
})
