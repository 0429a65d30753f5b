import { resolve } from 'node:path'
import {
  defineSubcommand,
  explainListenError,
  loopbackPortArg,
  onShutdown,
  parseIntegerOption,
  parsePort,
} from '#cli/commands'
import { formatCount, logProgress, logSummary } from '#cli/log'
import { startCluster } from '#cluster/simulation'
import { prepareKubectlInstructions, readKubeconfig, serveCluster, serveLoadBalancers } from '#live/server'
import { getDefaultKubeconfigPath } from './kubeconfig.ts'

/** The cluster starts this old, so that it has settled before the first request. */
const INITIAL_AGE_MS = 10_000

/** A laptop can't simulate more nodes in real time. */
const MAX_NODES = 1_000

export default defineSubcommand({
  name: 'cluster',
  notes: [
    "Containers don't run real programs: they have a small shell and the responses of common web servers. Volumes " +
      "aren't provisioned dynamically, so create a PersistentVolume for each claim. Pods are idle: " +
      'an autoscaler sees no CPU usage, and `kubectl top` fails. Ingress and NetworkPolicy objects are stored ' +
      'but have no effect. Webhooks are rejected.',
    'Any other unsupported request gets a "not modelled" error.',
  ],
  examples: [
    ['podium cluster', 'Start a cluster with three nodes'],
    ['podium cluster --nodes 10 --kubeconfig lab.yaml', 'Start a larger one, with its own kubeconfig'],
  ],
  args: {
    kubeconfig: {
      type: 'string',
      valueHint: 'file',
      description: 'kubeconfig to add the cluster to. Its other entries are preserved (default: ~/.kube/podium)',
    },
    port: loopbackPortArg,
    nodes: { type: 'string', valueHint: 'number', default: '3', description: 'Number of nodes' },
  },
  async run({ kubeconfig, port: portText, nodes }) {
    const port = parsePort(portText)
    const file = kubeconfig === undefined ? getDefaultKubeconfigPath() : resolve(kubeconfig)
    const count = parseIntegerOption('nodes', nodes, 1, MAX_NODES)
    // Reject an unusable file before the cluster starts.
    readKubeconfig(file)
    if (count > 100) logProgress(`Starting ${count} nodes...`)
    const cluster = startCluster({ epoch: Date.now() - INITIAL_AGE_MS, nodes: count, balancers: '127.0.0.1' })
    const served = await serveCluster(cluster, { port }).catch(error => {
      throw explainListenError(error, port)
    })
    console.log(
      `Simulated cluster with ${formatCount(count, 'node')} listening on ${served.url}\nIn another terminal, run:\n\n` +
        `${prepareKubectlInstructions(file, served)}\n`,
    )
    logSummary('Press Ctrl+C to stop the cluster and discard its state.')
    const balancers = serveLoadBalancers(served.line, message => console.log(message))
    let unsubscribe = () => {}
    await new Promise<void>(stop => (unsubscribe = onShutdown(stop)))
    unsubscribe()
    balancers.close()
    await served.close()
  },
})
