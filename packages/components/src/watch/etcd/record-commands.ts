import type { EtcdInput } from './etcd-input.ts'
import type { EtcdSession } from './etcdctl/run-etcdctl.ts'
import type { EtcdAction, EtcdRecording, EtcdStep } from './recording-types.ts'
import { createEtcdServer } from '#cluster/etcd'
import { SceneInputError } from '#scenes/input'
import { getMaxSteps } from '#scenes/slide'
import { decodeKeyValue } from './byte-strings.ts'
import { createEtcdWatchClient } from './etcd-watch-client.ts'
import { createEtcdShell } from './etcdctl/etcd-shell.ts'
import { getLeaseName, isUnnamed } from './etcdctl/lease-names.ts'

function rethrowAt(path: string, error: unknown): never {
  throw error instanceof SceneInputError
    ? new SceneInputError(`${path}: ${error.message.replaceAll('\n', ' ')}`)
    : error
}

function checkStepCount(count: number): void {
  const max = getMaxSteps('etcd-watch')
  if (count === 0) throw new SceneInputError('writes: nothing happens. Add a command such as "etcdctl put foo bar"')
  if (count > max) throw new SceneInputError(`writes: ${count} steps, but the limit is ${max}. Move commands to setup`)
}

/** Runs the commands on an empty etcd, and records what it stores and sends. @throws SceneInputError */
export async function recordCommands({ watchers, setup, writes }: EtcdInput): Promise<EtcdRecording> {
  const server = createEtcdServer()
  const session: EtcdSession = { server, leases: [], now: 0 }
  const run = createEtcdShell(session)
  for (const [index, text] of setup.entries())
    await run(text, () => {}).catch(error => rethrowAt(`setup[${index}]`, error))

  const clients = watchers.map((watcher, index) => createEtcdWatchClient(server, watcher, String(index)))
  const steps: EtcdStep[] = []
  let { revision } = server.store

  function addStep(action: EtcdAction, command: string, writeIndex?: number): void {
    const changes = server.store.log.filter(({ modRevision }) => modRevision > revision)
    const deliveries = clients.map(client => client.receive(changes))
    revision = server.store.revision
    steps.push({
      command,
      writeIndex,
      time: session.now,
      action,
      revision,
      changes: changes.map(decodeKeyValue),
      deliveries,
    })
  }

  function updateWatches(write: number): void {
    const requested = clients.map(client => client.connect(write))
    if (requested.includes(true)) addStep({ type: 'watch' }, '')
    for (const client of clients) client.disconnect(write)
  }

  for (const [index, text] of writes.entries()) {
    updateWatches(index + 1)
    await run(text, (action, command) => addStep(action, command, index)).catch(error =>
      rethrowAt(`writes[${index}]`, error),
    )
  }
  updateWatches(writes.length + 1)

  checkStepCount(steps.length)
  if (session.leases.some(lease => lease.isSkipped && isUnnamed(lease)))
    throw new SceneInputError('writes: a pasted ID could mean several leases. Remove the unused "lease grant"')

  return {
    steps,
    leaseNames: Object.fromEntries(session.leases.map(lease => [lease.id, getLeaseName(lease)])),
  }
}
