import type { RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Unstructured } from '#cluster/apiserver'
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { createServer as createSecureServer } from 'node:https'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { resolveTarget } from '../src/real-cluster/kubectl-proxy.ts'
import { assertReadable, watchCluster } from '../src/real-cluster/list-watch.ts'
import { createStepBuilder } from '../src/real-cluster/step-builder.ts'
import { createSelfSignedCertificate } from '../src/server/self-signed-certificate.ts'

function createDeployment(name: string, replicas: number, namespace = 'default'): Unstructured {
  return {
    kind: 'Deployment',
    metadata: { name, namespace, resourceVersion: '1' },
    spec: { replicas },
  }
}
function createScaleChange(name: string, by?: string) {
  return {
    type: 'MODIFIED' as const,
    resource: 'deployments',
    before: createDeployment(name, 1),
    object: createDeployment(name, 2),
    ...(by && { by }),
  }
}

const homes: string[] = []
afterEach(() => {
  vi.unstubAllEnvs()
  homes.splice(0).forEach(home => rmSync(home, { recursive: true }))
})

it('makes one step per writer, however many changes are queued', () => {
  const names = Array.from({ length: 200 }, (_, at) => `web-${at}`)
  const builder = createStepBuilder('default')
  builder.list(
    'Deployment',
    names.map(name => createDeployment(name, 1)),
  )
  builder.push([createScaleChange('web-0', 'client'), createScaleChange('web-1', 'Helm'), createScaleChange('web-2')])
  expect(builder.next()).toMatchObject({
    summary: 'client → Deployment/web-0',
    content: { messages: [{ kind: 'writes', from: 'kubectl', to: 'Deployment/web-0' }] },
  })
  expect(builder.next()!.summary).toBe('Helm → Deployment/web-1')
  expect(builder.next()).toMatchObject({ summary: '? → Deployment/web-2', content: { messages: [] } })
  expect(builder.next()).toBeUndefined()
  builder.push(names.slice(3).map((name, at) => createScaleChange(name, at % 2 ? 'client' : 'deployment-controller')))
  const summaries = names.slice(3).map(() => builder.next()!.summary)
  expect(summaries).toEqual(
    names.slice(3).map((name, at) => `${at % 2 ? 'client' : 'deployment-controller'} → Deployment/${name}`),
  )
  expect(builder.next()).toBeUndefined()
})

it('shows the trigger of a write, and attributes a pod deletion from its event', () => {
  const pod = (change: Unstructured): Unstructured => ({
    kind: 'Pod',
    metadata: { name: 'web-0', namespace: 'default', uid: 'p', resourceVersion: '2' },
    spec: {},
    ...change,
  })
  const builder = createStepBuilder('default')
  const [waiting, bound] = [pod({}), pod({ spec: { nodeName: 'node-1' } })]
  builder.push([
    { type: 'ADDED', resource: 'pods', object: waiting, by: 'client' },
    { type: 'MODIFIED', resource: 'pods', before: waiting, object: bound, by: 'kube-scheduler' },
  ])
  expect(builder.next()!.action).toBe('+ Pod/web-0')
  expect(builder.next()!.content.messages).toMatchObject([
    { kind: 'wakes', from: 'Pod/web-0', to: 'kube-scheduler' },
    { kind: 'writes', from: 'kube-scheduler', to: 'Pod/web-0' },
  ])
  builder.push([
    { type: 'DELETED', resource: 'pods', before: bound, object: bound },
    {
      type: 'ADDED',
      resource: 'events',
      object: {
        kind: 'Event',
        metadata: {},
        reason: 'SuccessfulDelete',
        message: 'delete Pod web-0 in StatefulSet web successful',
        source: { component: 'statefulset-controller' },
      },
    },
  ])
  expect(builder.next()!.summary).toBe('statefulset-controller → Pod/web-0')
})

it('waits until a writer has finished, and shows a changed image', () => {
  const [before, object] = ['nginx:1.25', 'registry.example/a/nginx:1.26'].map(image => ({
    ...createDeployment('web', 3),
    spec: { replicas: 3, template: { spec: { containers: [{ image }] } } },
  }))
  const builder = createStepBuilder('default')
  builder.list('Deployment', [before!])
  builder.push([{ type: 'MODIFIED', resource: 'deployments', before: before!, object: object!, by: 'kubectl' }], 1_000)
  expect(builder.next(last => last < 500)).toBeUndefined()
  expect(builder.next(last => last < 1_500)!.content.cards).toMatchObject([
    { also: { text: 'nginx:1.26' }, by: 'kubectl' },
  ])
})

it('shows each warning once, verbatim', () => {
  const event = (message: string): Unstructured => ({
    kind: 'Event',
    type: 'Warning',
    metadata: {},
    message,
    source: { component: 'kubelet' },
    involvedObject: { kind: 'Pod', name: 'a' },
  })
  const builder = createStepBuilder('default')
  builder.push(
    ['Back-off', 'Back-off', 'Failed'].map(message => ({ type: 'ADDED', resource: 'events', object: event(message) })),
  )
  expect([builder.next(), builder.next(), builder.next()].map(step => step?.summary)).toEqual([
    'kubelet · Pod/a · Back-off',
    'kubelet · Pod/a · Failed',
    undefined,
  ])
})

it('distinguishes objects with the same name in different namespaces', () => {
  const builder = createStepBuilder('default')
  builder.list('Deployment', [createDeployment('web', 1), createDeployment('web', 1, 'shop')])
  expect(builder.now().content.cards!.map(({ id }) => id)).toEqual(['Deployment/web', 'Deployment/shop/web'])
})

