/** The simulated cluster for whoever builds something of their own on it: `public.d.ts` says what each call does. */
import type { WatchEvent } from './apiserver/watchers.ts'
import type { Api } from './kubectl/api.ts'
import type { Cluster, KubernetesObject, Message, startCluster as start } from './public.d.ts'
import type { Simulation } from './simulation.ts'
import { apiServerOf } from './apiserver/server.ts'
import { checkpoint } from './checkpoint.ts'
import { clusterHandlers, list, pass, startCluster as startSimulation } from './cluster.ts'
import { connect } from './connection.ts'
import { Refused } from './kubectl/complaint.ts'
import { run } from './kubectl/run.ts'
import { switchNode } from './kubelet/node.ts'
import { carryOut } from './operations.ts'
import { step } from './simulation.ts'

/** How long a command may wait, ms of the cluster's time. */
const patience = 600_000

/** Lets the cluster run until something holds. @returns whether it ever did */
function runUntil(cluster: Simulation, holds: () => boolean, end: number): boolean {
  while (!holds()) {
    if (cluster.now > end || !step(cluster, clusterHandlers))
      return false
  }
  return true
}

/** The command line's way in. The cluster's time passes only while it waits. */
function apiOf(cluster: Simulation): Api {
  const connection = connect(cluster)
  const end = cluster.now + patience
  const waitFor = (holds: () => boolean) => runUntil(cluster, () => {
    connection.deliver()
    return holds()
  }, end)
  return {
    now: () => apiServerOf(cluster).epoch + cluster.now,
    sleep: async ms => pass(cluster, ms),
    async ask(request) {
      let answer: Awaited<ReturnType<Api['ask']>> | undefined
      connection.open(request, { answer: response => answer = response })
      if (!waitFor(() => answer !== undefined))
        throw new Error('The connection to the server was refused - did you specify the right host or port?')
      return answer!
    },
    async* watch(request, signal) {
      const events: WatchEvent[] = []
      let isOver = false
      let refusal: Refused | undefined
      const hangUp = connection.open(request, {
        answer: response => refusal = response.watch ? undefined : new Refused(response),
        event: event => events.push(event),
        end: () => isOver = true,
      })
      while (!signal.aborted && waitFor(() => events.length > 0 || isOver || refusal !== undefined)) {
        if (refusal)
          throw refusal
        yield* events.splice(0)
        if (isOver)
          return
      }
      hangUp()
    },
  }
}

/** Goes on to the next message that arrives. */
function nextMessage(cluster: Simulation): Message {
  for (;;) {
    const [event] = cluster.queue
    if (!event || !step(cluster, clusterHandlers))
      throw new Error('Nothing happens any more: everything has stopped.')
    const message = 'deliver' in event ? cluster.trace.findLast(({ id }) => id === event.deliver.id) : undefined
    if (message?.received !== undefined)
      return { at: message.received, from: message.from, to: message.to, kind: message.kind, summary: message.summary }
  }
}

function turn(cluster: Simulation, name: string, op: 'stop' | 'start'): void {
  const isNode = `kubelet/${name}` in cluster.actors
  if (!isNode && !(name in cluster.actors))
    throw new Error(`${name}: there is no such node or program; there are ${Object.keys(cluster.actors).join(', ')}`)
  for (const operation of isNode ? switchNode(cluster, name, op) : [{ op, actor: name } as const])
    carryOut(cluster, operation)
}

function offer(cluster: Simulation): Cluster {
  return {
    get now() {
      return cluster.now
    },
    async kubectl(line, manifest) {
      const printed = { output: '', errors: '' }
      const code = await run(
        manifest === undefined ? line : `${line}\n${manifest}`,
        apiOf(cluster),
        (text, isError) => {
          printed[isError ? 'errors' : 'output'] += `${text}\n`
        },
      )
      return { ...printed, code }
    },
    list: resource => structuredClone(list(cluster, resource)) as unknown as KubernetesObject[],
    pass: ms => pass(cluster, ms),
    step: () => nextMessage(cluster),
    stop: name => turn(cluster, name, 'stop'),
    start: name => turn(cluster, name, 'start'),
    checkpoint: () => offer(checkpoint(cluster)),
  }
}

export const startCluster: typeof start = (options = {}) => offer(startSimulation(options))
