import type { EtcdChange, EtcdLogView, FrameContent, Message } from '#scenes/frames'
import {
  addEtcdClient,
  addEtcdCluster,
  createEtcdError,
  etcdHandlers,
  getEtcdClient,
  getEtcdMember,
  getPrefixRangeEnd,
  sendEtcdCommand,
  waitForEtcdLeader,
} from '#cluster/etcd'
import { createSimulation, runTo } from '#cluster/simulation'
import { defineScene } from '#scene'
import { getPodLetter } from '#scenes/frames'
import { noInput } from '#scenes/input'

/** Writes for one Deployment and its pods. The first five are from a real control plane. */
const writes = [
  'pods/fvqk5',
  'deployments/web',
  'pods/fvqk5',
  'pods/8xgrh',
  'pods/bhr6v',
  'pods/fvqk5',
  'deployments/web',
  'pods/fvqk5',
  'pods/8xgrh',
] as const
/** Short names as in kubectl. */
const kinds: Record<string, string> = { pods: 'pod', deployments: 'deploy' }
const resources = ['deployments', 'pods'] as const
/** Earlier revisions are Leases and similar. */
const writtenBefore = 208
const [member, server] = ['etcd-1', 'kube-apiserver'] as const

const getKeyPrefix = (resource: string) => `/registry/${resource}/`

