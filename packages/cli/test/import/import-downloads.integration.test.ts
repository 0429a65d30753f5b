import type { RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync, readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import process from 'node:process'
import { expect, it, onTestFinished } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { createNotebook } from '../../../formats/test/converters/helpers.ts'
import { createProject, PODIUM_CLI, readProject } from '../run-podium.ts'

const PNG = readFileSync(resolveProjectPath('tests/fixtures/articles/red.png'))

/** Imports a notebook into a new folder. `HOST` in its text is a local server. */
async function startImport(text: string, listener: RequestListener) {
  const server = createServer(listener).listen(0, '127.0.0.1')
  onTestFinished(() => server.close().closeAllConnections())
  await once(server, 'listening')

  const source = text.replaceAll('HOST', `http://127.0.0.1:${(server.address() as AddressInfo).port}`)
  const folder = createProject({ 'a.ipynb': createNotebook([{ cell_type: 'markdown', source }]) })
  const child = spawn(process.execPath, [PODIUM_CLI, 'import', 'a.ipynb', '-o', 'new/', '--download-images'], {
    cwd: folder,
    env: { ...process.env, PODIUM_ALLOW_PRIVATE_HOSTS: '1' },
    stdio: 'ignore',
  })
  return { folder, child, exit: once(child, 'exit') }
}

it("downloads a document's public images only", async () => {
  const requests: unknown[] = []
  const text = '# A\n\n![](HOST/a.png)\n\n## Exam\n\n<!-- slide: hide -->\n\n![](HOST/exam.png)'
  const { folder, exit } = await startImport(text, (request, response) => {
    requests.push(request.url)
    response.end(PNG)
  })

  expect(await exit).toEqual([0, null])
  expect(requests).toEqual(['/a.png'])
  expect(readProject(folder)['new/a.md']).toContain('![](a-images/image-1.png)')
})

it.skipIf(process.platform === 'win32')('leaves nothing behind after Ctrl-C (needs signals)', async () => {
  const { folder, child, exit } = await startImport('![](HOST/a.png)\n\n![](HOST/b.png)', (request, response) => {
    if (request.url === '/a.png') response.end(PNG)
    else child.kill('SIGINT')
  })

  expect(await exit).toEqual([130, null])
  expect(readdirSync(folder)).toEqual(['a.ipynb'])
})
