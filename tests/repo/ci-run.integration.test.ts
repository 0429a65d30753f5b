// @module-tag full
import { spawnSync } from 'node:child_process'
import { chmodSync, readdirSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import process from 'node:process'
import { describe, expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { createProject } from '../../packages/cli/test/run-podium.ts'

/** Only prints what it runs. */
const MOCK_NPM = `#!/bin/sh
[ "$1" = ci ] || echo "ran $2, as: $*"
[ "\${2:-$1}" != "$FAILING_SCRIPT" ]
`

/** The package suite and the browser suite each end only after the other has started. */
const WAITING_NPM = `#!/bin/sh
cd "$(dirname "$0")"
touch "started-$2"
case $2 in test:package | test:e2e) ;; *) exit 0 ;; esac
for _ in $(seq 60); do
  [ -e started-test:package ] && [ -e started-test:e2e ] && exit 0
  sleep 1
done
exit 1
`

/** Runs `.ci/run` as an ordinary user who can install nothing. */
function runCi(scripts: string[], failingScript = '', npm = MOCK_NPM) {
  const programs = createProject({
    id: '#!/bin/sh\necho 1000\n',
    kubectl: '#!/bin/sh\necho "Client Version: v1.20.0"\n',
    micromamba: '#!/bin/sh\nexit 1\n',
    node: '#!/bin/sh\necho "node $*"\n',
    npm,
  })
  for (const name of readdirSync(programs)) chmodSync(join(programs, name), 0o755)

  const env = { PATH: programs + delimiter + process.env.PATH, FAILING_SCRIPT: failingScript, CI: 'true' }
  const args = [resolveProjectPath('.ci/run'), ...scripts]
  const { status, stdout, stderr } = spawnSync('bash', args, { env, encoding: 'utf8' })
  return { status, stdout, stderr, ran: stdout.match(/(?<=^ran )[^,]+/gm)?.sort() }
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

  it('runs nothing if npm ci fails', () => {
    expect(runCi([], 'ci')).toMatchObject({ status: 1, ran: undefined })
  })

  it.each(['test:integration', 'test:package'])('runs the other slow suites if %s fails', script => {
    expect(runCi([], script)).toMatchObject({ status: 1, ran: ALL })
  })

  it('builds the bundle before the slow suites', () => {
    expect(runCi(['test:e2e', 'test:package']).stdout).toMatch(/^node .* scripts\/build-package\.ts\nran /)
  })

  it('runs the package suite beside the others', () => {
    expect(runCi([], '', WAITING_NPM).status).toBe(0)
  })

  it("doesn't take an option for a script that passes", () => {
    expect(runCi(['--help'])).toMatchObject({ status: 1, ran: undefined })
  })

  it('installs kubectl only for the full suite', () => {
    expect(runCi([]).stderr).toBe('')
    expect(runCi(['test:full:scenes']).stderr).toContain('Could not install kubernetes-client=1.34')
  })

  it('ends with the skipped and the failed tests', () => {
    const npm = `#!/bin/sh\n[ "$1" = ci ] || printf 'FAIL frogs\\nSKIP toads\\n' >> "$TEST_REPORT_FILE"\n`
    expect(runCi(['test'], '', npm).stdout).toMatch(/^SKIP toads\nFAIL frogs\ninstalled in \d+ s\ntest passed in /)
  })

  it.each([
    ['needs pandoc', 1],
    ['needs kubectl 1.34', 1],
    ['needs POSIX permissions', 0],
  ])('fails only if a skipped test lacks a program: %s', (reason, status) => {
    const npm = `#!/bin/sh\n[ "$1" = ci ] || echo 'SKIP frogs: ${reason}' >> "$TEST_REPORT_FILE"\n`
    expect(runCi(['test'], '', npm).status).toBe(status)
  })

  it('runs one part of the full suite', () => {
    const { status, stdout } = runCi(['test:full:privacy'])
    expect(stdout).toContain('as: run test:full -- --part privacy\n')
    expect(status).toBe(0)
    expect(runCi(['test:full:privacy'], 'test:full').status).toBe(1)
  })
})
