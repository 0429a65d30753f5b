/**
 * Names of kube-proxy's chains: short, and the same on every node.
 *
 * Models portProtoHash, servicePortPolicyClusterChain, … in pkg/proxy/iptables/proxier.go
 */
import { sha256 } from '@noble/hashes/sha2.js'

const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'
/** Worked out once for all nodes. Not state: a text always has the same. */
const known = new Map<string, string>()

/** The first 16 characters of a text's SHA-256 in base 32. */
function hashOf(text: string): string {
  const before = known.get(text)
  if (before)
    return before
  const bits = [...sha256(new TextEncoder().encode(text)).slice(0, 10)]
    .map(byte => byte.toString(2).padStart(8, '0'))
    .join('')
  const hash = bits.match(/.{5}/g)!.map(five => letters[Number.parseInt(five, 2)]).join('')
  known.set(text, hash)
  return hash
}

/** `NAMESPACE/NAME:PORT`, the last part only where the port has a name. */
export function servicePortName(namespace: string, name: string, port = ''): string {
  return `${namespace}/${name}${port && `:${port}`}`
}

/**
 * Chains of a service's port:
 * SVC for all endpoints, SVL for those of the node, EXT for traffic from outside, FW for its firewall.
 */
export function serviceChain(kind: 'SVC' | 'SVL' | 'EXT' | 'FW', portName: string, protocol: string): string {
  return `KUBE-${kind}-${hashOf(portName + protocol)}`
}

/** The chain of one endpoint, `ADDRESS:PORT`. */
export function endpointChain(portName: string, protocol: string, endpoint: string): string {
  return `KUBE-SEP-${hashOf(portName + protocol + endpoint)}`
}
