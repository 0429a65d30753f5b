import type { EtcdChange, FanoutView, Message } from '#kubernetes/scenes'
import {
  addApiClient,
  addApiServer,
  addEtcdCluster,
  apiServerHandlers,
  ask,
  createSimulation,
  defineScene,
  etcdHandlers,
  getApiServer,
  isApiServerReady,
  noInput,
  runTo,
  runUntil,
  sendAndWait,
  waitForEtcdLeader,
} from '#kubernetes/scenes'

const handlers = { ...etcdHandlers, ...apiServerHandlers }
const services = '/api/v1/namespaces/default/services'
const watchers = ['kube-controller-manager', 'kube-scheduler', 'cloud-controller-manager'] as const
/** The number of nodes. On each, the kubelet and kube-proxy watch all Services. */
const count = 1000
/** The last node, and one that joins later. */
const [near, newcomer] = [`node-${count}`, `node-${count + 1}`]

/** The API server has one watch on etcd and serves two thousand from its watch cache. */
export default defineScene<null>({
  name: 'watch-fanout',
  printedSteps: ['once', 'all', 'joins', 'served'],
  example: null,
  read: noInput,

  script(_, show) {
    const cluster = createSimulation({ seed: 1 })
    const endpoints = addEtcdCluster(cluster, { members: 1, leader: 'etcd-1' })
    waitForEtcdLeader(cluster, handlers)
    addApiServer(cluster, { endpoints, config: { authorization: 'AlwaysAllow' }, stageTime: 0 })
    runUntil(cluster, handlers, () => isApiServerReady(getApiServer(cluster)))
    const settle = () => runTo(cluster, handlers, cluster.now + 50)
    const getCache = () => getApiServer(cluster).server.caches.services!
    const watch = (client: string, from: string) =>
      ask(cluster, client, { method: 'GET', path: `/api/v1/services?watch=1&${from}` })

    const nodes = Array.from({ length: count }, (_, at) => [
      `kubelet/node-${at + 1}`,
      `kube-proxy/node-${at + 1}`,
    ]).flat()
    for (const client of ['kubectl', ...watchers, ...nodes]) addApiClient(cluster, client)
    for (const client of [...watchers, ...nodes]) watch(client, `resourceVersion=${getCache().revision}`)
    settle()

    const write = (name: string) => {
      sendAndWait(cluster, handlers, 'kubectl', {
        method: 'POST',
        path: services,
        body: { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: { ports: [{ port: 80 }] } },
      })
      settle()
      return getCache().events.at(-1)!.revision
    }
    /** Returns the Services created by this scene. The `kubernetes` Service predates them. */
    const getChanges = (isNew: (revision: number) => boolean) =>
      getCache().events.map(({ revision: number, object }): EtcdChange => ({
        number,
        name: object.metadata.name!,
        ...(isNew(number) && { state: 'new' }),
      }))
    /** Counts the watch events that the API server sent for a revision. */
    const countDeliveries = (number: number) => ({
      number,
      times: cluster.trace.filter(
        ({ kind, summary }) => kind === 'WatchEvent' && summary.resourceVersion === String(number),
      ).length,
    })

    let sent = 0
    const step = (
      caption: string,
      params: Record<string, string>,
      messages: Omit<Message, 'id'>[],
      inside: Pick<FanoutView, 'near'> & Partial<FanoutView>,
    ) => {
      const nodes = inside.near.id === newcomer ? count + 1 : count
      show(caption, params, {
        time: cluster.now,
        messages: messages.map(message => ({ id: `m${++sent}`, ...message })),
        inside: {
          program: 'fanout',
          watchers,
          crowd: { count: nodes, who: { key: 'who', params: { count: nodes } } },
          cache: getChanges(() => false),
          ...inside,
        },
      })
    }
    const once = { kind: 'delivers', from: 'etcd', to: 'api', word: { key: 'once' } } as const

    const first = write('web')
    step('once', {}, [once], { cache: getChanges(() => true), near: { id: near } })
    step('all', {}, [{ kind: 'delivers', from: 'api', to: near }], {
      near: { id: near, has: getChanges(() => true) },
      delivery: countDeliveries(first),
    })

    const last = ['db', 'api', 'shop'].map(write).at(-1)!
    step('more', {}, [once], {
      cache: getChanges(number => number === last),
      near: { id: near, has: getChanges(number => number === last) },
      delivery: countDeliveries(last),
    })

    // Like every client, it starts with one watch that sends the initial state first.
    const kubelet = `kubelet/${newcomer}`
    const before = cluster.trace.length
    addApiClient(cluster, kubelet)
    watch(kubelet, 'sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true')
    step('joins', { node: newcomer }, [{ kind: 'asks', from: newcomer, to: 'api', word: { key: 'all-services' } }], {
      near: { id: newcomer },
    })
    settle()
    const asked = cluster.trace.slice(before)
    const number = String(asked.find(({ kind }) => kind === 'RangeResponse')!.summary.revision)
    const received = new Set(
      asked.filter(({ kind, to }) => kind === 'WatchEvent' && to === kubelet).map(({ summary }) => summary.name),
    )
    step(
      'served',
      {},
      [
        { kind: 'asks', from: 'api', to: 'etcd', word: { key: 'newest' } },
        { kind: 'answers', from: 'etcd', to: 'api', word: number },
        { kind: 'delivers', from: 'api', to: newcomer },
      ],
      { near: { id: newcomer, has: getChanges(() => true).filter(({ name }) => received.has(name)) } },
    )
  },
})
