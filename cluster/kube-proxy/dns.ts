/**
 * Names of Services and their pods, as the cluster's DNS answers them.
 *
 * Models https://github.com/kubernetes/dns/blob/master/docs/specification.md
 */
import type { EndpointSlice, Service } from '../objects.ts'

/**
 * What DNS says of a Service. Where it has no address of its own, its pods have;
 * those with a host name can be called by it.
 */
export interface Records { addresses: readonly string[], pods?: Readonly<Record<string, string>>, alias?: string }

export function recordsOf({ spec = {}, metadata }: Service, slices: readonly EndpointSlice[]): Records {
  if (spec.type === 'ExternalName')
    return { addresses: [], alias: String(spec.externalName) }
  const all = (spec as { publishNotReadyAddresses?: boolean }).publishNotReadyAddresses === true
  const endpoints = slices
    .flatMap(each => each.endpoints ?? [])
    .filter(({ conditions: { ready = true } = {} }) => ready || all)
  const pods = Object.fromEntries(
    endpoints.flatMap(({ addresses: [address], hostname }: { addresses: string[], hostname?: string }) =>
      hostname ? [[hostname, address!]] : []),
  )
  const isHeadless = spec.clusterIP === 'None'
  return {
    addresses: isHeadless
      ? endpoints.map(({ addresses: [address] }) => address!).sort()
      : spec.clusterIP
        ? [spec.clusterIP]
        : [],
    ...(metadata.name && Object.keys(pods).length && { pods }),
  }
}

const zone = 'cluster.local'
/** How names of the internet end: those that no Service is called by. */
const publicEnding = /\.(?:com|org|net|dev|edu|gov|info|app|cloud|[a-z]{2})\.?$/
const isAddress = (host: string) => /^\d+\.\d+\.\d+\.\d+$/.test(host)

/**
 * What a name means to a pod of `namespace`:
 * undefined where there is no such name, no addresses where it lies outside of the cluster.
 */
export function resolve(
  services: Readonly<Record<string, { records?: Records }>>,
  host: string,
  namespace: string,
): { name: string, addresses: readonly string[], isOutside?: true } | undefined {
  if (isAddress(host))
    return { name: host, addresses: [host] }
  const parts = host.replace(/\.$/, '').split('.')
  const [pod, of, kind, ...rest] = parts
  if (kind === 'pod' && /^(?:\d+-){3}\d+$/.test(pod!) && (!rest.length || rest.join('.') === zone))
    return { name: `${pod}.${of}.pod.${zone}`, addresses: [pod!.replaceAll('-', '.')] }
  const short = host.replace(/\.$/, '').replace(new RegExp(`\\.svc(?:\\.${zone.replace('.', '\\.')})?$`), '')
  const isFull = short !== host.replace(/\.$/, '') || host.includes(zone)
  const [one = '', two, three, ...more] = short.split('.')
  /** The pods' search list: own namespace first. */
  const readings: (readonly [service: string, namespace: string, pod?: string])[] = two === undefined
    ? [[one, namespace]]
    : three === undefined
      ? [...(isFull ? [] : [[two, namespace, one] as const]), [one, two]]
      : more.length
        ? []
        : [[two, three, one]]
  for (const [service, space, hostname] of readings) {
    const records = services[`${space}/${service}`]?.records
    if (records?.alias)
      return { name: records.alias, addresses: [], isOutside: true }
    const addresses = hostname ? [records?.pods?.[hostname] ?? []].flat() : records?.addresses
    if (addresses?.length)
      return { name: `${hostname ? `${hostname}.` : ''}${service}.${space}.svc.${zone}`, addresses }
  }
  return !isFull && publicEnding.test(host) ? { name: host, addresses: [], isOutside: true } : undefined
}
