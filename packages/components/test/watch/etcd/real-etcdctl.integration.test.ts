// @module-tag full
import type { SpawnSyncReturns } from 'node:child_process'
import { Buffer } from 'node:buffer'
import { spawnSync } from 'node:child_process'
import process from 'node:process'
import { expect, it, onTestFinished } from 'vitest'
import {
  closeRealWatch,
  findEtcd,
  openRealWatch,
  startEtcd,
  stopEtcd,
} from '../../../../cluster/test/etcd/real-etcd.ts'
import { recordEtcdWrites } from '../../../src/watch/etcd/index.ts'

interface GatewayEvent {
  type?: 'DELETE'
  kv: { key: string; value?: string; mod_revision: string; lease?: string }
}

const program = spawnSync('etcdctl', ['version']).status === 0 ? findEtcd() : undefined
if (!program) console.log('real etcdctl: skipped: etcd or etcdctl is missing (Debian: etcd-server, etcd-client)')

const compare = (comparison: string) => `etcdctl txn <<<'${comparison}\n\nput result yes\n\nput result no\n\n'`
/** Stores a command's output, so that the history compares that too. */
const capture = (command: string) => `OUT=$(${command}); etcdctl put output "$OUT"`

const KEYS = [
  'ETCDCTL_API=3 etcdctl put a "Hello, \\"World\\"!"',
  `etcdctl -w json put 'a b' '{"$x": 1}' --command-timeout 30s`,
  'etcdctl --prev-kv=true put -wjson ab -- -1',
  'echo piped | etcdctl put b',
  'for key in c d é1 é2 日本 日付 ～ 😀; do etcdctl put $key ""; done',
  'etcdctl put a --ignore-value',
  capture('etcdctl get a --prefix --limit=2'),
  capture('etcdctl get --rev 3 a c'),
  capture('etcdctl put b 2 --prev-kv'),
  capture('etcdctl del b d --prev-kv'),
  'etcdctl del --prefix 日',
  'etcdctl del ～ --from-key',
  'etcdctl del a --prefix=false',
  'etcdctl del z a',
  'etcdctl del "" --prefix',
]
const TRANSACTIONS = [
  'etcdctl put a 5',
  ...['value("a") = "5"', 'val("a") < "10"', 'value("none") != "5"', 'ver("a") != "1"', 'version("a") > "0"'].map(
    compare,
  ),
  ...['create("none") = "0"', 'c("a") < "2"', 'mod("a") > "0"\nm("a") = "9"'].map(compare),
  `etcdctl txn -i <<EOF\n\nput "x y" "1\\t\\"2\\""\nput z "a b"\ndel res --prefix\nget a\n\n\nEOF`,
  capture(`printf '\\nput q 1\\ndel z\\nget a\\n\\n\\n' | etcdctl txn`),
]
const LEASES = [
  `ID=$(etcdctl lease grant 600 | cut -d' ' -f2)`,
  'for key in z y x; do etcdctl put --lease $ID $key 1; done',
  'etcdctl put y 2 --ignore-lease',
  'etcdctl put x 2',
  'etcdctl lease keep-alive $ID --once',
  'etcdctl lease revoke $ID',
  `etcdctl put short 1 --lease=$(etcdctl lease grant 4 | awk '{print $2}')`,
  'sleep 4',
]
const REFUSED = [
  'etcdctl put "" 1',
  'etcdctl put none --ignore-value',
  'etcdctl put a 1 --lease=1234abcd',
  'etcdctl lease revoke 1234abcd',
  'etcdctl lease keep-alive --once 1234abcd',
  'etcdctl compaction 3 --physical',
  'etcdctl compact 99',
  'etcdctl get a --rev=2',
  `etcdctl txn <<<'\nput a 1\nput a 2\n\n\n'`,
]
const MALFORMED = [
  ...['put a', 'put a -1', 'put a 1 --lease=xyz', 'del', 'del a b --prefix', 'del a --prefix --from-key'].map(
    text => `etcdctl ${text}`,
  ),
  ...['del a --prefix=yes', 'compact x', 'lease grant 10s'].map(text => `etcdctl ${text}`),
  ...['value(a) = "1"', 'mod("a") > 0', 'mod("a")>"0"', 'mod("a") >= "0"', 'size("a") = "1"'].map(compare),
]

function runInBash(port: number, commands: readonly string[]): SpawnSyncReturns<string> {
  const wrapper = `etcdctl() { command etcdctl --endpoints=127.0.0.1:${port} "$@"; }`
  const options = { encoding: 'utf8', env: { PATH: process.env.PATH }, timeout: 60_000 } as const
  return spawnSync('bash', ['--norc', '-ec', [wrapper, ...commands].join('\n')], options)
}

function decodeEvent({ type, kv }: GatewayEvent): unknown[] {
  const decode = (text = '') => Buffer.from(text, 'base64').toString()
  return [Number(kv.mod_revision), decode(kv.key), type ? undefined : decode(kv.value), kv.lease !== undefined]
}

it.skipIf(!program)('writes the same history as the real etcdctl (needs etcd)', { timeout: 120_000 }, async () => {
  const etcd = await startEtcd(program!)
  const watch = openRealWatch(etcd, { create_request: { key: 'AA==', range_end: 'AA==', start_revision: 1 } })
  onTestFinished(async () => {
    closeRealWatch(watch)
    await stopEtcd(etcd)
  })

  const setup: string[] = []
  const expected: unknown[][] = []
  for (const writes of [KEYS, TRANSACTIONS, LEASES]) {
    expect(runInBash(etcd.port, writes)).toMatchObject({ status: 0 })

    const { steps } = await recordEtcdWrites({ server: 'etcd', watchers: [], setup, writes })
    for (const { revision, changes } of steps)
      expected.push(...changes.map(({ key, value, lease }) => [revision, key, value, lease !== undefined]))
    setup.push(...writes)
  }

  const listEvents = () => watch.messages.flatMap(({ result }): GatewayEvent[] => result.events ?? []).map(decodeEvent)
  expect(expected.length).toBeGreaterThan(50)
  await expect.poll(listEvents, { timeout: 15_000 }).toEqual(expected)
})

it.skipIf(!program)('fails where the real etcdctl fails (needs etcd)', { timeout: 120_000 }, async () => {
  const etcd = await startEtcd(program!)
  onTestFinished(() => stopEtcd(etcd))

  const setup = ['etcdctl put a 1', 'etcdctl put a 2', 'etcdctl compact 3']
  const watchers = [{ name: 'A', key: 'a', isPrefix: false, fromRevision: 2, offline: [] }]
  const record = (writes: string[]) => recordEtcdWrites({ server: 'etcd', watchers, setup, writes })
  expect(runInBash(etcd.port, setup).status).toBe(0)

  const [opened, ...failures] = (await record(REFUSED.map(command => `! ${command}`))).steps
  expect(runInBash(etcd.port, ['etcdctl watch a --rev=2']).stderr).toContain(opened!.deliveries[0]!.error)

  for (const [index, command] of REFUSED.entries()) {
    const [, message] = /^Error: .*(etcdserver: [^)\n]+)/m.exec(runInBash(etcd.port, [command]).stderr) ?? []
    expect(failures[index]!.action, command).toMatchObject({ type: 'failure', message })
  }

  for (const command of MALFORMED) {
    expect(runInBash(etcd.port, [command]).status, command).toBeGreaterThan(0)
    await expect(record([command]), command).rejects.toThrow(/^writes\[0\]: .*$/)
  }
})
