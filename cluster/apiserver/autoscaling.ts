/**
 * Autoscalers of the older version, as `kubectl autoscale` writes them where it can't use the newer:
 * stored and worked on as the newer.
 *
 * Models pkg/apis/autoscaling/v1/conversion.go
 */
import type { Context } from './context.ts'
import type { RequestInfo } from './requests.ts'
import type { ApiResponse, Doc } from './status.ts'
import { fromProtobuf } from './schema/protobuf.ts'
import { notModelled } from './status.ts'

export function isOlderScaler({ group, version, resource, subresource }: RequestInfo): boolean {
  return group === 'autoscaling' && version === 'v1' && resource === 'horizontalpodautoscalers' && !subresource
}

function newer({ spec: { targetCPUUtilizationPercentage: averageUtilization, ...spec } = {}, ...rest }: Doc): Doc {
  const cpu = { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization } } }
  return { ...rest, apiVersion: 'autoscaling/v2', spec: { ...spec, ...(averageUtilization && { metrics: [cpu] }) } }
}

function older({
  spec: { metrics, ...spec },
  status: { currentReplicas = 0, desiredReplicas = 0, lastScaleTime },
  ...rest
}: Doc): Doc {
  const cpu = metrics?.length === 1 && metrics[0].resource?.name === 'cpu'
    ? metrics[0].resource.target.averageUtilization
    : undefined
  if (metrics?.length && cpu === undefined)
    notModelled('these metrics in autoscaling/v1')
  return {
    ...rest,
    apiVersion: 'autoscaling/v1',
    spec: { ...spec, ...(cpu && { targetCPUUtilizationPercentage: cpu }) },
    status: { ...(lastScaleTime && { lastScaleTime }), currentReplicas, desiredReplicas },
  }
}

/** The request for an autoscaler of the newer version that means the same. @throws 501 for changes */
export function asNewerRequest({ request, info }: Context): Pick<Context, 'request' | 'info'> {
  const { method, body, headers } = request
  if (method === 'PUT' || method === 'PATCH' || info.verb === 'watch')
    notModelled('this in autoscaling/v1; autoscaling/v2 is')
  if (method !== 'POST')
    return { request, info: { ...info, version: 'v2' } }
  const given = body instanceof Uint8Array
    ? fromProtobuf(body, kind => `Older${kind}`)
    : typeof body === 'string'
      ? (JSON.parse(body) as Doc)
      : (body as Doc)
  return {
    request: { ...request, headers: { ...headers, 'content-type': 'application/json' }, body: newer(given) },
    info: { ...info, version: 'v2' },
  }
}

/** The answer to it, in the older version. */
export function inOlderAnswer(answer: ApiResponse): ApiResponse {
  const { body } = answer
  if (typeof body === 'string' || body.kind === 'Status')
    return answer
  return {
    ...answer,
    body: body.items ? { ...body, apiVersion: 'autoscaling/v1', items: body.items.map(older) } : older(body),
  }
}
