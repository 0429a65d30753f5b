import type { Kernel } from '#cluster/kube-proxy'
/**
 * Simulates `curl web` or `curl -v 10.0.0.11:30080`: which pod responds, through which iptables rules, and with what.
 * It doesn't change the cluster.
 */
import type { NetworkReply, Simulation } from '#cluster/simulation'
import { getApiServer } from '#cluster/apiserver'
import { getKernelName, resolveHost, traceRoute } from '#cluster/kube-proxy'
import { getContainerdState, parseCurl, serveQuery } from '#cluster/kubelet'

export interface CurlResult {
  lines: string[]
  isError: boolean
  /** The pod that received the request, as `namespace/name`. */
  pod?: string
}

/** Finds the kernel that handles the packet first: the node with that address, or else the first running node. */
function findEntryKernel({ actors }: Simulation, address: string): Kernel | undefined {
  const kernels = Object.entries(actors)
    .filter(([name, { condition }]) => name.startsWith(getKernelName('')) && condition === 'up')
    .map(([, { state }]) => state as Kernel)
  return kernels.find(kernel => kernel.address === address) ?? kernels[0]
}

const splitLines = (text = '') =>
  text
    ? text
        .replace(/\n$/, '')
        .split('\n')
        .map(line => line.replace(/\r$/, ''))
    : []

/**
 * Runs a `curl` command and prefixes its output with the responding pod.
 * @param cluster the current state
 * @param args curl's arguments
 * @param chance a number in [0, 1) that selects among several endpoints
 */
export function runCurl(cluster: Simulation, args: readonly string[], chance: number): CurlResult {
  if (
    args.some(
      (arg, index) => /^(?:-[a-zA-Z]*[oO]|--output)$/.test(arg) && !['/dev/null', '-'].includes(args[index + 1]!),
    )
  )
    return { lines: ['not modelled: curl writing a file. Use curl -s URL > FILE'], isError: true }
  if (!args.some(arg => !arg.startsWith('-')))
    return { lines: ['curl: specify a Service or a URL: curl web, curl -v 10.0.0.11:30080'], isError: true }
  const call = parseCurl(args)
  const toResult = (reply: NetworkReply, traceLines: readonly string[] = []): CurlResult => {
    const { out, err, code } =
      'question' in call
        ? call.formatReply(reply, new Date(getApiServer(cluster).epoch + cluster.now).toUTCString())
        : call
    return { lines: [...traceLines, ...splitLines(err), ...splitLines(out)], isError: code !== 0 }
  }
  if (!('question' in call)) return toResult({ outcome: 'answered' })
  const {
    question: { host, port = 80, http },
  } = call
  const kernel = findEntryKernel(cluster, host)
  const resolved = kernel && resolveHost(kernel.services, host, 'default')
  if (!kernel || !resolved?.addresses.length)
    return toResult(resolved?.isOutside ? { outcome: 'outside', name: host } : { outcome: 'unknown host' })
  const address = resolved.addresses[Math.floor(chance * resolved.addresses.length)]!
  const { outcome, pod, to, rules } = traceRoute(cluster, kernel.node, address, port, {
    source: kernel.address,
    chance,
  })
  const traceLines = args.some(arg => /^-\w*v/.test(arg)) ? rules.map(rule => `* ${kernel.node}: ${rule}`) : []
  if (outcome !== 'reached')
    return toResult({ outcome: outcome === 'refused' ? 'refused' : 'unanswered', addresses: [address] }, traceLines)
  const node = Object.keys(cluster.actors)
    .find(name => name.startsWith(getKernelName('')) && (cluster.actors[name]!.state as Kernel).sockets[to])!
    .slice(getKernelName('').length)
  const reply = serveQuery(getContainerdState(cluster, node), to, { host, port, http: http! }, cluster.now)
  const isQuiet = args.some(arg => /^-\w*[sow]/.test(arg))
  const result = toResult({ ...reply, addresses: [address] }, [
    ...traceLines,
    ...(isQuiet ? [] : [`${pod!.split('/')[1]} answers, at ${to}`]),
  ])
  return { ...result, pod }
}
