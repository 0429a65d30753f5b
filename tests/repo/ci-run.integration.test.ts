import { spawnSync } from 'node:child_process'
import { chmodSync, readdirSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import process from 'node:process'
import { describe, expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { createProject } from '../../packages/cli/test/run-podium.ts'

/** Runs `.ci/run` as an ordinary user who can install nothing, with an `npm` that only prints what it runs. */
function runCi(scripts: string[], failingScript = '') {
  const programs = createProject({
    id: '#!/bin/sh\necho 1000\n',
    micromamba: '#!/bin/sh\nexit 1\n',
    node: '#!/bin/sh\nexit 0\n',
    npm: `#!/bin/sh\n[ "$1" = ci ] && exit\necho "ran $2, as: $*"\n[ "$2" != "${failingScript}" ]\n`,
  })
  for (const name of readdirSync(programs)) chmodSync(join(programs, name), 0o755)

  const env = { PATH: programs + delimiter + process.env.PATH }
  const { status, stdout } = spawnSync('bash', [resolveProjectPath('.ci/run'), ...scripts], { env, encoding: 'utf8' })
  return { status, stdout, ran: stdout.match(/(?<=^ran )[^,]+/gm)?.sort() }
}

describe.runIf(process.platform !== 'win32')('.ci/run (needs Bash)', () => {
  const ALL = ['check', 'test', 'test:e2e', 'test:integration', 'test:package']

  it('runs the static checks and every suite', () => {
    expect(runCi([])).toMatchObject({ status: 0, ran: ALL })
  })

  it.each(['check', 'test'])('starts no slow suite if %s fails', script => {
    const result = runCi([], script)
    expect(result).toMatchObject({ status: 1, ran: ['check', 'test'] })
    expect(result.stdout).toContain('test:e2e not run')
  })

  it('runs the other slow suites if one fails', () => {
    expect(runCi([], 'test:integration')).toMatchObject({ status: 1, ran: ALL })
  })

  it("doesn't take an option for a script that passes", () => {
    expect(runCi(['--help'])).toMatchObject({ status: 1, ran: undefined })
  })

  it('runs one part of the full suite', () => {
    const { status, stdout } = runCi(['test:full:privacy'])
    expect(stdout).toContain('as: run test:full -- --part privacy\n')
    expect(status).toBe(0)
    expect(runCi(['test:full:privacy'], 'test:full').status).toBe(1)
  })
})
