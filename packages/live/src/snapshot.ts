/**
 * The durable state of a cluster, as stored in links: etcd, node disks, cloud resources and each component's options.
 * In-memory state is omitted, so a later simulator can start its own components on the same snapshot.
 */
import type { ApiRequest, Unstructured } from '#cluster/apiserver'
import type { Cloud } from '#cluster/cloud'
import type { ControllerSettings } from '#cluster/controllers'
import type { NodeOptions, RuntimeContainer, Sandbox } from '#cluster/kubelet'
import type { SchedulerConfig } from '#cluster/scheduler'
import type { Simulation } from '#cluster/simulation'
import type { Writer } from '#scenes/frames'
import { getApiClient, getApiServer } from '#cluster/apiserver'
import { getManager } from '#cluster/controllers'
import { getEtcdMember } from '#cluster/etcd'
import { getKernel, getVisitor } from '#cluster/kube-proxy'
import { getContainerdState, getKubeletState } from '#cluster/kubelet'
import { getKubeScheduler } from '#cluster/scheduler'

export const EVENT_KEY_PREFIX = '/registry/events/'

/** An etcd entry: create revision, mod revision, version and value. */
export type StoredKeyValue = readonly [created: number, modified: number, version: number, value: string | object]

/** A node's disk, and its kernel state since boot. Times are simulated ms. */
export interface NodeDisk {
  options: NodeOptions
  boot: number
  sockets: Readonly<Record<string, { pod: string; from: number }>>
  images: Readonly<Record<string, { name: string; id: string; size: number }>>
  sandboxes: Readonly<Record<string, Sandbox>>
  containers: Readonly<Record<string, RuntimeContainer>>
  /** Number of IDs allocated. `lastAddress` is the host part of the last pod IP. */
  made: number
  lastAddress: number
  faults: Readonly<Record<string, { exitCode: number; times: number }>>
}

/** Plain JSON. This is part of the link format (`create-link.ts`), so its fields must never change meaning. */
export interface ClusterSnapshot {
  /** Simulated time in whole ms. `epoch` is the Unix time in ms at simulated time 0. */
  now: number
  epoch: number
  /** State of the random number generator. */
  random: number
  etcd: { members: number; revision: number; keys: Readonly<Record<string, StoredKeyValue>> }
  api: { users: object; config: object; stages: boolean; drawn: object }
  controllers: ControllerSettings
  scheduler: SchedulerConfig
  nodes: Readonly<Record<string, NodeDisk>>
  cloud?: Pick<Cloud, 'machines' | 'balancers' | 'routes' | 'takes' | 'refuses' | 'given'>
  /** Unanswered kubectl requests, which are sent again on restore. */
  asked: readonly ApiRequest[]
  /** IP address of the external client, if there is one. */
  visitor?: string
  /** Stopped components. `cuts` lists disconnected pairs as `a>b`. */
  down: readonly string[]
  cuts: readonly string[]
  /** Non-default latencies in ms, keyed by `from>to`. */
  latencies: Readonly<Record<string, number>>
}

/** What the view showed: card IDs and components. */
export interface VisibleItems {
  cards: readonly string[]
  actors: readonly Writer[]
}

/** A cluster as stored in a link. */
export interface LinkState {
  cluster: ClusterSnapshot
  seen: VisibleItems
}

/** Drops `uid` and `managedFields` from events, which are numerous and don't need them. */
function stripEventMetadata(key: string, value: string | object): string | object {
  if (!key.startsWith(EVENT_KEY_PREFIX)) return value
  const {
    metadata: { uid, managedFields, ...metadata },
    ...event
  } = value as Unstructured
  return { ...event, metadata }
}

/** Drops fractions of a millisecond, which only make links longer. */
function floorNumbers<T extends object>(timed: T): T {
  return Object.fromEntries(
    Object.entries(timed).map(([name, value]) => [name, typeof value === 'number' ? Math.floor(value) : value]),
  ) as T
}
function floorEach<T extends object>(timed: Readonly<Record<string, T>>) {
  return Object.fromEntries(Object.entries(timed).map(([name, value]) => [name, floorNumbers(value)]))
}

function getNodeDisk(cluster: Simulation, node: string): NodeDisk {
  const {
    options: { images: imageOptions, bandwidth, podCIDR },
    images,
    sandboxes,
    containers,
    made,
    lastAddress,
    faults,
  } = getContainerdState(cluster, node)
  const { boot, sockets } = getKernel(cluster, node)
  return {
    options: {
      ...getKubeletState(cluster, node).options,
      podCIDR,
      ...(imageOptions && { images: imageOptions }),
      ...(bandwidth && { bandwidth }),
    },
    boot,
    sockets: floorEach(sockets),
    images,
    sandboxes: floorEach(sandboxes),
    containers: floorEach(containers),
    made,
    lastAddress,
    faults,
  }
}

/** Returns a snapshot that shares no objects with the cluster. */
export function createSnapshot(cluster: Simulation): ClusterSnapshot {
  const { actors, now, random, cuts, links } = cluster
  const members = Object.keys(actors).filter(name => actors[name]!.kind === 'etcd')
  const { revision, versions } = getEtcdMember(cluster, members[0]!).server.store
  const keys = [...versions].flatMap(([key, all]): [string, StoredKeyValue][] => {
    const { createRevision, modRevision, version, value } = all.at(-1)!
    return version ? [[key, [createRevision, modRevision, version, stripEventMetadata(key, value)]]] : []
  })
  const {
    epoch,
    users,
    options: config,
    stages,
    server: { drawn },
  } = getApiServer(cluster)
  const { machines, balancers, routes, takes, refuses, given } = (actors.cloud?.state ?? {}) as Cloud
  return structuredClone({
    now: Math.floor(now),
    epoch,
    random,
    // Sorting puts similar values next to each other, which shortens the diff.
    etcd: { members: members.length, revision, keys: Object.fromEntries(keys.sort(([a], [b]) => (a < b ? -1 : 1))) },
    api: { users, config, stages, drawn },
    controllers: getManager(cluster).options.settings ?? {},
    scheduler: getKubeScheduler(cluster).config,
    nodes: Object.fromEntries(
      Object.keys(actors)
        .filter(name => name.startsWith('kubelet/'))
        .map(name => name.slice('kubelet/'.length))
        .map(node => [node, getNodeDisk(cluster, node)]),
    ),
    ...(actors.cloud && { cloud: { machines, balancers, routes, takes, refuses, given } }),
    asked: getApiClient(cluster, 'kubectl')
      .exchanges.filter(
        ({ answered, closed, request }) => answered === undefined && closed === undefined && request.method !== 'GET',
      )
      .map(({ request }) => request),
    ...(actors.visitor && { visitor: getVisitor(cluster).address }),
    down: Object.keys(actors).filter(name => actors[name]!.condition === 'down'),
    cuts: Object.keys(cuts),
    latencies: Object.fromEntries(Object.entries(links).map(([link, { latency }]) => [link, latency])),
  })
}
