import type { EndpointSlice, Service, Stored } from '../../objects.ts'
import type { CommandContext } from '../command-context.ts'
import { callApi, formatQuery } from '../command-context.ts'
import { DescribeWriter, formatPairs, NONE, writeAnnotations } from './writer.ts'

/** Endpoints listed per port. */
const MAX_ENDPOINTS = 3

/** Ready endpoints that serve a port. Models formatEndpointSlices */
function formatEndpoints(slices: readonly EndpointSlice[], portName: string): string {
  if (!slices.length) return NONE
  const all = slices.flatMap(({ ports, endpoints }) => {
    // If no pod matches, the slice's ports and endpoints are both `null`.
    const ready = (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false)
    const addresses = ready.map(({ addresses }) => addresses[0])
    return ports?.length
      ? ports
          .filter(({ name = '' }) => name === portName)
          .flatMap(({ port }) => addresses.map(address => `${address}:${port}`))
      : addresses
  })
  return `${all.slice(0, MAX_ENDPOINTS).join(',')}${all.length > MAX_ENDPOINTS ? ` + ${all.length - MAX_ENDPOINTS} more...` : ''}`
}

/** Models describeService */
export async function describeService(
  { metadata, spec, status }: Stored<Service>,
  context: CommandContext,
): Promise<DescribeWriter> {
  const ofService = formatQuery({ labelSelector: `kubernetes.io/service-name=${metadata.name}` })
  const { items: slices } = await callApi(
    context,
    'GET',
    `/apis/discovery.k8s.io/v1/namespaces/${metadata.namespace}/endpointslices${ofService}`,
  )
  const writer = new DescribeWriter()
    .writeLine(`Name:\t${metadata.name}`)
    .writeLine(`Namespace:\t${metadata.namespace}`)
    .writeList('Labels', formatPairs(metadata.labels))
  writeAnnotations(writer, metadata.annotations)
  const writeIfSet = (name: string, value: unknown) => value && writer.writeLine(`${name}:\t${value}`)
  writer.writeLine(`Selector:\t${formatPairs(spec.selector).join(',') || NONE}`).writeLine(`Type:\t${spec.type}`)
  writeIfSet('IP Family Policy', spec.ipFamilyPolicy)
  writer
    .writeLine(`IP Families:\t${spec.ipFamilies?.join(',') || NONE}`)
    .writeLine(`IP:\t${spec.clusterIP ?? ''}`)
    .writeLine(`IPs:\t${spec.clusterIPs?.join(',') || NONE}`)
  writeIfSet('External IPs', spec.externalIPs?.join(','))
  writeIfSet('Desired LoadBalancer IP', spec.loadBalancerIP)
  writeIfSet('External Name', spec.externalName)
  writeIfSet(
    'LoadBalancer Ingress',
    status.loadBalancer?.ingress
      ?.map(({ ip, ipMode, hostname }) => (ip ? `${ip}${ipMode ? ` (${ipMode})` : ''}` : hostname))
      .join(', '),
  )
  for (const { name = '', port, protocol, targetPort, appProtocol, nodePort } of spec.ports ?? []) {
    writer
      .writeLine(`Port:\t${name || '<unset>'}\t${port}/${protocol}`)
      .writeLine(`TargetPort:\t${targetPort}/${protocol}`)
    writeIfSet('AppProtocol', appProtocol)
    if (nodePort) writer.writeLine(`NodePort:\t${name || '<unset>'}\t${nodePort}/${protocol}`)
    writer.writeLine(`Endpoints:\t${formatEndpoints(slices, name)}`)
  }
  writer.writeLine(`Session Affinity:\t${spec.sessionAffinity}`)
  writeIfSet('External Traffic Policy', spec.externalTrafficPolicy)
  writeIfSet('Internal Traffic Policy', spec.internalTrafficPolicy)
  writeIfSet('HealthCheck NodePort', spec.healthCheckNodePort)
  writeIfSet('LoadBalancer Source Ranges', spec.loadBalancerSourceRanges?.join(','))
  writeIfSet('Traffic Distribution', spec.trafficDistribution)
  return writer
}
