import type { ActorHandlers, Simulation } from '../simulation.ts'
import type { EtcdClient, EtcdClientCommand } from './client.ts'
import type { EtcdMember } from './member.ts'
import { addActor, operate, runUntil } from '../simulation.ts'
import { createEtcdClient, handleClientActor } from './client.ts'
import { handleMember } from './member-actor.ts'
import { createMember } from './member.ts'
import { hasCommittedInTerm } from './raft/step.ts'

/** Handlers of the etcd member and client actors. */
export const etcdHandlers: ActorHandlers = { 'etcd': handleMember, 'etcd-client': handleClientActor }

export interface EtcdClusterOptions {
  /** Number or names of the members. Defaults to 3: etcd-1, etcd-2 and etcd-3. */
  members?: number | string[]
  /** A member that campaigns immediately and so becomes the first leader. Otherwise a random one wins in 1 to 2 s. */
  leader?: string
  /** Entries between snapshots. */
  snapshotCount?: number
  /** Entries before a snapshot that stay in the log. */
  keepEntries?: number
}

/**
 * Adds the members of an etcd cluster and returns their names. A member accepts these messages from clients:
 * - `Range`, `Put`, `DeleteRange`, `Txn`, `Compaction`, `LeaseGrant`, `LeaseRevoke`, `LeaseKeepAlive`,
 * `LeaseTimeToLive`, `LeaseLeases`, `Status` and `MoveLeader` ({ target }), as `{ id, request, requireLeader? }`. The
 * `…Response` is `{ id, response }` or `{ id, error: { code, message } }`.
 * - `Watch`, as a WatchMessage (streams.ts). A `WatchResponse` is `{ stream, response }` or `{ stream, error }`.
 * - `Terminate`: transfers the leadership and stops.
 * - `Campaign`: acts as if its election timeout had passed.
 */
export function addEtcdCluster(simulation: Simulation, options: EtcdClusterOptions = {}): string[] {
  const { members = 3, leader } = options
  const names = typeof members === 'number' ? Array.from({ length: members }, (_, i) => `etcd-${i + 1}`) : members
  for (const name of names) addActor(simulation, name, 'etcd', createMember(name, names, options))
  if (leader) operate(simulation, { op: 'send', from: 'operator', to: leader, kind: 'Campaign', payload: {} })
  return names
}

/** Adds a client actor for these members. See client.ts for its commands. */
export function addEtcdClient(simulation: Simulation, name: string, endpoints: string[]): void {
  addActor(simulation, name, 'etcd-client', createEtcdClient(endpoints))
}

/** Sends a command to a client, `after` ms from now. */
export function sendEtcdCommand(simulation: Simulation, client: string, command: EtcdClientCommand, after = 0): void {
  operate(simulation, { op: 'send', from: 'operator', to: client, kind: 'order', payload: command }, after)
}

export function getEtcdMember(simulation: Simulation, name: string): EtcdMember {
  return simulation.actors[name]!.state as EtcdMember
}

export function getEtcdClient(simulation: Simulation, name: string): EtcdClient {
  return simulation.actors[name]!.state as EtcdClient
}

/** Returns the running leader with the highest term, or undefined if there is none. */
export function findEtcdLeader(simulation: Simulation): string | undefined {
  const leaders = Object.entries(simulation.actors).filter(
    ([, { kind, condition, state }]) =>
      kind === 'etcd' && condition !== 'down' && (state as EtcdMember).raft.role === 'leader',
  )
  return leaders.sort(([, a], [, b]) => (b.state as EtcdMember).raft.term - (a.state as EtcdMember).raft.term)[0]?.[0]
}

/**
 * Runs until all running members agree on a leader that has committed an entry in its term. Returns false if that takes
 * more than `limit` ms.
 */
export function waitForEtcdLeader(simulation: Simulation, handlers: ActorHandlers, limit = 10_000): boolean {
  return runUntil(
    simulation,
    handlers,
    ({ actors }) => {
      const leader = findEtcdLeader(simulation)
      if (!leader || actors[leader]!.condition !== 'up') return false
      const { raft } = getEtcdMember(simulation, leader)
      const up = Object.values(actors)
        .filter(({ kind, condition }) => kind === 'etcd' && condition === 'up')
        .map(({ state }) => state as EtcdMember)
      return (
        hasCommittedInTerm(raft) &&
        up.every(member => member.raft.lead === leader && member.raft.commit === raft.commit)
      )
    },
    limit,
  )
}
