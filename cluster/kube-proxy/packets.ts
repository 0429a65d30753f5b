/** A packet's way through a node's rules. */
import type { Rule } from './rules.ts'
import type { ServiceRules } from './service-rules.ts'
import { isWithin, ruleText } from './rules.ts'

/** What a kernel decides by. */
export interface Filter {
  /** The node's own. */
  address: string
  /** The rules, by the Service (`namespace/name`) that they are for. */
  services: Record<string, ServiceRules>
  /** When a client was last sent to an endpoint, by its chain and the client's address, ms: for session affinity. */
  seen: Record<string, Record<string, number>>
}

export interface Packet {
  /** Where it comes from, an address. */
  source: string
  address: string
  port: number
  /** `tcp` by default. */
  protocol?: string
}

/** What the rules do with a packet. */
export interface Verdict {
  /**
   * Let through, with another destination if a rule names one; refused, which the sender hears;
   * or dropped, which he doesn't.
   */
  verdict: 'ACCEPT' | 'REJECT' | 'DROP'
  to: string
  /** The node where that address lies, if a rule says so. */
  node?: string
  /** Whether the pod sees the node's address instead of the sender's. */
  masqueraded: boolean
  /** The rules that it met, as `iptables-save` shows them. */
  rules: string[]
  /** The endpoint's chain that remembers the sender. */
  remember?: string
}

interface Walk { kernel: Filter, packet: Packet, now: number, chance: number, masqueraded: boolean, rules: string[] }

function matches(
  { protocol, destination, port, source, not, local, recent, jump }: Rule,
  { kernel, packet, now }: Walk,
): boolean {
  const isLocal = (address: string) => address === kernel.address || address.startsWith('127.')
  return (!protocol || protocol === (packet.protocol ?? 'tcp'))
    && (!destination || destination === packet.address)
    && (port === undefined || port === packet.port)
    && (!source || isWithin(packet.source, source) !== (not === true))
    && (!local || isLocal(local === 'source' ? packet.source : packet.address))
    && (recent === undefined || now - (kernel.seen[jump]?.[packet.source] ?? -Infinity) <= recent * 1000)
}

/** Whether a rule that takes only a share of the packets takes this one. One number decides all of a packet's draws. */
function isTaken(probability: number | undefined, walk: Walk): boolean {
  if (probability === undefined)
    return true
  const taken = walk.chance < probability
  walk.chance = taken ? walk.chance / probability : (walk.chance - probability) / (1 - probability)
  return taken
}

/** Goes through a chain; gives the last rule if that ends the packet's way. */
function walkChain(chain: string, rules: readonly Rule[], walk: Walk): { rule: Rule, chain: string } | undefined {
  for (const rule of rules) {
    if (!matches(rule, walk) || !isTaken(rule.probability, walk))
      continue
    walk.rules.push(ruleText(chain, rule))
    if (rule.jump === 'KUBE-MARK-MASQ') {
      walk.masqueraded = true
      continue
    }
    if (['DNAT', 'REJECT', 'DROP'].includes(rule.jump))
      return { rule, chain }
    const end = walkChain(rule.jump, chainOf(walk.kernel, rule.jump), walk)
    if (end)
      return end
  }
  return undefined
}

const nodePortsComment = 'kubernetes service nodeports; NOTE: this must be the last rule in this chain'

/** A chain of the nat table: a service's own, or one that all share. */
function chainOf({ services }: Filter, chain: string): readonly Rule[] {
  const all = Object.keys(services).sort().map(key => services[key]!)
  if (chain === 'KUBE-SERVICES') {
    return [
      ...all.flatMap(each => each.services),
      { comment: nodePortsComment, local: 'destination', jump: 'KUBE-NODEPORTS' },
    ]
  }
  return chain === 'KUBE-NODEPORTS'
    ? all.flatMap(each => each.nodePorts)
    : (all.find(({ chains }) => chains[chain])?.chains[chain] ?? [])
}

/** What a node's rules do with a packet at `now` (ms). `chance`, from 0 to 1, decides where they choose by chance. */
export function filterPacket(kernel: Filter, packet: Packet, now: number, chance: number): Verdict {
  const walk: Walk = { kernel, packet, now, chance, masqueraded: false, rules: [] }
  const sent = walkChain('KUBE-SERVICES', chainOf(kernel, 'KUBE-SERVICES'), walk)
  const { masqueraded, rules } = walk
  if (sent) {
    const { to = '', node, remember } = sent.rule
    return {
      verdict: 'ACCEPT',
      to,
      ...(node && { node }),
      masqueraded,
      rules,
      ...(remember && { remember: sent.chain }),
    }
  }
  const all = Object.values(kernel.services)
  const refused
    = walkChain(
      'KUBE-EXTERNAL-SERVICES',
      all.flatMap(each => each.refusedOutside),
      walk,
    )
    ?? walkChain(
      'KUBE-SERVICES',
      all.flatMap(each => each.refused),
      walk,
    )
  return {
    verdict: (refused?.rule.jump ?? 'ACCEPT') as Verdict['verdict'],
    to: `${packet.address}:${packet.port}`,
    masqueraded,
    rules,
  }
}
