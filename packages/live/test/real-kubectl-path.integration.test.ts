import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it, onTestFinished, vi } from 'vitest'
import { serveCluster } from '../src/server/serve.ts'
import { createTestCluster, onDemandClock } from './kubectl-session.ts'
import { createKubectlRunner, KUBECTL_PATH } from './real-kubectl.ts'

const canMockKubectl = process.platform !== 'win32' && KUBECTL_PATH === 'kubectl'

it.runIf(canMockKubectl)('runs the kubectl on the PATH (needs sh, and KUBECTL unset)', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'podium-test-'))
  const served = await serveCluster(createTestCluster(), { clock: onDemandClock })
  const kubectl = createKubectlRunner(served)
  onTestFinished(async () => {
    vi.unstubAllEnvs()
    kubectl.close()
    await served.close()
    await rm(folder, { recursive: true })
  })

  // It waits for the end of its input, so that the runner never writes to a closed pipe.
  await writeFile(join(folder, 'kubectl'), '#!/bin/sh\nread input\necho "mock $1"\n', { mode: 0o755 })
  vi.stubEnv('PATH', folder)

  expect(await kubectl.run({ line: 'version' })).toMatchObject({ output: 'mock version\n', code: 0 })
})
