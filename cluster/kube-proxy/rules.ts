/**
 * Packet rules as the kernel has them, and the text that `iptables-save` shows of each.
 *
 * Models iptables-extensions(8), as far as kube-proxy uses it
 */

/** What a packet must be for the rule, and where it then goes. Fields that are absent don't matter. */
export interface Rule {
  comment?: string
  protocol?: string
  destination?: string
  port?: number
  /** An address or a network, `10.244.0.0/16`; with `not`: any other. */
  source?: string
  not?: true
  /** It comes from the node itself, or is for one of its addresses. */
  local?: 'source' | 'destination'
  /** The rule takes this share of the packets that reach it. */
  probability?: number
  /** Only clients that were sent there within so many seconds. */
  recent?: number
  /** Remembers the client, for `recent`. */
  remember?: true
  /** Another chain, or DNAT, REJECT, DROP. */
  jump: string
  /**
   * Of DNAT: `ADDRESS:PORT`, and the node where that address lies. A real kernel looks that up in its routing table.
   */
  to?: string
  node?: string
}

/** A rule as `iptables-save` shows it. */
export function ruleText(chain: string, rule: Rule): string {
  const { comment, protocol, destination, port, source, not, local, probability, recent, remember, jump, to } = rule
  const recentName = remember ? chain : jump
  return [
    `-A ${chain}`,
    comment && `-m comment --comment ${comment.includes(' ') ? `"${comment}"` : comment}`,
    recent !== undefined && `-m recent --name ${recentName} --rcheck --seconds ${recent} --reap`,
    remember && `-m recent --name ${recentName} --set`,
    local && `-m addrtype --${local === 'source' ? 'src' : 'dst'}-type LOCAL`,
    protocol && `-m ${protocol} -p ${protocol}`,
    destination && `-d ${destination}`,
    port !== undefined && `--dport ${port}`,
    source && `${not ? '! ' : ''}-s ${source}`,
    probability !== undefined && `-m statistic --mode random --probability ${probability.toFixed(10)}`,
    `-j ${jump}`,
    to && `--to-destination ${to}`,
  ].filter(Boolean).join(' ')
}

const numberOf = (address: string) => address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0)

/** Whether an address lies in a network, or is the address that is named. */
export function isWithin(address: string, network: string): boolean {
  const [base = '', bits = '32'] = network.split('/')
  const size = 2 ** (32 - Number(bits))
  return Math.floor(numberOf(address) / size) === Math.floor(numberOf(base) / size)
}
