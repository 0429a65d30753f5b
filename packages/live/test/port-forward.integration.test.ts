// @module-tag full
/** Streaming commands of a real kubectl: port-forward, cp, exec and attach. */
import { Buffer } from 'node:buffer'
import { spawn } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startCluster } from '#cluster/simulation'
import { serveCluster } from '../src/server/serve.ts'
import { onDemandClock, settleCluster } from './kubectl-session.ts'
import { createKubectlEnv, createKubectlRunner, hasKubectlSince, KUBECTL_PATH } from './real-kubectl.ts'

describe.runIf(hasKubectlSince(31))('a real kubectl (needs kubectl 1.31)', () => {
  const cluster = startCluster()
  let served: Awaited<ReturnType<typeof serveCluster>>
  let kubectl: ReturnType<typeof createKubectlRunner>

  beforeAll(async () => {
    served = await serveCluster(cluster, { clock: onDemandClock })
    kubectl = createKubectlRunner(served)
    await kubectl.run({ line: 'create deployment web --image=nginx:1.27.3' })
    await kubectl.run({ line: 'run box --image=busybox -- sleep infinity' })
    settleCluster(cluster)
  })
  afterAll(async () => {
    kubectl.close()
    await served.close()
  })

  /** Forwards a free local port to the pod and requests these paths. */
  async function forwardAndFetch(
    port: number,
    ...paths: string[]
  ): Promise<{ answers: (string | undefined)[]; said: string }> {
    const child = spawn(KUBECTL_PATH, ['port-forward', 'deploy/web', `:${port}`], {
      env: createKubectlEnv(kubectl.home, join(kubectl.home, 'config')),
    })
    let said = ''
    const local = await new Promise<string>(resolve =>
      [child.stdout, child.stderr].forEach(stream =>
        stream.on('data', (data: Buffer) => {
          said += data
          const [, found] = /Forwarding from 127.0.0.1:(\d+)/.exec(said) ?? []
          if (found) resolve(found)
        }),
      ),
    )
    const answers: (string | undefined)[] = []
    for (const path of paths)
      answers.push(
        await fetch(`http://127.0.0.1:${local}${path}`).then(
          async response => `${response.status} ${await response.text()}`,
          () => undefined,
        ),
      )
    if (!answers.at(-1) && child.exitCode === null) await new Promise(resolve => child.on('close', resolve))
    child.kill()
    return { answers, said }
  }

  it('forwards a port for several requests', async () => {
    const { answers } = await forwardAndFetch(80, '/', '/nothing', '/index.html')
    expect(answers.map(answer => answer?.match(/^\d+|<title>.*<\/title>/g))).toEqual([
      ['200', '<title>Welcome to nginx!</title>'],
      ['404', '<title>404 Not Found</title>'],
      ['200', '<title>Welcome to nginx!</title>'],
    ])
  }, 60_000)

  it('reports a refused connection', async () => {
    const { answers, said } = await forwardAndFetch(81, '/')
    expect(answers).toEqual([undefined])
    expect(said).toMatch(/an error occurred forwarding \d+ -> 81: .*connection refused/)
  }, 60_000)

  it('copies text files and folders to and from a container', async () => {
    const text = 'one é\ntwo'
    writeFileSync(join(kubectl.home, 'note.txt'), text)
    await kubectl.run({ line: 'cp note.txt box:/tmp/note.txt' })
    expect((await kubectl.run({ line: 'exec box -- cat /tmp/note.txt' })).output).toBe(text)
    await kubectl.run({ line: 'cp box:/tmp back' })
    expect(readFileSync(join(kubectl.home, 'back/note.txt'), 'utf8')).toBe(text)
  }, 60_000)

  it('copies a binary file to and from a pod unchanged', async () => {
    const image = Buffer.from([137, 80, 78, 71, 0, 255, 254])
    writeFileSync(join(kubectl.home, 'picture'), image)
    await kubectl.run({ line: 'cp picture box:/tmp/picture' })
    await kubectl.run({ line: 'cp box:/tmp/picture copy' })
    expect(readFileSync(join(kubectl.home, 'copy'))).toEqual(image)
  }, 60_000)

  it('applies the permissions of the `--as` user to streaming commands', async () => {
    await kubectl.run({ line: 'create role viewer --verb=get --resource=pods' })
    await kubectl.run({ line: 'create rolebinding viewer --role=viewer --user=alice' })
    await kubectl.run({ line: 'create rolebinding editor --clusterrole=edit --user=bob' })
    settleCluster(cluster)
    for (const [line, expectedError] of [
      ['logs -f box', 'get resource "pods/log"'],
      ['exec box -- hostname', 'create resource "pods/exec"'],
      ['attach box', 'create resource "pods/attach"'],
      ['port-forward box :80', 'create resource "pods/portforward"'],
    ]) {
      const { code, errors } = await kubectl.run({ line: `--as=alice ${line}` })
      expect(errors, line).toContain(`User "alice" cannot ${expectedError}`)
      expect(code, line).toBe(1)
    }
    expect(await kubectl.run({ line: '--as=bob exec box -- hostname' })).toMatchObject({ code: 0, output: 'box\n' })
  })
})
