/** Addresses packed into as few subsets as can be. Models pkg/api/v1/endpoints/util.go */
import type { EndpointAddress, EndpointPort, EndpointSubset } from '../../objects.ts'

/** One address with the ports that it offers. */
export interface Offer { address: EndpointAddress, ready: boolean, ports: EndpointPort[] }

function inOrder(offers: readonly Offer[], ready: boolean): EndpointAddress[] {
  const order = ({ ip, targetRef }: EndpointAddress) => `${ip} ${targetRef?.uid}`
  return offers
    .filter(offer => offer.ready === ready)
    .map(({ address }) => address)
    .sort((a, b) => (order(a) < order(b) ? -1 : 1))
}

/** First who offers each port, then which ports are offered by the same addresses. */
export function subsetsOf(offers: readonly Offer[]): EndpointSubset[] {
  const byPort = new Map<string, Offer[]>()
  for (const offer of offers) {
    // Without ports an address stands alone.
    for (const port of offer.ports.length ? offer.ports : [undefined]) {
      const key = port ? JSON.stringify(port) : ''
      byPort.set(key, [...byPort.get(key) ?? [], offer])
    }
  }
  const byAddresses = new Map<string, { offers: Offer[], ports: EndpointPort[] }>()
  for (const [key, offered] of byPort) {
    const group = offered.map(({ address, ready }) => `${address.ip} ${address.targetRef?.uid} ${ready}`).sort().join()
    const subset = byAddresses.get(group) ?? { offers: offered, ports: [] }
    byAddresses.set(group, { ...subset, ports: [...subset.ports, ...key ? [JSON.parse(key) as EndpointPort] : []] })
  }
  return [...byAddresses.values()].map(({ offers, ports }) => {
    const [addresses, notReadyAddresses] = [inOrder(offers, true), inOrder(offers, false)]
    return {
      ...(addresses.length && { addresses }),
      ...(notReadyAddresses.length && { notReadyAddresses }),
      ...(ports.length && { ports }),
    }
  })
}
