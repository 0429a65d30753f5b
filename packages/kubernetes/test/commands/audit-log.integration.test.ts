import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { gzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { createProject, PODIUM_CLI } from '../../../cli/test/run-podium.ts'
import { createEvent } from './audit-event.ts'

const POD = { kind: 'Pod', spec: { nodeName: 'node-1', containers: [{ name: 'web', image: 'nginx:1.27' }] } }

function createLog(second: number): string {
  return `${JSON.stringify(createEvent(second, 'create', `pods/web-${second}`, { requestObject: POD }))}\n`
}

it('merges repeated options, folders, extra arguments and standard input', () => {
  const folder = createProject({ 'a.log': createLog(10), 'b.log': createLog(20) })
  mkdirSync(join(folder, 'export/stream'), { recursive: true })
  writeFileSync(join(folder, 'export/stream/000000.gz'), gzipSync(createLog(0)))

  const args = 'recording all.story --from-audit - --from-audit export --from-audit a.log b.log'.split(' ')
  const { stdout, stderr, status } = spawnSync(process.execPath, [PODIUM_CLI, ...args], {
    cwd: folder,
    input: gzipSync(createLog(30)),
    encoding: 'utf8',
  })
  expect(status, stderr).toBe(0)
  expect(stdout.match(/web-\d+/g)).toEqual(['web-0', 'web-10', 'web-20', 'web-30'])
})
