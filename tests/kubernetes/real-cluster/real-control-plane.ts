/** A real etcd, API server, scheduler and controller manager on loopback. */
import type { ChildProcess } from 'node:child_process'
import type { IncomingMessage } from 'node:http'
import { execFile, spawn, spawnSync } from 'node:child_process'
import { generateKeyPairSync, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { request } from 'node:https'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { promisify } from 'node:util'
import { vi } from 'vitest'
import { findFreePort } from '../../../packages/cli/test/free-port.ts'
import { findEtcd, startEtcd, stopEtcd } from '../../../packages/cluster/test/etcd/real-etcd.ts'

export type RealControlPlane = Awaited<ReturnType<typeof startControlPlane>>

const PROGRAMS = ['kube-apiserver', 'kube-scheduler', 'kube-controller-manager', 'kubectl']
const STARTUP = { timeout: 180_000, interval: 250 }

export function hasControlPlane(): boolean {
  return findEtcd() !== undefined && PROGRAMS.every(program => !spawnSync(program, ['--help']).error)
}

function writeCredentials(folder: string, port: number, token: string): void {
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
  const kubeconfig = {
    'apiVersion': 'v1',
    'kind': 'Config',
    'clusters': [
      { name: 'real', cluster: { 'server': `https://127.0.0.1:${port}`, 'certificate-authority': 'apiserver.crt' } },
    ],
    'users': [{ name: 'admin', user: { token } }],
    'contexts': [{ name: 'real', context: { cluster: 'real', user: 'admin' } }],
    'current-context': 'real',
  }

  writeFileSync(join(folder, 'accounts.key'), privateKey.export({ type: 'pkcs1', format: 'pem' }))
  writeFileSync(join(folder, 'tokens.csv'), `${token},admin,admin,system:masters\n`)
  writeFileSync(join(folder, 'kubeconfig'), JSON.stringify(kubeconfig))
}

function listApiServerFlags(port: number, etcdPort: number): string[] {
  return [
    `--etcd-servers=http://127.0.0.1:${etcdPort}`,
    `--secure-port=${port}`,
    '--bind-address=127.0.0.1',
    '--advertise-address=127.0.0.1',
    // The reconciler refuses a loopback address.
    '--endpoint-reconciler-type=none',
    '--cert-dir=.',
    '--token-auth-file=tokens.csv',
    '--service-account-issuer=https://127.0.0.1',
    '--service-account-key-file=accounts.key',
    '--service-account-signing-key-file=accounts.key',
  ]
}

async function stopProcess(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return

  child.kill('SIGKILL')
  await once(child, 'exit')
}

export async function startControlPlane() {
  const folder = mkdtempSync(join(tmpdir(), 'podium-control-plane-'))
  const etcd = await startEtcd(findEtcd()!)
  const port = await findFreePort()
  const token = randomUUID()
  const children = new Map<string, ChildProcess>()

  function startProgram(program: string, flags: string[]): void {
    children.set(program, spawn(program, flags, { cwd: folder, stdio: 'ignore' }))
  }

  /** Resolves when the headers arrive, so that a watch can be read as a stream. */
  async function open(method: string, path: string, body?: unknown): Promise<IncomingMessage> {
    const type = method === 'PATCH' ? 'application/strategic-merge-patch+json' : 'application/json'
    const text = body === undefined ? '' : JSON.stringify(body)
    const headers = { 'authorization': `Bearer ${token}`, 'content-type': type, 'content-length': text.length }
    const ca = readFileSync(join(folder, 'apiserver.crt'))

    const [response] = await once(request({ host: '127.0.0.1', port, method, path, headers, ca }).end(text), 'response')
    return response
  }

  async function send(method: string, path: string, body?: unknown): Promise<any> {
    return json(await open(method, path, body))
  }

  async function runKubectl(command: string, files: Record<string, string> = {}): Promise<void> {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)

    const flags = ['--kubeconfig=kubeconfig', '--cache-dir=cache']
    await promisify(execFile)('kubectl', [...flags, ...command.split(' ').slice(1)], { cwd: folder })
  }

  async function startApiServer(): Promise<void> {
    startProgram('kube-apiserver', listApiServerFlags(port, etcd.port))
    await vi.waitFor(() => runKubectl('kubectl get --raw /readyz'), STARTUP)
  }

  async function startControllers(): Promise<void> {
    const flags = ['--kubeconfig=kubeconfig', '--leader-elect=false', '--secure-port=0']
    startProgram('kube-scheduler', flags)
    // The stand-in kubelets send no heartbeats.
    startProgram('kube-controller-manager', [...flags, '--node-monitor-grace-period=1h'])
    await vi.waitFor(() => runKubectl('kubectl get serviceaccount default'), STARTUP)
  }

  async function stop(): Promise<void> {
    await Promise.all([...children.values()].map(stopProcess))
    await stopEtcd(etcd)
    rmSync(folder, { recursive: true, force: true })
  }

  writeCredentials(folder, port, token)

  const stopApiServer = () => stopProcess(children.get('kube-apiserver')!)
  return { open, send, runKubectl, startApiServer, stopApiServer, startControllers, stop }
}
