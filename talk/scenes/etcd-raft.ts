import type { FrameContent, Id, LogEntry, Message, RaftEntry, RaftView, Text } from '#kubernetes/scenes'
import {
  addEtcdClient,
  addEtcdCluster,
  createSimulation,
  defineScene,
  etcdHandlers,
  findEtcdLeader,
  getEtcdClient,
  getEtcdMember,
  noInput,
  operate,
  runTo,
  runUntil,
  sendEtcdCommand,
  setLatency,
  tickInterval,
  waitForEtcdLeader,
} from '#kubernetes/scenes'

const server = 'kube-apiserver'
/** The first revision shown. Earlier ones are Leases and similar. */
const FIRST_REVISION = 210

const roundToTenths = (seconds: number) => Math.round(seconds * 10) / 10

/** Returns the name of the object that an entry writes. A new leader's first entry is empty. */
function getWrittenName({ data }: LogEntry): string | undefined {
  const key = (data as { request?: { put?: { key: string } } } | undefined)?.request?.put?.key
  return key?.split('/').at(-1)
}

/** Why etcd has three members: two make a quorum, and one doesn't. */
export default defineScene<null>({
  name: 'etcd-raft',
  example: null,
  read: noInput,
  printedSteps: ['three', 'noted', 'written', 'stopped', 'votes', 'alone', 'back'],

  script(_, show) {
    const etcd = createSimulation({ seed: 2 })
    const members = addEtcdCluster(etcd, { members: 3, leader: 'etcd-1' })
    addEtcdClient(etcd, server, members)
    waitForEtcdLeader(etcd, etcdHandlers)
    // The third member has more latency, and commits don't wait for it.
    setLatency(etcd, ['etcd-1', 'etcd-3'], 20)
    const settle = () => runTo(etcd, etcdHandlers, etcd.now + 100)
    const waitUntil = (done: () => boolean) => runUntil(etcd, etcdHandlers, done, 20_000)
    const write = (name: string) =>
      sendEtcdCommand(etcd, server, {
        call: 'Put',
        request: { key: `/registry/${name}`, value: '' },
        endpoint: findEtcdLeader(etcd) ?? 'etcd-2',
      })
    const getOutcomes = () =>
      getEtcdClient(etcd, server).outcomes.filter(({ request }) => !request.key.includes('leases'))

    while (getEtcdMember(etcd, 'etcd-1').server.store.revision < FIRST_REVISION - 1) {
      write('leases/node-1')
      settle()
    }
    for (const name of ['deployments/web', 'pods/B']) {
      write(name)
      settle()
    }
    const old = getOutcomes().length

    /** Returns a member's log with each write's actual or future revision. */
    const getLog = (id: string): RaftEntry[] => {
      const { log, commit } = getEtcdMember(etcd, id).raft
      const written = log.filter(getWrittenName)
      return written.slice(FIRST_REVISION - 2).map((entry, at) => ({
        number: FIRST_REVISION + at,
        name: getWrittenName(entry)!,
        ...(entry.index > commit && { state: 'noted' as const }),
      }))
    }
    let shown: Record<string, RaftEntry[]> = Object.fromEntries(members.map(id => [id, getLog(id)]))
    let known = old

    /** Whether the member has learned since the previous step that the entry is committed. */
    const isNewlyCommitted = (id: string, { state }: RaftEntry, at: number) =>
      !state && etcd.actors[id]!.condition === 'up' && (!shown[id]![at] || shown[id]![at].state !== undefined)

    /** Finds the latest traced message of a kind between two actors. @throws Error if there is none */
    const findMessage = (kind: Message['kind'], [from, to]: [Id, Id], trace: string, word: Text): Message => {
      const toActorName = (id: Id) => (id === 'api' ? server : id.split('/')[0])
      const found = etcd.trace.findLast(
        message =>
          message.kind === trace &&
          message.from === toActorName(from) &&
          message.to === toActorName(to) &&
          message.received !== undefined,
      )
      if (!found) throw new Error(`no ${trace} went from ${from} to ${to}`)
      return { id: `m${found.id}`, kind, from, to, word }
    }
    const step = (
      caption: string,
      params: Record<string, string | number>,
      messages: Message[] = [],
      count?: RaftView['count'],
      waits: Record<string, { seconds: number; of: number }> = {},
      content: FrameContent = {},
    ) => {
      const leader = findEtcdLeader(etcd)
      const logs = Object.fromEntries(members.map(id => [id, getLog(id)]))
      const responses = getOutcomes()
        .slice(old)
        .filter(({ answered }) => answered !== undefined)
      show(caption, params, {
        time: etcd.now,
        messages,
        inside: {
          program: 'members',
          members: members.map(id => ({
            id,
            role:
              etcd.actors[id]!.condition === 'down'
                ? 'stopped'
                : id === leader
                  ? 'leads'
                  : count?.of === 'entry' && !leader
                    ? 'alone'
                    : 'follows',
            log: logs[id]!.map((entry, at) =>
              isNewlyCommitted(id, entry, at) ? { ...entry, state: 'new' as const } : entry,
            ),
            ...(waits[id] && { waits: waits[id] }),
          })),
          responses: responses.map(({ request, error }, at) => ({
            name: request.key.split('/').at(-1)!,
            answer: error ? 'unknown' : 'written',
            ...(at + old >= known && { now: true }),
          })),
          ...(count && { count }),
        },
        ...content,
      })
      shown = logs
      known = old + responses.length
    }
    const has = (id: string, name: string) => getLog(id).some(entry => entry.name === name)
    const isAnswered = (name: string) =>
      getOutcomes().some(({ request, answered }) => request.key.endsWith(name) && answered !== undefined)

    step('three', {})
    write('pods/C')
    waitUntil(() => has('etcd-1', 'C'))
    step('noted', {}, [findMessage('asks', ['api', 'etcd-1/212'], 'Put', 'C')], {
      of: 'entry',
      number: 212,
      have: 1,
    })
    waitUntil(() => isAnswered('C'))
    step(
      'written',
      { other: 'etcd-2' },
      [
        findMessage('asks', ['etcd-1/212', 'etcd-2/212'], 'MsgApp', { key: 'copy' }),
        findMessage('answers', ['etcd-2/212', 'etcd-1/212'], 'MsgAppResp', { key: 'have' }),
        findMessage('answers', ['etcd-1/212', 'api'], 'PutResponse', { key: 'done' }),
      ],
      { of: 'entry', number: 212, have: 2 },
    )
    settle()
    step('known', { slow: 'etcd-3' })

    // The leader stops. The member whose election timer expires first requests votes.
    operate(etcd, { op: 'stop', actor: 'etcd-1' })
    const stopped = etcd.now
    const others = members.slice(1)
    const timeouts = Object.fromEntries(
      others.map(id => [id, (getEtcdMember(etcd, id).raft.electionTimeout * tickInterval) / 1000]),
    )
    waitUntil(() => others.some(id => getEtcdMember(etcd, id).raft.role !== 'follower'))
    const other = others.find(id => getEtcdMember(etcd, id).raft.role !== 'follower')!
    const voter = others.find(id => id !== other)!
    const waited = roundToTenths((etcd.now - stopped) / 1000)
    step(
      'stopped',
      { other },
      [],
      undefined,
      Object.fromEntries(
        others.map(id => [id, { seconds: Math.min(waited, timeouts[id]!), of: id === other ? waited : timeouts[id]! }]),
      ),
    )
    waitUntil(() => findEtcdLeader(etcd) === other)
    step(
      'votes',
      { other, voter },
      [
        findMessage('asks', [other, voter], 'MsgVote', { key: 'vote' }),
        findMessage('answers', [voter, other], 'MsgVoteResp', { key: 'yes' }),
      ],
      { of: 'votes', have: 2 },
    )
    settle()
    write('pods/A')
    waitUntil(() => isAnswered('A'))
    step(
      'goes-on',
      {},
      [
        findMessage('asks', ['api', `${other}/213`], 'Put', 'A'),
        findMessage('asks', [`${other}/213`, `${voter}/213`], 'MsgApp', { key: 'copy' }),
        findMessage('answers', [`${other}/213`, 'api'], 'PutResponse', { key: 'done' }),
      ],
      { of: 'entry', number: 213, have: 2 },
    )
    settle()

    // A second member stops, so the leader loses its quorum and steps down.
    operate(etcd, { op: 'stop', actor: voter })
    write('deployments/web')
    waitUntil(() => getOutcomes().length > old + 2 && getOutcomes().at(-1)!.answered !== undefined)
    const { sent: asked, answered } = getOutcomes().at(-1)!
    step(
      'alone',
      { leader: other },
      [
        findMessage('answers', [`${other}/214`, 'api'], 'PutResponse', {
          key: 'late',
          params: { seconds: Math.round((answered! - asked) / 1000) },
        }),
      ],
      { of: 'entry', number: 214, have: 1 },
    )

    operate(etcd, { op: 'start', actor: 'etcd-1' })
    waitForEtcdLeader(etcd, etcdHandlers)
    settle()
    const leader = findEtcdLeader(etcd)!
    step(
      'back',
      { back: 'etcd-1', leader },
      [findMessage('asks', [`${leader}/214`, 'etcd-1/214'], 'MsgApp', { key: 'copy' })],
      { of: 'entry', number: 214, have: 2 },
    )
  },
})
