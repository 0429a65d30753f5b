/** Models printService, printEndpoints and printEndpointSlice in pkg/printers/internalversion/printers.go */
import type { Endpoints, EndpointSlice, Service, Stored } from '../../objects.ts'
import { formatLabels, none } from './format-cells.ts'

/** Joins the first three items and counts the rest. */
function joinTruncated(all: string[]): string {
  return all.length > 3 ? `${all.slice(0, 3).join(',')} + ${all.length - 3} more...` : all.join(',')
}

function formatExternalIP({ spec, status }: Stored<Service>): string | undefined {
  const externalIPs = spec.externalIPs ?? []
  if (spec.type === 'ExternalName') return spec.externalName
  if (spec.type !== 'LoadBalancer') return externalIPs.join(',') || none
  const ingressAddresses = (status.loadBalancer?.ingress ?? [])
    .map(({ ip, hostname }) => ip || hostname)
    .filter(Boolean)
    .sort()
  return [...ingressAddresses, ...externalIPs].join(',') || '<pending>'
}

/** Without the name and the age. */
export function getServiceCells(service: Stored<Service>): unknown[] {
  const { spec } = service
  const ports = (spec.ports ?? []).map(
    ({ port, nodePort, protocol }) => `${port}${nodePort ? `:${nodePort}` : ''}/${protocol}`,
  )
  return [
    spec.type,
    spec.clusterIP || none,
    formatExternalIP(service),
    ports.join(',') || none,
    formatLabels(spec.selector),
  ]
}

export function formatEndpoints({ subsets }: Endpoints): string {
  const all = (subsets ?? []).flatMap(({ addresses = [], ports = [] }) =>
    ports.length
      ? ports.flatMap(port => addresses.map(({ ip }) => `${ip}:${port.port}`))
      : addresses.map(({ ip }) => ip),
  )
  return joinTruncated(all) || none
}

/** Ports and addresses. */
export function getEndpointSliceCells({ ports, endpoints }: EndpointSlice): string[] {
  const unset = '<unset>'
  const numbers = (ports ?? []).map(({ port }) => (port === undefined ? '*' : String(port)))
  return [
    joinTruncated(numbers) || unset,
    joinTruncated((endpoints ?? []).flatMap(({ addresses }) => addresses)) || unset,
  ]
}
