import { spawnSync } from 'node:child_process'
import { chmodSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '../../src/paths.ts'
import { createProject } from '../cli/run-podium.ts'

const readText = (file: string) => readFileSync(resolveProjectPath(file), 'utf8')

it.skipIf(process.platform === 'win32').each(['start', 'test'])(
  'installs the dependencies for npm %s with ignore-scripts (needs Linux or macOS)',
  script => {
    const folder = createProject({
      'package.json': readText('package.json'),
      'scripts/ensure-installed.js': readText('scripts/ensure-installed.js'),
      // npm puts this folder on a script's PATH.
      'node_modules/.bin/npm': '#!/bin/sh\necho "mock npm $1"\nexit 7\n',
    })
    chmodSync(join(folder, 'node_modules/.bin/npm'), 0o755)

    const result = spawnSync('npm', [script, '--ignore-scripts'], { cwd: folder, encoding: 'utf8' })
    expect(result).toMatchObject({ status: 7, stdout: expect.stringContaining('mock npm install') })
  },
)

it('packs with scripts in the guide, because the bundle would be stale without them', () => {
  const commands = readText('docs/guide/getting-started.md').match(/npm pack[^`\n]*/g)!
  expect(commands.filter(command => !command.includes('--ignore-scripts=false'))).toEqual([])
})
