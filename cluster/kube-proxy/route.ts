/**
 * Which pod a packet reaches, and by which rules: asked from outside, as one would read `iptables-save`.
 * Nothing changes by it.
 */
import type { Simulation } from '../simulation.ts'
import type { Packet, Verdict } from './packets.ts'
import { kernelName, listener } from './kernel.ts'
import { filterPacket } from './packets.ts'
import { nodeOf } from './router.ts'

/**
 * What becomes of a connection: a pod answers it; it is refused at once;
 * or nobody answers, and the client gives up after a while.
 */
export interface Route extends Omit<Verdict, 'verdict' | 'remember'> {
  outcome: 'reached' | 'refused' | 'unanswered'
  /** `namespace/name` of the pod that answers. */
  pod?: string
}

/**
 * Follows a packet that meets `node`'s kernel, from a client outside (203.0.113.7) unless its source says otherwise.
 * `chance`, from 0 (included) to 1 (excluded), stands for the kernel's dice: each endpoint has an equal part of it.
 */
export function route(
  { actors, now }: Simulation,
  node: string,
  address: string,
  port: number,
  { source = '203.0.113.7', protocol, chance = 0 }: Partial<Packet> & { chance?: number } = {},
): Route {
  const actor = actors[kernelName(node)]
  if (actor?.condition !== 'up')
    return { outcome: 'unanswered', to: `${address}:${port}`, masqueraded: false, rules: [] }
  const {
    verdict,
    remember: _,
    ...way
  } = filterPacket(actor.state, { source, address, port, ...(protocol && { protocol }) }, now, chance)
  if (verdict !== 'ACCEPT')
    return { ...way, outcome: verdict === 'REJECT' ? 'refused' : 'unanswered' }
  // Where no rule names another, the packet goes to whoever has its address, if anybody has.
  const at = way.node ?? nodeOf({ actors }, way.to.split(':')[0]!)
  const target = at ? actors[kernelName(at)] : undefined
  if (target?.condition !== 'up')
    return { ...way, outcome: 'unanswered' }
  const pod = listener(target.state, way.to, now)
  return pod ? { ...way, outcome: 'reached', pod } : { ...way, outcome: 'refused' }
}