/** A watch on etcd disconnects twice: first briefly, then for so long that its revision is compacted. */
export default defineScene<null>({
  name: 'watch-breaks',
  printedSteps: ['tape', 'watches', 'broken', 'after', 'compacted', 'refused', 'relisted'],
  example: null,
  read: noInput,

  script(_, show) {
    const etcd = createSimulation({ seed: 1 })
    addEtcdCluster(etcd, { members: 1, leader: member })
    addEtcdClient(etcd, server, [member])
    waitForEtcdLeader(etcd, etcdHandlers)
    const settle = () => runTo(etcd, etcdHandlers, etcd.now + 20)
    const getStore = () => getEtcdMember(etcd, member).server.store
    const put = (key: string) => {
      sendEtcdCommand(etcd, server, { call: 'Put', request: { key: `/registry/${key}`, value: '' } })
      settle()
    }
    while (getStore().revision < writtenBefore) put('leases/node-1')

    let written = 0
    /** Performs the next `count` writes. */
    const write = (count: number) => writes.slice(written, (written += count)).forEach(put)
    const watch = (resource: string, after: number) => {
      sendEtcdCommand(etcd, server, {
        watch: resource,
        create: {
          key: getKeyPrefix(resource),
          rangeEnd: getPrefixRangeEnd(getKeyPrefix(resource)),
          startRevision: after + 1,
        },
      })
      settle()
    }

    /** The revisions that each watch has received, now and as of the previous step. */
    const has: Record<string, number[]> = { deployments: [], pods: [] }
    let shown: { revision: number; has: Record<string, number[]> } = { revision: writtenBefore, has: {} }
    let isBroken = false

    const getChanges = (): EtcdChange[] => {
      const left = new Set(getStore().log.map(({ modRevision }) => modRevision))
      return writes.slice(0, written).map((key, at) => {
        const [resource = '', name = ''] = key.split('/')
        const number = writtenBefore + 1 + at
        return {
          number,
          kind: kinds[resource]!,
          name: getPodLetter(name),
          ...(!left.has(number) ? { state: 'erased' as const } : number > shown.revision && { state: 'new' as const }),
        }
      })
    }
    const getWatches = (): EtcdLogView['watches'] =>
      resources.map(resource => ({
        id: `watch/${resource}`,
        on: resource,
        has: has[resource]!,
        got: has[resource]!.filter(number => !shown.has[resource]?.includes(number)),
        ...(resource === 'pods' && isBroken && { broken: true }),
      }))

    let sent = 0
    const createMessage = (
      kind: Message['kind'],
      from: Message['from'],
      to: Message['to'],
      more: Partial<Message> = {},
    ): Message => ({ id: `m${++sent}`, kind, from, to, ...more })
    const getNewChangeIds = () =>
      getChanges()
        .filter(({ state }) => state === 'new')
        .map(({ number }) => `etcd/${number}`)
    /** Returns one message per event received since the previous step. */
    const getDeliveries = () =>
      getWatches()
        .flatMap(({ id, got = [] }) => got.map(number => ({ number, id })))
        .sort((a, b) => a.number - b.number)
        .map(({ number, id }) => createMessage('delivers', `etcd/${number}`, `${id}/${number}`))

    const step = (
      caption: string,
      params: Record<string, string>,
      messages: Message[],
      more: Partial<EtcdLogView> = {},
      content: FrameContent = {},
    ) => {
      show(caption, params, {
        time: etcd.now,
        messages,
        inside: { program: 'tape', changes: getChanges(), watches: getWatches(), ...more },
        ...content,
      })
      shown = { revision: getStore().revision, has: structuredClone(has) }
    }
    /** Drains the client's watch events. */
    const receive = () => {
      for (const resource of resources) {
        has[resource]!.push(
          ...(getEtcdClient(etcd, server)
            .watches[resource]?.events.splice(0)
            .map(({ kv }) => kv.modRevision) ?? []),
        )
      }
    }
    const getLastRevision = () => has.pods!.at(-1)!

    write(3)
    shown.revision = getStore().revision - 1
    step('tape', {}, [createMessage('writes', 'Pod/fvqk5', `etcd/${getStore().revision}`)], {
      watches: [],
      card: { id: 'Pod/fvqk5', kind: 'Pod', name: getPodLetter('fvqk5'), field: 'node-2', number: getStore().revision },
    })
    resources.forEach(resource => watch(resource, writtenBefore))
    receive()
    step('watches', {}, getDeliveries())

    sendEtcdCommand(etcd, server, { close: 'pods' })
    settle()
    isBroken = true
    write(2)
    step('broken', {}, [createMessage('writes', 'api', getNewChangeIds())])
    const missed = getLastRevision()
    isBroken = false
    watch('pods', missed)
    receive()
    step('after', {}, [
      createMessage('asks', `watch/pods/${missed}`, `etcd/${missed}`, {
        word: { key: 'after', params: { number: String(missed) } },
      }),
      ...getDeliveries(),
    ])

    sendEtcdCommand(etcd, server, { close: 'pods' })
    settle()
    isBroken = true
    write(4)
    receive()
    // Don't highlight what the other watch received in the meantime.
    shown.has = structuredClone(has)
    step('longer', {}, [createMessage('writes', 'api', getNewChangeIds())])
    sendEtcdCommand(etcd, server, { call: 'Compaction', request: { revision: getStore().revision - 1 } })
    settle()
    const erased = getChanges()
      .filter(({ state }) => state === 'erased')
      .map(({ number }) => number)
    step('compacted', {}, [
      createMessage(
        'writes',
        'api',
        erased.map(number => `etcd/${number}`),
        { word: { key: 'clear' } },
      ),
    ])

    const tooOld = getLastRevision()
    watch('pods', tooOld)
    const { compactRevision } = getEtcdClient(etcd, server).watches.pods!
    if (!compactRevision) throw new Error('etcd did not refuse to watch from a compacted revision')
    const gone = erased.find(number => number > tooOld)!
    step(
      'refused',
      { number: String(tooOld), gone: String(gone) },
      [
        createMessage('asks', `watch/pods/${tooOld}`, `etcd/${gone}`, {
          word: { key: 'after', params: { number: String(tooOld) } },
          failed: true,
        }),
      ],
      {},
      { refusal: { words: createEtcdError('compacted').message.split(': ').at(-1)! } },
    )

    sendEtcdCommand(etcd, server, {
      call: 'Range',
      request: { key: getKeyPrefix('pods'), rangeEnd: getPrefixRangeEnd(getKeyPrefix('pods')) },
    })
    settle()
    const { response } = getEtcdClient(etcd, server).outcomes.at(-1)!
    has.pods = response.kvs
      .map(({ modRevision }: { modRevision: number }) => modRevision)
      .sort((a: number, b: number) => a - b)
    shown.has.pods = []
    isBroken = false
    const all = has.pods!
    step('relisted', { number: String(response.header.revision) }, [
      createMessage('asks', 'watch/pods', 'etcd', { word: { key: 'all' } }),
      createMessage(
        'delivers',
        all.map(number => `etcd/${number}`),
        all.map(number => `watch/pods/${number}`),
      ),
    ])
  },
})
