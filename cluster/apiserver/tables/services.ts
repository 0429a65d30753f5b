/** Models printService, printEndpoints and printEndpointSlice in pkg/printers/internalversion/printers.go */
import type { Doc } from '../status.ts'
import { labelsText, none } from './texts.ts'

/** At most three, and how many more there are. */
function shortened(all: string[]): string {
  return all.length > 3 ? `${all.slice(0, 3).join(',')} + ${all.length - 3} more...` : all.join(',')
}

function externalIP({ spec, status }: Doc): string {
  const own: string[] = spec.externalIPs ?? []
  if (spec.type === 'ExternalName')
    return spec.externalName
  if (spec.type !== 'LoadBalancer')
    return own.join(',') || none
  const given = (status.loadBalancer?.ingress ?? []).map((each: Doc) => each.ip || each.hostname).filter(Boolean).sort()
  return [...given, ...own].join(',') || '<pending>'
}

/** Without the name and the age. */
export function serviceCells(service: Doc): unknown[] {
  const { spec } = service
  const ports = (spec.ports ?? []).map(
    ({ port, nodePort, protocol }: Doc) => `${port}${nodePort ? `:${nodePort}` : ''}/${protocol}`,
  )
  return [spec.type, spec.clusterIP || none, externalIP(service), ports.join(',') || none, labelsText(spec.selector)]
}

export function endpointsText({ subsets }: Doc): string {
  const all = (subsets ?? []).flatMap(({ addresses = [], ports = [] }: Doc) => ports.length
    ? ports.flatMap((port: Doc) => addresses.map(({ ip }: Doc) => `${ip}:${port.port}`))
    : addresses.map(({ ip }: Doc) => ip))
  return shortened(all) || none
}

/** Ports and addresses. */
export function sliceCells({ ports, endpoints }: Doc): string[] {
  const unset = '<unset>'
  const numbers = (ports ?? []).map(({ port }: Doc) => port === undefined ? '*' : String(port))
  return [shortened(numbers) || unset, shortened((endpoints ?? []).flatMap(({ addresses }: Doc) => addresses)) || unset]
}