/** Starts a mock API server and points KUBECONFIG at it. Without `user`, it uses plain HTTP and no credentials. */
async function startMockCluster(answer: RequestListener, user?: Unstructured) {
  const home = mkdtempSync(join(tmpdir(), 'podium-reader-'))
  homes.push(home)
  const server = user ? createSecureServer(await createSelfSignedCertificate(1), answer) : createServer(answer)
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  const config = join(home, 'config')
  writeFileSync(
    config,
    JSON.stringify({
      'apiVersion': 'v1',
      'kind': 'Config',
      'current-context': 'mock',
      'clusters': [
        {
          name: 'mock',
          cluster: {
            'server': `http${user ? 's' : ''}://127.0.0.1:${(server.address() as AddressInfo).port}`,
            'insecure-skip-tls-verify': true,
          },
        },
      ],
      'users': user ? [{ name: 'me', user }] : [],
      'contexts': [{ name: 'mock', context: { cluster: 'mock', user: user ? 'me' : '', namespace: 'shop' } }],
    }),
  )
  vi.stubEnv('KUBECONFIG', config)
  return {
    home,
    stop() {
      server.closeAllConnections()
      server.close()
    },
  }
}

const empty = '{"metadata":{"resourceVersion":"5"},"items":[]}'

it('reports forbidden resources, and relists after an expired watch', async () => {
  let lists = 0
  const { stop: stopServer } = await startMockCluster(({ url = '', method }, response) => {
    expect(method).toBe('GET')
    const isWatch = url.includes('watch=1')
    if (url.includes('/nodes')) return void response.writeHead(403).end('{}')
    if (url.includes('/pods') && !isWatch) lists += 1
    if (isWatch && url.includes('/pods')) return void response.end('{"type":"ERROR","object":{"code":410}}\n')
    if (isWatch) return response.flushHeaders()
    response.end(empty)
  })
  const stop = new AbortController()
  const missing: (readonly string[])[] = []
  const target = await resolveTarget()
  expect(target).toEqual({ context: 'mock', namespace: 'shop' })
  const ended = watchCluster(
    target,
    { onList: () => {}, onChanges: () => {}, onReady: names => missing.push(names), onError: why => expect.fail(why) },
    stop.signal,
  )
  await vi.waitFor(() => expect(lists).toBeGreaterThan(1), 20_000)
  expect(missing).toEqual([['nodes']])
  stop.abort()
  await ended
  stopServer()
})

it('reports each setup problem in one line with a fix', { timeout: 120_000 }, async () => {
  const { home, stop } = await startMockCluster(({ url = '' }, response) =>
    url.includes('/pods') ? response.writeHead(403).end('{}') : response.end(empty),
  )
  await expect(resolveTarget({ context: 'nowhere' })).rejects.toThrow(
    /^--context nowhere: unknown context. Run "kubectl config get-contexts" to list them$/,
  )
  await expect(assertReadable(await resolveTarget())).rejects.toThrow(
    /^mock: you aren't allowed to list pods in namespace shop. Choose another with --namespace.*$/,
  )
  await expect(assertReadable(await resolveTarget({ isWhole: true }))).rejects.toThrow(
    /^mock: you aren't allowed to list pods in all namespaces. Remove --all-namespaces.*$/,
  )
  stop()
  await expect(assertReadable(await resolveTarget())).rejects.toThrow(/^mock isn't responding \(.*\)\. Start it, .*$/)
  writeFileSync(join(home, 'none'), 'apiVersion: v1\nkind: Config\n')
  vi.stubEnv('KUBECONFIG', join(home, 'none'))
  await expect(resolveTarget()).rejects.toThrow(/^kubectl has no current context\. .*$/)
  vi.stubEnv('PATH', home)
  await expect(resolveTarget()).rejects.toThrow(/^kubectl was not found in PATH\. .*$/)
})

it('reports login failures with the messages of kubectl and the credential plugin', { timeout: 120_000 }, async () => {
  // After a stall, Node reads the response before the plugin's stderr.
  const stall = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100)
  subscribe('undici:request:bodySent', stall)
  onTestFinished(() => void unsubscribe('undici:request:bodySent', stall))

  const login = join(mkdtempSync(join(tmpdir(), 'podium-login-')), 'login')
  homes.push(dirname(login))
  writeFileSync(login, '#!/bin/sh\necho "The session has expired: run login again" >&2\nexit 255\n', { mode: 0o700 })
  const refuse: RequestListener = (_, response) =>
    response
      .writeHead(401, { 'content-type': 'application/json' })
      .end('{"kind":"Status","message":"token has expired","code":401}')
  const { stop } = await startMockCluster(refuse, {
    exec: { apiVersion: 'client.authentication.k8s.io/v1', command: login, interactiveMode: 'Never' },
  })
  await expect(assertReadable(await resolveTarget())).rejects.toThrow(
    /^mock can't be read \(getting credentials: .* exit code 255: The session has expired: run login again\): check that "kubectl --context mock get pods" works$/,
  )
  stop()
  const { home, stop: stopOther } = await startMockCluster(refuse, { token: 'old' })
  await expect(assertReadable(await resolveTarget())).rejects.toThrow(
    /^mock can't be read \(token has expired\): check that .*$/,
  )
  stopOther()
  writeFileSync(join(home, 'broken'), 'clusters: [')
  vi.stubEnv('KUBECONFIG', join(home, 'broken'))
  await expect(resolveTarget()).rejects.toThrow(/^kubectl: error loading config file .*broken.*$/)
})
