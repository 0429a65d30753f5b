import type { Kernel } from '../../../cluster/kube-proxy/kernel.ts'
import type { EndpointSlice, Service } from '../../../cluster/objects.ts'
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { endpointChain, serviceChain } from '../../../cluster/kube-proxy/names.ts'
import { filterPacket } from '../../../cluster/kube-proxy/packets.ts'
import { serviceRules } from '../../../cluster/kube-proxy/service-rules.ts'

type Endpoint = NonNullable<EndpointSlice['endpoints']>[number]

const clusterIP = '10.96.0.10'
const outside = '203.0.113.7'

function service(spec: Service['spec'] = {}, status: Service['status'] = {}): Service {
  return {
    metadata: { namespace: 'default', name: 'web' },
    spec: { type: 'ClusterIP', clusterIP, ports: [{ port: 80 }], ...spec },
    status,
  }
}

function endpoint(n: number, state: 'ready' | 'ending' | 'starting' = 'ready', nodeName = 'node-2'): Endpoint {
  const serving = state !== 'starting'
  return {
    addresses: [`10.244.2.${n}`],
    nodeName,
    conditions: { ready: state === 'ready', serving, terminating: state === 'ending' },
  }
}

/** The kernel of node-1 with the rules for one Service. */
function kernelWith(of: Service, endpoints: Endpoint[]): Kernel {
  const slice: EndpointSlice = {
    metadata: { name: 'web-1' },
    addressType: 'IPv4',
    ports: [{ name: '', port: 8080, protocol: 'TCP' }],
    endpoints,
  }
  return {
    node: 'node-1',
    address: '10.0.0.11',
    boot: 1,
    services: { 'default/web': serviceRules(of, [slice], 'node-1', '10.244.0.0/16') },
    seen: {},
    sockets: {},
  }
}

function answer(kernel: Kernel, address: string, port: number, { source = outside, chance = 0, now = 0 } = {}): string {
  const { verdict, to } = filterPacket(kernel, { source, address, port }, now, chance)
  return verdict === 'ACCEPT' ? to : verdict
}

describe('rules for a Service', () => {
  it('are in chains of the names that the real one gives', () => {
    expect(serviceChain('SVC', 'ns1/svc1:p80', 'tcp')).toBe('KUBE-SVC-XPGD46QRK7WJZT7O')
    expect(endpointChain('ns1/svc1:p80', 'tcp', '10.180.0.1:80')).toBe('KUBE-SEP-SXIVWICOYRO3J4NJ')
  })

  it('choose one of three with 1/3, 1/2 and what is left', () => {
    const { chains } = serviceRules(
      service(),
      [{
        metadata: {},
        addressType: 'IPv4',
        ports: [{ port: 8080 }],
        endpoints: [endpoint(10), endpoint(9), endpoint(8)],
      }],
      'node-1',
      '10.244.0.0/16',
    )
    const choices = chains[serviceChain('SVC', 'default/web', 'tcp')]!.filter(({ jump }) => jump.startsWith('KUBE-SEP'))
    expect(choices.map(({ comment, probability }) => [comment, probability])).toEqual([
      ['default/web -> 10.244.2.10:8080', 1 / 3],
      ['default/web -> 10.244.2.8:8080', 1 / 2],
      ['default/web -> 10.244.2.9:8080', undefined],
    ])
  })

  it('refuse where nobody can answer, and drop where only this node has nobody', () => {
    expect(answer(kernelWith(service(), [endpoint(2, 'starting')]), clusterIP, 80)).toBe('REJECT')
    const local = service({ type: 'NodePort', externalTrafficPolicy: 'Local', ports: [{ port: 80, nodePort: 30080 }] })
    expect(answer(kernelWith(local, [endpoint(2)]), '10.0.0.11', 30080)).toBe('DROP')
    expect(answer(kernelWith(local, []), '10.0.0.11', 30080)).toBe('REJECT')
    expect(answer(kernelWith(local, [endpoint(2)]), clusterIP, 80)).toBe('10.244.2.2:8080')
  })

  it('keep the client\'s address with policy Local, and hide it without', () => {
    const spec: Service['spec'] = { type: 'NodePort', ports: [{ port: 80, nodePort: 30080 }] }
    const here = endpoint(2, 'ready', 'node-1')
    const masqueraded = (of: Service) =>
      filterPacket(kernelWith(of, [here]), { source: outside, address: '10.0.0.11', port: 30080 }, 0, 0).masqueraded
    expect([masqueraded(service(spec)), masqueraded(service({ ...spec, externalTrafficPolicy: 'Local' }))]).toEqual([
      true,
      false,
    ])
  })

  it('answer a load balancer\'s address, to the networks that it is for', () => {
    const status = { loadBalancer: { ingress: [{ ip: '198.51.100.4' }] } }
    const balanced = service({ type: 'LoadBalancer', loadBalancerSourceRanges: ['203.0.113.0/24'] }, status)
    const kernel = kernelWith(balanced, [endpoint(2)])
    expect(answer(kernel, '198.51.100.4', 80)).toBe('10.244.2.2:8080')
    expect(answer(kernel, '198.51.100.4', 80, { source: '192.0.2.1' })).toBe('DROP')
  })

  it('send a client back to where it was within three hours', () => {
    const kernel = kernelWith(service({ sessionAffinity: 'ClientIP' }), [endpoint(2), endpoint(3)])
    const { remember } = filterPacket(kernel, { source: outside, address: clusterIP, port: 80 }, 0, 0.9)
    kernel.seen[remember!] = { [outside]: 0 }
    expect(answer(kernel, clusterIP, 80, { chance: 0, now: 10_800_000 })).toBe('10.244.2.3:8080')
    expect(answer(kernel, clusterIP, 80, { chance: 0, now: 10_800_001 })).toBe('10.244.2.2:8080')
    expect(answer(kernel, clusterIP, 80, { chance: 0, source: '192.0.2.1' })).toBe('10.244.2.2:8080')
  })

  it('give each endpoint that counts an equal part, and none to others', () => {
    const states = fc.array(fc.constantFrom('ready', 'ending', 'starting'), { maxLength: 20 })
    fc.assert(fc.property(states, (all) => {
      const kernel = kernelWith(service(), all.map((state, i) => endpoint(i + 2, state)))
      const counted = all.includes('ready') ? 'ready' : 'ending'
      const expected = all.flatMap((state, i) => state === counted ? [`10.244.2.${i + 2}:8080`] : [])
      // In the middle of each of n equal parts.
      const n = expected.length || 1
      const found = Array.from({ length: n }, (_, i) => answer(kernel, clusterIP, 80, { chance: (i + 0.5) / n }))
      expect(found.sort()).toEqual(expected.length ? expected.sort() : ['REJECT'])
    }))
  })
})
