/**
 * Variables that tell a container of the Services that were there before it.
 *
 * Models pkg/kubelet/envvars/envvars.go (FromServices) and getServiceEnvVarMap in pkg/kubelet/kubelet_pods.go
 */
import type { KnownService } from '../http.ts'

const inCapitals = (name: string) => name.toUpperCase().replaceAll('-', '_')

function variablesOf({ name, address, ports }: KnownService): [string, string][] {
  const prefix = inCapitals(name)
  const [first] = ports
  if (!first)
    return []
  const urlOf = ({ port, protocol = 'TCP' }: typeof first) => `${protocol.toLowerCase()}://${address}:${port}`
  return [
    [`${prefix}_SERVICE_HOST`, address],
    [`${prefix}_SERVICE_PORT`, String(first.port)],
    ...ports.flatMap(({ name: own, port }): [string, string][] =>
      own ? [[`${prefix}_SERVICE_PORT_${inCapitals(own)}`, String(port)]] : []),
    [`${prefix}_PORT`, urlOf(first)],
    ...ports.flatMap((each): [string, string][] => {
      const { port, protocol = 'TCP' } = each
      const place = `${prefix}_PORT_${port}_${protocol}`
      return [
        [place, urlOf(each)],
        [`${place}_PROTO`, protocol.toLowerCase()],
        [`${place}_PORT`, String(port)],
        [`${place}_ADDR`, address],
      ]
    }),
  ]
}

/** Whether a name may be one of these. */
export const isServiceVariable = (name: string): boolean => /_SERVICE_(?:HOST|PORT)|_PORT(?:$|_\d)/.test(name)

/**
 * The variables of a container that started at `started` (ms since 1970), in this namespace.
 * Without `links` it is only told of the API server.
 */
export function serviceVariables(
  services: readonly KnownService[],
  namespace: string,
  started: number,
  links = true,
): Record<string, string> {
  const isServer = ({ name, namespace: own }: KnownService) => name === 'kubernetes' && own === 'default'
  const told = services.filter(
    each => each.created <= started && (isServer(each) || (links && each.namespace === namespace)),
  )
  return Object.fromEntries(
    told.sort((a, b) => Number(isServer(b)) - Number(isServer(a)) || (a.name < b.name ? -1 : 1)).flatMap(variablesOf),
  )
}
