import type { AddressInfo } from 'node:net'
import { createServer, request } from 'node:http'
import { text as readText } from 'node:stream/consumers'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { startCluster } from '#cluster/simulation'
import { findFreePort } from '../../cli/test/free-port.ts'
import { serveLoadBalancers } from '../src/server/load-balancers.ts'
import { serveCluster } from '../src/server/serve.ts'
import { onDemandClock, settleCluster } from './kubectl-session.ts'

const cluster = startCluster({ balancers: '127.0.0.1' })
let served: Awaited<ReturnType<typeof serveCluster>>
let balancers: ReturnType<typeof serveLoadBalancers>
let logLines: string[]

beforeEach(async () => {
  logLines = []
  served = await serveCluster(cluster, { clock: onDemandClock })
  balancers = serveLoadBalancers(served.line, message => logLines.push(message))
})
afterEach(async () => {
  balancers.close()
  await served.close()
})

function sendRequest(method: string, path: string, body?: object) {
  return new Promise(answer => {
    served.line.open({ method, path, ...(body && { body: JSON.stringify(body) }) }, { answer })
    served.line.wake()
  })
}

/** Equivalent to `kubectl create deployment` and `kubectl expose --type=LoadBalancer`. */
async function expose(name: string, port: number): Promise<void> {
  const labels = { app: name }
  const template = { metadata: { labels }, spec: { containers: [{ name, image: 'nginx:1.27.3' }] } }
  const deployment = { metadata: { name }, spec: { selector: { matchLabels: labels }, template } }
  await sendRequest('POST', '/apis/apps/v1/namespaces/default/deployments', deployment)
  const ports = [{ port, targetPort: 80 }]
  const service = { metadata: { name }, spec: { type: 'LoadBalancer', selector: labels, ports } }
  await sendRequest('POST', '/api/v1/namespaces/default/services', service)
  settleCluster(cluster)
}

/** Returns the status and body, or undefined if the connection fails. */
function fetchLocal(port: number, headers: Record<string, string> = {}) {
  return new Promise<string | undefined>(resolve => {
    request({ host: '127.0.0.1', port, headers }, response => {
      resolve(readText(response).then(text => `${response.statusCode} ${text}`))
    })
      .on('error', () => resolve(undefined))
      .end()
  })
}

it('serves a LoadBalancer Service on localhost until it is deleted', async () => {
  const port = await findFreePort()
  await expose('web', port)
  await expect.poll(() => logLines).toEqual([`Service web answers at http://127.0.0.1:${port}`])
  expect(await fetchLocal(port)).toMatch(/^200 [\s\S]*Welcome to nginx!/)
  await sendRequest('DELETE', '/api/v1/namespaces/default/services/web')
  settleCluster(cluster)
  await expect.poll(() => fetchLocal(port)).toBeUndefined()
})

it('rejects cross-site requests', async () => {
  const port = await findFreePort()
  await expose('guarded', port)
  await expect.poll(() => logLines.length).toBe(1)
  expect(await fetchLocal(port, { 'sec-fetch-site': 'cross-site' })).toMatch(/^403 /)
  expect(await fetchLocal(port, { host: 'elsewhere.example' })).toMatch(/^403 /)
})

it('suggests port-forward if the port is in use', async () => {
  const other = createServer().listen(0, '127.0.0.1')
  await new Promise(resolve => other.once('listening', resolve))
  const { port } = other.address() as AddressInfo
  await expose('late', port)
  const line = `Service late: http://127.0.0.1:${port}: the port is already in use. Instead: kubectl port-forward -n default service/late :${port}`
  await expect.poll(() => logLines).toContain(line)
  other.close()
})
