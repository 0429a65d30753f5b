// @module-tag full
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it, onTestFinished } from 'vitest'
import { resolveProjectPath } from '#base/paths'

const SECTIONS = Array.from({ length: 150 }, (_, i) => `## Part ${i}\n\n- One\n- Two\n`)

it.skipIf(process.platform === 'win32').each([
  ['export', 'a.pptx', /^Exporting a\.pptx\.\.\. \d/m],
  ['build', 'site', /^Building .*\.\.\./m],
])('podium %s exits quietly with 130 on Ctrl-C (needs Linux or macOS)', async (command, output, started) => {
  const folder = await mkdtemp(join(tmpdir(), 'podium-interrupt-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  await mkdir(join(folder, 'tmp'))
  await writeFile(join(folder, 'a.md'), `---\ntitle: A\nlang: en\n---\n\n${SECTIONS.join('\n')}`)
  const child = spawn(process.execPath, [resolveProjectPath('bin/podium.js'), command, 'a.md', '-o', output], {
    cwd: folder,
    env: { ...process.env, TMPDIR: join(folder, 'tmp') },
    detached: true,
  })
  let stderr = ''
  child.stderr.on('data', chunk => {
    const wasStarted = started.test(stderr)
    stderr += chunk
    // A terminal signals the whole process group.
    if (!wasStarted && started.test(stderr)) process.kill(-child.pid!, 'SIGINT')
  })
  const [code] = await once(child, 'close')
  expect(stderr).not.toMatch(/error|failed|bug/i)
  expect(code).toBe(130)
  expect(await readdir(folder)).toEqual(['a.md', 'tmp'])
  expect((await readdir(join(folder, 'tmp'))).filter(name => name.startsWith('podium'))).toEqual([])
})
