/** Models staging/src/k8s.io/apiserver/pkg/endpoints/handlers/negotiation/negotiate.go */
import type { ApiRequest } from './requests.ts'
import type { Form } from './tables/table.ts'
import { failure, notModelled } from './status.ts'

const served = ['application/json', 'application/yaml', 'application/vnd.kubernetes.protobuf']
const metaVersions = ['v1', 'v1beta1']

/** The clauses of an Accept header, with their parameters. */
function clausesOf(accept: string): { type: string, parameters: Record<string, string> }[] {
  return accept.split(',').map((clause) => {
    const [type = '', ...rest] = clause.split(';').map(part => part.trim())
    return { type, parameters: Object.fromEntries(rest.map(each => each.split('='))) }
  })
}

/**
 * The form that is wanted of objects; undefined: as they are. The first clause that can be served wins.
 * @throws 406, 501
 */
export function formOf({ headers = {} }: ApiRequest, query: Record<string, string>): Form | undefined {
  const { accept } = headers
  if (!accept || accept === 'application/json' || accept === '*/*')
    return undefined
  const clauses = clausesOf(accept)
  for (const { type, parameters: { as, v = '', g } } of clauses) {
    if (!['application/json', 'application/*', '*/*'].includes(type))
      continue
    if (!as)
      return undefined
    if (g !== 'meta.k8s.io' || !metaVersions.includes(v))
      continue
    if (as === 'Table')
      return { as, version: v, include: (query.includeObject || 'Metadata') as 'Metadata' }
    if (as === 'PartialObjectMetadata' || as === 'PartialObjectMetadataList')
      return { as: 'PartialObjectMetadata', version: v }
  }
  if (clauses.some(({ type, parameters }) => served.includes(type) && !parameters.as))
    notModelled(`answers in ${accept}`)
  throw failure(406, `only the following media types are accepted: ${served.join(', ')}`, 'NotAcceptable')
}

/** Whether the aggregated form of discovery is wanted. */
export function wantsAggregated({ headers = {} }: ApiRequest): boolean {
  const clauses = clausesOf(headers.accept ?? '')
  return clauses.some(
    ({ parameters: { g, v, as } }) => g === 'apidiscovery.k8s.io' && v === 'v2' && as === 'APIGroupDiscoveryList',
  )
}
