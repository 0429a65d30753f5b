import { once } from 'node:events'
import { readdirSync } from 'node:fs'
import { expect, it, onTestFinished } from 'vitest'
import { projectRoot } from '#base/paths'
import { startSlidev } from '../../src/slidev/slidev-process.ts'
import { createProject } from '../run-podium.ts'

it('loads the setups while Slidev waits for its deck', async () => {
  const folder = createProject({})
  const slidev = startSlidev(['--version'], {
    cwd: projectRoot,
    env: { TMPDIR: folder, TEMP: folder },
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    waitsForDeck: true,
  })
  onTestFinished(() => void slidev.kill('SIGKILL'))

  // The last step fills jiti's cache, so none before it has failed.
  const listFiles = () => readdirSync(folder, { recursive: true }).join()
  await expect.poll(listFiles, { timeout: 100_000 }).toContain('shiki-setup')

  slidev.send('compiled')
  expect(await once(slidev, 'exit')).toEqual([0, null])
})
